/** Lists the keys that format 6 of a saved simulated cluster renamed in machines, kubelets and container runtimes. */
import type { Renaming } from '../rename-keys.ts'

const MACHINES: readonly Renaming[] = [
  {
    has: ['identity', 'kubelet', 'held'],
    keys: { held: 'allocated', waitingForRoom: 'podsAwaitingResize', manifests: 'staticPods' },
  },
  { has: ['registered', 'statusDue'], keys: { trouble: 'notReady', cutOff: 'disconnected' } },
  { under: ['pulls'], has: ['image', 'container'], keys: { askedAt: 'queuedAt' } },
]

const POD_RECORDS: readonly Renaming[] = [
  {
    has: ['worker', 'relistAt'],
    keys: {
      told: 'reportedStatus',
      telling: 'isStatusInFlight',
      wanted: 'deferredResize',
      had: 'actuatedResources',
      seen: 'observed',
      mirror: 'mirrorUid',
    },
  },
  { under: ['wanted'], has: ['pod'], keys: { why: 'failure' } },
  { has: ['syncedAt', 'graceSeconds'], keys: { again: 'hasPendingUpdate' }, values: { phase: { ended: 'finished' } } },
  { under: ['eviction'], has: ['reason', 'message'], keys: { fails: 'failsPod' } },
  {
    has: ['containerId', 'onHold'],
    keys: { from: 'firstTickAt', lastAnswer: 'lastSucceeded', run: 'resultRun', askedAt: 'probeStartedAt' },
  },
]

const workerStep = (is: string, has: readonly string[], kind = is): Renaming => ({
  under: ['step'],
  where: { is },
  has,
  keys: { is: 'kind', tries: 'retries' },
  values: { is: { [is]: kind }, during: { end: 'termination' } },
})

const WORKER_STEPS: readonly Renaming[] = [
  workerStep('mounting', ['volume']),
  workerStep('sandbox', ['attempt'], 'creatingSandbox'),
  workerStep('killing', ['start'], 'killingContainers'),
  workerStep('starting', ['queue']),
  workerStep('restarting', [], 'restartingAll'),
  workerStep('ending', ['during'], 'killingPod'),
]

const COMPACT_PODS: readonly Renaming[] = [
  {
    has: ['like', 'createdAt', 'startedAt'],
    keys: { like: 'template', sandboxAt: 'sandboxCreatedAt', more: 'extras' },
  },
  { under: ['like'], has: ['container'], keys: { first: 'mainProcess' } },
  { under: ['more'], has: ['syncedAt', 'probes'], keys: { others: 'olderContainers' } },
]

const PROCESSES: readonly Renaming[] = [
  {
    has: ['purpose', 'program', 'argv'],
    keys: {
      inheritance: 'initialEnvironment',
      askedTime: 'hasReadClock',
      answered: 'requestCounts',
      exiting: 'exitCode',
    },
  },
  { under: ['purpose'], keys: { is: 'kind' } },
  { under: ['inheritance'], has: ['services'], keys: { own: 'fromSpec' } },
  { under: ['answered'], has: ['since', 'all'], keys: { now: 'current', before: 'previous', all: 'total' } },
  { under: ['output'], has: ['pieces', 'length'], keys: { pieces: 'chunks', earlier: 'packed' } },
]

export const KUBELET: readonly Renaming[] = [
  ...MACHINES,
  ...POD_RECORDS,
  ...WORKER_STEPS,
  ...COMPACT_PODS,
  ...PROCESSES,
]
