/** The method itself. Another simulated run, with planted changes, stands for the real cluster. */
import { expect, test } from 'vitest'
import '../../engine/parts/index.ts'
import { KUBERNETES_VERSION } from '../../engine/std/kubernetes-version.ts'
import { confirmDifferences } from '../../scripts/differential/confirm.ts'
import { simulateHistory } from '../../scripts/differential/control-plane/clusters/simulated.ts'
import { judgeRecording } from '../../scripts/differential/control-plane/compare/verdict.ts'
import { generateHistories } from '../../scripts/differential/control-plane/generate/histories.ts'
import { controlPlane } from '../../scripts/differential/control-plane/suite.ts'
import { shrinkDifferences } from '../../scripts/differential/shrink.ts'

const labels = { app: 'web' }
const template = { metadata: { labels }, spec: { nodeName: '$RUN-a', containers: [{ name: 'main', image: 'app:1' }] } }
const CREATE = {
  type: 'create',
  object: { kind: 'ReplicaSet', metadata: { name: 'web' }, spec: { selector: { matchLabels: labels }, template } },
}
const SCALE = { type: 'scale', target: { kind: 'ReplicaSet', name: 'web' }, replicas: 2 }
const WAIT = { type: 'wait', seconds: 1 }
const history = [CREATE, SCALE]

const otherRun = (actions, seed = 7) =>
  simulateHistory(
    actions,
    {
      id: `differential${seed}`,
      startedAt: 0,
      isAlone: true,
      steps: actions.map((_, index) => ({ settledAt: 3000 * (index + 1) })),
    },
    seed,
    KUBERNETES_VERSION,
  )

const recordingOf = (actions, runs) => ({ history: actions, runs, kubernetesVersion: KUBERNETES_VERSION })

const replaced = (run, before: string, after: string) => JSON.parse(JSON.stringify(run).replaceAll(before, after))

const withReady = (run, count: number) => replaced(run, '"readyReplicas":2', `"readyReplicas":${count}`)

test('generated names and UIDs make no difference', async () => {
  expect((await judgeRecording(recordingOf(history, [await otherRun(history)]))).outcome).toBe('identical')
})

test.each([
  ['"code":201', '"code":200', 'Response 1: HTTP.code'],
  ['"readyReplicas":2', '"readyReplicas":1', 'ReplicaSet web: .status.readyReplicas'],
  ['"phase":"Running",', '', 'Pod web-*: .status.phase'],
  [
    'Created pod',
    'Made pod',
    'Event of ReplicaSet web: Normal SuccessfulCreate from replicaset-controller: Made pod: web-*',
  ],
])('a change of %s is a difference', async (before, after, field) => {
  const verdict = await judgeRecording(recordingOf(history, [replaced(await otherRun(history), before, after)]))
  expect(verdict.outcome).toBe('different')
  expect(verdict.differences[0].field).toBe(field)
})

test('a field that varies between real runs does not count, and excuses no other', async () => {
  const runs = [withReady(await otherRun(history, 7), 0), withReady(await otherRun(history, 8), 1)]
  expect((await judgeRecording(recordingOf(history, runs))).outcome).toBe('varying')
  const verdict = await judgeRecording(
    recordingOf(
      history,
      runs.map((run) => replaced(run, '"code":201', '"code":200')),
    ),
  )
  expect(verdict.differences.map(({ field }) => field)).toEqual(['Response 1: HTTP.code'])
})

test('a difference is confirmed by six runs, and shrunk to the actions that it needs', async () => {
  const perform = async (actions) => withReady(await otherRun(actions), 1)
  const recordings = [[CREATE], [WAIT, CREATE, WAIT, SCALE, WAIT]].map((actions) => recordingOf(actions, []))
  const trials = await confirmDifferences(controlPlane, recordings, perform)
  expect(trials.map(({ recording }) => recording.runs.length)).toEqual([1, 6])
  const [shrunk] = await shrinkDifferences(controlPlane, [trials[1]], perform)
  expect(shrunk.recording.history).toEqual([CREATE, SCALE])
  expect(shrunk.recording.kubernetesVersion).toBe(KUBERNETES_VERSION)
})

test('a seed gives the same histories, which cover every workload kind and action', () => {
  const histories = generateHistories(1, 100)
  expect(generateHistories(1, 5)).toEqual(histories.slice(0, 5))
  const used = new Set(
    histories.flat().map((action) => action.object?.kind ?? action.options?.propagationPolicy ?? action.type),
  )
  const kinds =
    'Pod ReplicationController ReplicaSet Deployment StatefulSet DaemonSet Job CronJob Service PersistentVolumeClaim PodDisruptionBudget ResourceQuota'
  const actions = 'patch scale evict kubelet make-due Background Foreground Orphan'
  expect(`${kinds} ${actions}`.split(' ').filter((name) => !used.has(name))).toEqual([])
})
