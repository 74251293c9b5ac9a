import { expect, test, vi } from 'vitest'
import { always, cluster, eachWrite, eventually, never, verify } from '../../index.ts'
import { measuredBy } from './measured.ts'

const base = cluster({ nodes: 1 })
base.run('kubectl create deployment web --image=nginx --port=80 && kubectl expose deployment web')
base.settle()

const SCALE_TO_ZERO = [{ run: 'kubectl scale deployment web --replicas=0' }]

test.each([
  [
    always('a field', ({ get }) => get('deployment', 'web')?.status.readyReplicas === 2),
    /does not hold: get\("deployment", "web"\)\.status\.readyReplicas is 1$/,
  ],
  [always('a missing object', ({ get }) => get('cm', 'lock')), /get\("cm", "lock"\) is undefined$/],
  [never('an object', ({ get }) => get('service', 'web')), /was reached: get\("service", "web"\) exists$/],
  [
    always('a list', ({ list }) => list('pods', 'default').every((pod) => pod.status.phase === 'Pending')),
    /length is 1; \(Pod default\/web-\S+\)\.status\.phase is "Running"$/,
  ],
  [
    eventually('each object', {
      of: 'deployments',
      within: '5s',
      when: (one) => one.metadata.name === 'web',
      holds: ({ spec }) => spec.replicas,
    }),
    /Deployment default\/web: the property does not hold: spec\.replicas is 0$/,
  ],
  [eachWrite('a write', { of: 'pods', holds: ({ type }) => type !== 'delete' }), /does not hold: type is "delete"$/],
  [always('an own message', { holds: ({ now }) => now() < 0, message: () => 'too late' }), /the cluster: too late$/],
  [always('a copy', ({ get }) => !structuredClone(get('service', 'web'))), /does not hold: get\("service", "web"\)/],
])('a violation says what the predicate saw: $description', (property, message) => {
  expect(() => verify(base, { invariants: [property], plan: SCALE_TO_ZERO })).toThrow(message)
})

test('a violation gives the counts, the error rate and the cause of failed requests', () => {
  const loaded = base.fork()
  loaded.startTraffic({ name: 'shop', url: 'http://web/', rate: 100 })
  loaded.advance('10s')
  const verifying = (holds) => () => verify(loaded, { invariants: [always('users', holds)], plan: SCALE_TO_ZERO })
  expect(verifying(({ traffic }) => traffic('shop', '1m').errorRate < 0.01)).toThrow(
    /traffic\("shop", "1m"\): [\d.]+ of \d+ requests failed \(error rate [\d.]+%, main cause: \S+ at \w+ default\/web\)/,
  )
  expect(verifying(({ traffic }) => traffic('shop').latency(0.99) < 0)).toThrow(/\.latency\(0\.99\) is [\d.]+$/)
})

const SECRET = '{apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {pin: tea}, data: {key: Y3Vw}}'
const withSecret = base.fork()
withSecret.run(`echo '${SECRET}' | kubectl apply -f -`)

test.each([
  [({ get }) => get('secret', 'db').data.pin === 'other', /\.data\.pin is "\*{3}"$/],
  [({ get }) => get('secret', 'db').data.token, /\.data\.token is undefined$/],
  [({ get }) => get('secret', 'db').type === 'other', /\.type is "Opaque"$/],
  [({ get }) => !get('secret', 'db').data, /\.data is \{"key":"\*{3}","pin":"\*{3}"\}$/],
  [({ get }) => !Object.values(get('secret', 'db').metadata.annotations), /last-applied-configuration is "\*{3}"$/],
  [({ list }) => list('secrets', 'default').every(({ data }) => !data.key), /db\)\.data\.key is "\*{3}"$/],
])('a violation does not print the values of a Secret: %s', (holds, message) => {
  expect(() => verify(withSecret, { invariants: [always('a Secret', holds)], plan: [] })).toThrow(message)
})

test('a value that is read again counts as the latest, and only printed values are formatted', () => {
  const toJSON = vi.fn(() => 'large')
  const subject = { deciding: 0, large: { toJSON }, a: 1, b: 2, c: 3, d: 4, e: 5 }
  const holds = (one) => [one.deciding, one.large, one.a, one.b, one.c, one.d, one.e] && one.deciding
  expect(measuredBy(holds, [subject])).toBe('1 earlier value; a is 1; b is 2; c is 3; d is 4; e is 5; deciding is 0')
  expect(toJSON).not.toHaveBeenCalled()
})
