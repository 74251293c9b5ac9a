/** The comparison of Pod lifecycles. A simulated run, with planted changes, stands for the real nodes. */
import { expect, test } from 'vitest'
import '../../engine/parts/index.ts'
import { KUBERNETES_VERSION } from '../../engine/std/kubernetes-version.ts'
import { simulateLifecycle } from '../../scripts/differential/pods/clusters/simulated.ts'
import { trackDifferences } from '../../scripts/differential/pods/compare/differences.ts'
import { orderDifferences } from '../../scripts/differential/pods/compare/order.ts'
import { tracksOf } from '../../scripts/differential/pods/compare/tracks.ts'
import { pods } from '../../scripts/differential/pods/suite.ts'

const server = (name: string, port: number, fields = {}) => ({
  name,
  image: 'nginx:1.27',
  env: [
    { name: 'PORT', value: String(port) },
    { name: 'TERM', value: 'drain:1' },
  ],
  ...fields,
})

const readinessProbe = { httpGet: { path: '/healthz', port: 8080 }, periodSeconds: 2 }

const history = {
  spec: {
    initContainers: [server('sidecar-1', 8091, { restartPolicy: 'Always' })],
    containers: [server('main', 8080, { readinessProbe })],
  },
  sources: {},
  actions: [
    { type: 'request', port: 8080, path: '/sick', at: 5 },
    { type: 'kill', container: 'main', at: 20 },
    { type: 'delete', at: 28 },
  ],
}

const run = simulateLifecycle(history, { startDelay: 200, shift: 0 }, KUBERNETES_VERSION)

const judge = (runs) => pods.judge({ history, runs, kubernetesVersion: KUBERNETES_VERSION })

const replaced = (before: string, after: string, source = run) =>
  JSON.parse(JSON.stringify(source).replaceAll(before, after))

const delayed = (entries, from: number, by: number) =>
  entries.map((entry) => (entry.at > from && entry.at < 19_000 ? { ...entry, at: entry.at + by } : entry))

const startsReversed = (run) => {
  const [first, second] = run.events.filter(({ value }) => value.reason === 'Started')
  return { ...run, events: run.events.map((event) => (event === first ? second : event === second ? first : event)) }
}

const sidecarSignalledFirst = (run) => {
  const lines = run.logs['sidecar-1']
  const at = run.logs.main.at(-1).at - 10
  return { ...run, logs: { ...run.logs, 'sidecar-1': lines.with(-1, { ...lines.at(-1), at }) } }
}

const withEvents = (keep) => (run) => ({ ...run, events: run.events.filter(({ value }) => keep(value)) })

const fieldsOf = async (...runs) => (await judge(runs)).differences.map(({ field }) => field)

test('names, addresses and a delay of two seconds make no difference', async () => {
  const other = replaced('pod0x', 'pod7x', replaced('node-1', 'node-3'))
  other.versions = delayed(other.versions, 0, 2000)
  expect((await judge([other])).outcome).toBe('identical')
})

const PLANTED = [
  ['an exit code', (run) => replaced('"exitCode":0', '"exitCode":1', run), /^status of sidecar-1$/],
  ['a phase', (run) => replaced('"Succeeded"', '"Failed"', run), /^status$/],
  ['a response', (run) => ({ ...run, codes: [201, 404] }), /^responses$/],
  ['the set of Events', withEvents(({ reason }) => reason !== 'Killing'), /^Event of main: Normal Killing/],
  ['the count of an Event', withEvents(({ count = 1 }) => count < 4), /Unhealthy.*: count$/],
  ['a line of a log', (run) => replaced('listening on :8080', 'listening on :80', run), /^log of main$/],
  ['a time', (run) => ({ ...run, versions: delayed(run.versions, 5000, 5000) }), /^condition Ready: time$/],
  ['the order of starts', startsReversed, /^order of starts$/],
  ['the order of signals', sidecarSignalledFirst, /^order of signals$/],
] as const

const WRONG_SIGNAL = ['a signal', (run) => replaced('got terminated', 'got interrupt', run), /^log of main$/] as const

/** The differences from the unchanged run, as one attempt finds them. */
const changedFields = (changed: typeof run): readonly string[] =>
  [
    ...new Map(trackDifferences(tracksOf(changed), tracksOf(run), 0)).values(),
    ...orderDifferences(history, changed, run),
  ].map(({ field }) => field)

test('a run does not differ from itself', () => expect(changedFields(run)).toEqual([]))

test.each([...PLANTED, WRONG_SIGNAL])('a change of %s alone is a difference', (_, plant, field) => {
  expect(changedFields(plant(run))).toContainEqual(expect.stringMatching(field))
})

// A lifecycle that differs takes all of kubefold's attempts, which costs seconds, so one run has all the changes.
test('no attempt explains a planted change', async () => {
  const fields = await fieldsOf(PLANTED.reduce((changed, [, plant]) => plant(changed), run))
  for (const [, , field] of PLANTED) expect(fields).toContainEqual(expect.stringMatching(field))
})

test('each track must equal that of some real run', async () => {
  const otherPhase = replaced('"Succeeded"', '"Failed"')
  const runs = [otherPhase, replaced('"exitCode":137', '"exitCode":143')]
  expect((await judge(runs)).outcome).toBe('varying')
  expect(await fieldsOf(otherPhase, replaced('"Succeeded"', '"Unknown"'))).toEqual(['status'])
})

test('shrinking leaves out actions, containers and probes, but not the deletion', () => {
  const all = Array.from({ length: pods.countParts(history) }, (_, index) => index)
  expect(pods.without(history, all)).toEqual({
    spec: { initContainers: [], containers: [server('main', 8080)] },
    sources: {},
    actions: [history.actions[2]],
  })
})

test('a seed gives the same lifecycles, which cover every feature and action', () => {
  const lifecycles = pods.generate(1, 200)
  expect(pods.generate(1, 5)).toEqual(lifecycles.slice(0, 5))
  const text = JSON.stringify(lifecycles)
  const features =
    'init-1 sidecar-2 restartPolicyRules OnFailure Never startupProbe readinessProbe livenessProbe httpGet tcpSocket grpc exec postStart preStop configMap secret secretKeyRef envFrom optional subPath'
  const actions = 'request kill hang patch create-source edit-source delete-source delete evict'
  expect(`${features} ${actions}`.split(' ').filter((name) => !text.includes(`"${name}"`))).toEqual([])
})

test.each(['1.36', '1.37'])(
  'a lifecycle that was recorded on v%s is simulated with a kubelet of that version',
  (series) => {
    const probed = { ...history.spec.containers[0], readinessProbe: { httpGet: { port: 'unknown' } } }
    const spec = { containers: [probed] }
    const { events } = simulateLifecycle({ ...history, spec }, { startDelay: 0, shift: 0 }, `v${series}.3`)
    expect(JSON.stringify(events).includes('strconv.Atoi')).toBe(series === '1.36')
  },
)
