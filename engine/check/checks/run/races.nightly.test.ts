import { expect, test } from 'vitest'
import { heldTrafficLines } from '../../findings/checks/traffic-results.ts'
import { trafficResultJson } from '../../report/results/run-metrics-json.ts'
import { alwaysYaml, runTrafficCheck, SHOP_INGRESS, serverYaml, shopTraffic } from '../traffic/fixtures.ts'
import { worstTrafficResults } from '../verdicts/metrics/traffic-measurements.ts'
import '../../../parts/index.ts'

const ROLLOUT = '[{after: 10s, run: kubectl rollout restart deploy/web}]'
const DELETION = '[{after: 10s, fault: PodDeletion, target: app=web}]'
const CRASH = '[{after: 10s, fault: NodeCrash, target: node-1, duration: 1m}]'
const WEB = serverYaml('web', { replicas: 3 })
const sleeping = (seconds: number): string =>
  serverYaml('web', { replicas: 3, container: `lifecycle: {preStop: {sleep: {seconds: ${seconds}}}}` })
const startingIn = (startup: string): string => `[{match: acme/web, startup: ${startup}}]`
const SCALE_UP = '[{after: 10s, run: kubectl scale deploy/web --replicas=4}]'
const DRAINING = '[{match: acme/web, onSigterm: drain}]'
const kept = (fields: string) => ({
  steps: ROLLOUT,
  images: DRAINING,
  traffic: shopTraffic('100/s', `keepAlive: {}, ${fields}`),
})
const SENTENCE = 'Requests of shop may fail: they fail only if they lose a race'

function check(fields: Readonly<Record<string, string>>, manifests: string) {
  const defaults = { traffic: shopTraffic('100/s'), duration: '40s', expect: alwaysYaml("failedRequests('shop') == 0") }
  return runTrafficCheck({ ...defaults, ...fields }, manifests)
}

const withLatency = (latency: string): string => `[{match: acme/web, request: {latency: ${latency}}}]`

test.each([
  ['a rollout without a preStop hook', 'may fail', { steps: ROLLOUT }, WEB],
  ['a deletion without a preStop hook', 'may fail', { steps: DELETION }, WEB],
  ['kept connections', 'may fail', { steps: DELETION, traffic: shopTraffic('100/s', 'keepAlive: {}') }, WEB],
  ['one request in flight', 'may fail', { steps: DELETION, images: withLatency('30ms') }, WEB],
  ['many requests in flight', 'fail', { steps: DELETION, images: withLatency('3s') }, WEB],
  ['the only replica', 'fail', { steps: DELETION }, serverYaml('web', { replicas: 1 })],
  ['a lost node', 'fail', { steps: CRASH }, WEB],
  ['a lost node at a low rate', 'fail', { steps: CRASH, traffic: shopTraffic('1/m') }, WEB],
  [
    'an Ingress',
    'fail',
    { steps: ROLLOUT, traffic: shopTraffic('100/s', '', 'http://shop.example/') },
    WEB + SHOP_INGRESS,
  ],
  ['a preStop sleep of 1s', 'may fail', { steps: ROLLOUT }, sleeping(1)],
  ['a preStop sleep of 2s', 'succeed', { steps: ROLLOUT }, sleeping(2)],
  ['a kept connection that is closed', 'may fail', kept(''), sleeping(5)],
  ['a kept connection and a retry', 'succeed', kept('retries: 1'), sleeping(5)],
  ['a Pod that listens soon after it is Ready', 'may fail', { steps: SCALE_UP, images: startingIn('2s') }, WEB],
  ['a Pod that listens long after it is Ready', 'fail', { steps: SCALE_UP, images: startingIn('5s') }, WEB],
  ['a retry that waits', 'succeed', { steps: DELETION, traffic: shopTraffic('100/s', 'retries: 1, backoff: 2s') }, WEB],
  ['no step', 'succeed', {}, WEB],
])('with %s, requests %s', (_name, expected, fields, manifests) => {
  const { mayFail, failed } = check(fields, manifests).traffic![0]!
  const certain = failed > 0.05 ? 'fail' : 'succeed'
  expect(mayFail ? 'may fail' : certain).toBe(expected)
})

test.each([
  ['connections: 1', 'node-1', 'connections'],
  ['connections: 1', 'node-2', 'connections'],
  ['connections: 50', 'node-1', undefined],
])('with %s and the loss of %s, what decides is: %s', (connections, node, expected) => {
  const traffic = shopTraffic('100/s', `timeout: 2s, keepAlive: {${connections}}`)
  expect(check({ traffic, steps: CRASH.replace('node-1', node) }, WEB).traffic![0]!.mayFail).toBe(expected)
})

test.each([
  ['connections: 1', true],
  ['connections: 2', false],
])('with %s, requests fail until a lost node returns: %s', (connections, staysOnNode) => {
  const longest = ['node-1', 'node-2'].map((node) => {
    const traffic = shopTraffic('10/s', `timeout: 2s, keepAlive: {${connections}}`)
    const steps = `[{after: 10s, fault: NodeCrash, target: ${node}, duration: 2m}]`
    const fields = { traffic, steps, duration: '3m', nodes: '[{count: 2}]' }
    return check(fields, serverYaml('web')).traffic![0]!.failures?.duration ?? 0
  })
  expect(Math.max(...longest)).toBeLessThan(staysOnNode ? 125_000 : 10_000)
  expect(Math.max(...longest) > 115_000).toBe(staysOnNode)
})

test('a race with the Pod of another Service does not count', () => {
  const steps = '[{after: 10s, fault: PodDeletion, target: app=other}]'
  expect(check({ steps }, WEB + serverYaml('other')).traffic![0]!.mayFail).toBeUndefined()
})

test('the report names the race whether the run has lost or won it, and keeps its verdict', () => {
  const lost = check({ steps: ROLLOUT }, WEB)
  expect(lost.verdicts).toEqual(['broken'])
  expect(lost.text).toContain(SENTENCE)
  const won = check({ steps: DELETION, images: '[{match: acme/web, onSigterm: {exitAfter: 300ms}}]' }, WEB)
  expect(won.verdicts).toEqual(['held'])
  expect(heldTrafficLines(won).join('\n')).toContain(SENTENCE)
  expect(trafficResultJson(won.traffic![0]!)).toMatchObject({ failed: 0, mayFail: true })
})

test('a grace period that cuts the hook short is the cause, and not the hook', () => {
  const pod = 'terminationGracePeriodSeconds: 1'
  const container = "lifecycle: {preStop: {exec: {command: [sleep, '25']}}}"
  const cutShort = serverYaml('web', { replicas: 3, container, pod })
  const fields = { steps: ROLLOUT, traffic: shopTraffic('100/s', '', 'http://shop.example/') }
  expect(check(fields, cutShort + SHOP_INGRESS).text).toContain('ends after 1s, before the `preStop` hook')
})

const RACE = ['no request of shop loses a race with a Pod that starts or stops']
const STATED = '[{match: acme/web, onSigterm: drain, startup: 0s}]'

test.each([
  ['', { always: "failedRequests('shop') == 0" }, RACE],
  ['', { never: "failedRequests('shop') > 0" }, RACE],
  ['', { always: "!(0 < failedRequests('shop'))" }, RACE],
  ['', { always: "failedRequests('shop') < 10" }, undefined],
  ['', { always: "failedRequests('shop') == 0 || errorRate('shop', '10s') < 0.05" }, undefined],
  ['retries: 1', { always: "failedRequests('shop') == 0" }, undefined],
])('with kept connections and {%s}, %j holds under the conditions %j', (fields, expectation, conditions) => {
  const { expectations } = check(
    { ...kept(fields), images: STATED, expect: JSON.stringify([expectation]) },
    sleeping(5),
  )
  expect(expectations.map(({ verdict, onlyIf }) => [verdict, onlyIf])).toEqual([['held', conditions]])
})

test('a certain failure in one run outweighs a race in another', () => {
  const none = { name: 'shop', sent: 100, failed: 0, peakRate: 1 }
  const race = { ...none, failed: 9, mayFail: 'race' } as const
  expect(worstTrafficResults([{ ...race, failed: 0 }], [none])[0]!.mayFail).toBe('race')
  expect(worstTrafficResults([race], [{ ...none, failed: 5 }])[0]!.mayFail).toBeUndefined()
})
