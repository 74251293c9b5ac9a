/** Where the suite `outages` puts its iptables rules. The machine is a mock, so no command runs. */
import { expect, test } from 'vitest'
import { linkOfNodeWith } from '../../scripts/differential/outages/real/host.ts'

const POD = { metadata: { name: 'client' }, spec: { nodeName: 'node-3' } } as never

const PARENT = 99_999_999

function mockLink() {
  const parent: { network: string | undefined } = { network: 'net:[2]' }
  const entered: string[] = []
  const link = linkOfNodeWith(POD, {
    processOf: () => PARENT + 1,
    statusOf: () => `PPid:\t${PARENT}\nNSpid:\t${PARENT}\t7\n`,
    networkOf: (pid) => (pid === PARENT ? parent.network : 'net:[1]'),
    nsenter: ([namespace]) => void entered.push(namespace),
  })
  return { link, parent, entered }
}

test("the rules go into the node's network namespace", () => {
  const { link, entered } = mockLink()
  link.cut()
  link.restore()
  expect(entered).toEqual(Array(4).fill(`--net=/proc/${PARENT}/ns/net`))
})

test.each([
  ['has ended', undefined],
  ['has left its ID to a process of the machine', 'net:[1]'],
  ['has left its ID to a process in another namespace', 'net:[3]'],
])("no rule changes once the node's process %s", (_, network) => {
  const { link, parent, entered } = mockLink()
  parent.network = network
  expect(link.cut).toThrow('Start a new cluster.')
  link.restore()
  expect(entered).toEqual([])
})
