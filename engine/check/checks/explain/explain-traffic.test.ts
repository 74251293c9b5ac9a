import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { sortedFrom } from '../../../std/sorted.ts'
import { object, pod, worldWith } from '../fixtures.ts'
import { explainSuccess, explainTraffic } from './explain-traffic.ts'

const ADDRESS = '10.0.0.2'
const FAILS = 'a connection from client to web:80 fails'
const PARTITION = { cutLinks: sortedFrom([['node-1 node-2', true]]) }

function cluster({ deletionTimestamp, faults, policies = [] } = {}) {
  const world = worldWith(
    pod('web', { nodeName: 'node-1' }, { podIP: ADDRESS }, { deletionTimestamp }),
    object('Service', 'web', { spec: { clusterIP: '10.96.0.5' } }),
    ...policies,
  )
  return { ...world, faults: { ...world.faults, ...faults } }
}

const explain = (world, failure) =>
  explainTraffic(world, 'web:80', { successes: 0, failures: [{ client: 'client', ...failure }] })

test.each([
  ['whose node node-1 is down', { faults: { down: sortedFrom([['node-1', true]]) } }, 'timed out'],
  ['which has shut down but is still an endpoint', { deletionTimestamp: 'now' }, 'refused'],
  ['on the other side of the network partition', { faults: PARTITION }, 'timed out'],
  ['which is not listening', { faults: PARTITION }, 'refused'],
  ['which is not listening', {}, 'timed out'],
])('a connection is sent to a Pod %s', (state, setup, error) => {
  const { message } = explain(cluster(setup), { address: ADDRESS, error })
  expect(message).toBe(`${FAILS} (${error}): it is sent to Pod web, ${state}`)
})

test.each([
  [{}, ''],
  [{ address: ADDRESS, isDenied: true }, ''],
  [{ address: '10.96.0.5' }, ': the Service has no ready endpoint for this port'],
  [{ address: '10.0.0.9' }, ': it is sent to 10.0.0.9, whose Pod no longer exists'],
])('the failure %j reaches no Pod%s', (failure, cause) => {
  expect(explain(cluster(), { error: 'timed out', pod: pod('client'), ...failure }).message).toBe(
    `${FAILS} (timed out)${cause}`,
  )
})

test.each([
  [1, 'web:80 accepts connections'],
  [0, 'no client Pod is running'],
])('%i successes and no failure mean that %s', (successes, message) => {
  expect(explainTraffic(cluster(), 'web:80', { successes, failures: [] })).toEqual({ message })
})

test.each([
  ['Pod web', ADDRESS, undefined],
  ['10.0.0.9', '10.0.0.9', undefined],
  ['Pod web, and no NetworkPolicy restricts it', ADDRESS, pod('shop/client')],
])('a successful connection reaches %s', (text, destination, client) => {
  const firstSuccess = { client: 'client', pod: client, packet: { destination } }
  expect(explainSuccess(cluster(), 'web:80', { firstSuccess })).toEqual({
    message: `a connection from client to web:80 succeeds: it reaches ${text}`,
  })
})

const PACKET = { protocol: 'tcp', source: '10.0.0.1', destination: ADDRESS, destinationPort: 80 }
const policy = (app, type, rules = {}) =>
  object('NetworkPolicy', app, { spec: { podSelector: { matchLabels: { app } }, policyTypes: [type], ...rules } })

test.each([
  [ADDRESS, 'Pod web'],
  ['10.0.0.9', '10.0.0.9'],
])('a denied connection to %s names its server', (destination, text) => {
  const world = cluster({ policies: [policy('client', 'Egress'), policy('web', 'Ingress')] })
  const denied = { ...PACKET, destination }
  const failure = { error: 'timed out', pod: pod('client'), address: destination, isDenied: true, denied }
  expect(explain(world, failure).message).toBe(
    `${FAILS} (timed out): it is sent to port 80 of ${text}, and no NetworkPolicy allows it`,
  )
})

test.each([
  ['it is allowed by spec.ingress[0] of NetworkPolicy default/web', policy('web', 'Ingress', { ingress: [{}] })],
  ['no NetworkPolicy restricts it', policy('web', 'Egress')],
  ['no NetworkPolicy restricts it', policy('db', 'Ingress')],
])('a connection succeeds because %s', (reason, one) => {
  const firstSuccess = { client: 'client', pod: pod('client'), packet: PACKET }
  expect(explainSuccess(cluster({ policies: [one] }), 'web:80', { firstSuccess }).message).toContain(
    `Pod web, and ${reason}`,
  )
})

test('without a successful connection there is no success to explain', () => {
  expect(explainSuccess(cluster(), 'web:80', {})).toBeUndefined()
})

const at = (key, spec = {}, phase = 'Running') => pod(key, spec, { podIP: ADDRESS, phase })
const ON_HOST = { hostNetwork: true }

test.each([
  ['a finished Pod had the address', [at('job', {}, 'Succeeded'), at('web')], 'Pod web, which is not listening'],
  [
    'Pods share the address of their node',
    [at('agent', ON_HOST), at('web', ON_HOST)],
    'Pod web, which is not listening',
  ],
  ['the Service selects none of them', [at('agent', ON_HOST)], `${ADDRESS}, which is the address of a node`],
])('the server of a failed connection if %s', (_title, pods, server) => {
  const world = worldWith(object('Service', 'web', { spec: { selector: { app: 'web' } } }), ...pods)
  expect(explain(world, { address: ADDRESS, error: 'refused' }).message).toBe(
    `${FAILS} (refused): it is sent to ${server}`,
  )
})
