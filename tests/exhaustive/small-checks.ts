/** Generates small Checks. A ladder lists one expectation from strict to lax, so that one rung is only just broken. */
import fc from 'fast-check'
import { imageOf, workload } from '../../engine/check/checks/exhaustive-fixtures.ts'

const PROBE_PERIOD = 2

/** Start-up latencies and the phase of probes are drawn from the seed and the time, which the search does not enumerate. */
export const JITTER = PROBE_PERIOD + 1

const STRATEGIES = [
  {},
  { strategy: { rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } } },
  { strategy: { rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } }, minReadySeconds: 2 },
]

const PLACEMENTS = {
  any: () => ({}),
  pinned: () => ({ nodeSelector: { 'kubernetes.io/hostname': 'node-2' } }),
  impatient: () => ({ tolerations: [{ operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 5 }] }),
  spread: (app) => ({
    topologySpreadConstraints: [
      {
        maxSkew: 1,
        topologyKey: 'kubernetes.io/hostname',
        whenUnsatisfiable: 'DoNotSchedule',
        labelSelector: { matchLabels: { app } },
      },
    ],
  }),
}

const WORKLOAD = {
  kind: fc.constantFrom('Deployment', 'Deployment', 'StatefulSet'),
  replicas: fc.integer({ min: 1, max: 3 }),
  strategy: fc.constantFrom(...STRATEGIES),
  hasProbe: fc.boolean(),
  preStop: fc.constantFrom(0, 3),
  startup: fc.constantFrom('0s', '0s', '4s', { from: '1s', to: '6s' }),
  hasBudget: fc.boolean(),
  placement: fc.constantFrom('any', 'any', 'pinned', 'impatient', 'spread'),
}

const workloads = fc.record(WORKLOAD)

function objectsOf(name, { kind, replicas, strategy, hasProbe, preStop, hasBudget, placement }) {
  const container = {
    ...(hasProbe && { readinessProbe: { tcpSocket: { port: 80 }, periodSeconds: PROBE_PERIOD } }),
    ...(preStop > 0 && { lifecycle: { preStop: { sleep: { seconds: preStop } } } }),
  }
  const spec = kind === 'Deployment' ? strategy : { serviceName: name }
  const budget = {
    apiVersion: 'policy/v1',
    kind: 'PodDisruptionBudget',
    metadata: { name },
    spec: { maxUnavailable: 1, selector: { matchLabels: { app: name } } },
  }
  const pod = PLACEMENTS[placement](name)
  return [...workload(name, { kind, replicas, spec, container, pod }), ...(hasBudget ? [budget] : [])]
}

const STEPS = {
  none: () => [],
  restart: (web) => [{ name: 'change', after: '5s', run: `kubectl rollout restart ${web}` }],
  scale: (web) => [{ name: 'change', after: '5s', run: `kubectl scale ${web} --replicas 2` }],
  late: (web) => [{ name: 'change', after: '25s', run: `kubectl rollout restart ${web}` }],
  fault: () => [{ name: 'change', after: '12s', fault: 'ContainerCrash', target: 'app=web', mayFail: true }],
  hang: () => [{ name: 'change', after: '8s', fault: 'ContainerHang', target: 'app=web', duration: '10s' }],
  drain: () => [
    { name: 'change', after: '5s', run: 'kubectl drain node-1 --ignore-daemonsets' },
    { after: '10s', run: 'kubectl uncordon node-1' },
  ],
  wait: (web) => [
    { after: '5s', run: `kubectl rollout restart ${web}` },
    { after: '1s', wait: "rolledOut('web')", within: '10m' },
    { name: 'change', after: '2s', run: `kubectl scale ${web} --replicas 2` },
  ],
}

const WEB = "pods.labelled('app=web')"

const counts = (expectation) => [4, 3, 2, 1].map((count) => () => expectation(count))

/** A reference search gets `slack` more seconds, so that it does not win by the luck of a draw. */
const deadlines = (expectation) =>
  [1, 4, 8, 14, 22, 35, 60, 110, 400].map((time) => (slack) => expectation(`${time + slack}s`))

const recovery = (then, within) => ({ when: `!${then}`, then, within })

const LADDERS = {
  ready: () => counts((count) => ({ always: `${WEB}.ready().size() >= ${count}` })),
  running: () => counts((count) => ({ always: `runningPods().labelled('app=web').size() >= ${count}` })),
  total: () => counts((count) => ({ never: `pods.ready().size() < ${count}` })),
  surge: () => [1, 2, 3, 4, 5, 6].map((count) => () => ({ never: `${WEB}.size() > ${count}` })),
  answers: () => [
    () => ({ always: "answers('web:80')" }),
    ...deadlines((within) => recovery("answers('web:80')", within)),
  ],
  serves: (after) => deadlines((within) => ({ stable: "answers('web:80')", for: '15s', after, within })),
  recovers: () => deadlines((within) => recovery('ready', within)),
  afterStep: (after) => deadlines((within) => ({ eventually: 'rolledOut()', after, within })),
  atEnd: () => deadlines((within) => ({ eventually: `${WEB}.ready().size() >= 1 && ready`, within })),
  afterFault: () => deadlines((within) => ({ eventually: 'ready', after: 'lastFault', within })),
  stable: (after) => deadlines((within) => ({ stable: `${WEB}.ready().size() >= 1`, for: '10s', after, within })),
  converges: (after) => deadlines((within) => ({ converges: true, for: '20s', after, within })),
  steady: () => [0, 1, 2, 3, 5, 9, 15].map((maxReversals) => () => ({ steady: `${WEB}.size()`, maxReversals })),
}

const KINDS = [
  ...['PodDeletion', 'ContainerCrash', 'NodeCrash'].flatMap((kind) => [kind, kind]),
  ...[
    'NodeDrain',
    'KubeletCrash',
    'ControllerCrash',
    'WatchDelay',
    'NetworkPartition',
    'ContainerHang',
    'RegistryOutage',
  ],
]

const ANY_CHECK = {
  web: workloads,
  other: fc.option(workloads, { freq: 2 }),
  nodes: fc.integer({ min: 2, max: 3 }),
  step: fc.constantFrom('restart', 'restart', ...Object.keys(STEPS)),
  ladders: fc.subarray(Object.keys(LADDERS), { minLength: 1, maxLength: 5 }),
  kind: fc.constantFrom(...KINDS),
  second: fc.option(fc.constantFrom('PodDeletion', 'ContainerCrash'), { freq: 2 }),
  max: fc.constant(1),
  maxDuration: fc.constantFrom('3s', '20s', '70s'),
}

/** A short fault breaks these only while a rollout has a replica less. */
const NARROW_CHECK = {
  ...ANY_CHECK,
  web: fc.record({
    ...WORKLOAD,
    replicas: fc.integer({ min: 2, max: 3 }),
    strategy: fc.constant(STRATEGIES[1]),
    placement: fc.constantFrom('any', 'spread'),
  }),
  step: fc.constant('late'),
  ladders: fc.subarray(['ready', 'running', 'total', 'surge', 'steady'], { minLength: 2 }),
  kind: fc.constantFrom('PodDeletion', 'ContainerCrash', 'NodeCrash'),
  second: fc.constant(null),
  max: fc.constant(1),
  maxDuration: fc.constant('1s'),
}

/** Without a rollout, two faults are few enough cases. */
const TWO_FAULTS = { ...ANY_CHECK, step: fc.constantFrom('none', 'scale', 'fault'), max: fc.constant(2) }

export const smallChecks = fc.oneof(fc.record(NARROW_CHECK), fc.record(ANY_CHECK), fc.record(TWO_FAULTS))

export function checkOf({ web, other, nodes, step, ladders, kind, second, max, maxDuration }) {
  const named = Object.entries({ web, ...(other && { other }) })
  const steps = STEPS[step](`${web.kind.toLowerCase()}/web`)
  return {
    objects: named.flatMap(([name, fields]) => objectsOf(name, fields)),
    spec: {
      nodes: [{ count: nodes }],
      images: named.map(([name, { startup }]) => ({ match: imageOf(name), startup })),
      steps,
      duration: '30s',
      faults: { kinds: second ? [kind, second] : [kind], max, maxDuration, minInterval: '15s' },
    },
    ladders: ladders.map((name) => LADDERS[name](steps.length > 0 ? 'change' : 'deployed')),
  }
}
