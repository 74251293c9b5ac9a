/** What the kubelet does about another client's edits of its Node's status. */
import { expect, test } from 'vitest'
import { cluster } from '../../engine/index.ts'

const base = cluster({ nodes: 1 })

function statusAfter(...patches) {
  const it = base.fork()
  for (const status of patches) {
    const line = `kubectl patch node node-1 --subresource=status -p '${JSON.stringify({ status })}'`
    expect(it.run(line).code).toBe(0)
    it.advance('15s')
  }
  return it.list('nodes')[0].status
}

const KEY = 'example.com/key'

test.each([
  [[{ capacity: { [KEY]: '4' } }], '4'],
  [[{ capacity: { [KEY]: '4' } }, { capacity: { [KEY]: '2' } }], '2'],
  [[{ capacity: { [KEY]: '4' } }, { capacity: { [KEY]: null } }], undefined],
  [[{ allocatable: { [KEY]: '4' } }], undefined],
])('after %j, %s of the extended resource are allocatable', (patches, amount) => {
  expect(statusAfter(...patches).allocatable[KEY]).toBe(amount)
})

test.each([
  ['capacity', { cpu: '64', pods: null }],
  ['allocatable', { memory: '1Ti' }],
  ['addresses', [{ type: 'ExternalIP', address: '192.0.2.1' }]],
  ['daemonEndpoints', { kubeletEndpoint: { Port: 1 } }],
  ['nodeInfo', { kubeletVersion: 'v9.0.0' }],
])('the kubelet restores %s', (field, value) => {
  expect(statusAfter({ [field]: value })[field]).toEqual(statusAfter()[field])
})

test('the kubelet restores its own conditions, and keeps those of others', () => {
  const edited = { Ready: 'False', DiskPressure: 'True', KernelDeadlock: 'True' }
  const { conditions } = statusAfter({ conditions: Object.entries(edited).map(([type, status]) => ({ type, status })) })
  expect(Object.fromEntries(conditions.map(({ type, status }) => [type, status]))).toMatchObject({
    Ready: 'True',
    DiskPressure: 'False',
    KernelDeadlock: 'True',
  })
})
