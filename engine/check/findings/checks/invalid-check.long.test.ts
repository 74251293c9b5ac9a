import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { checkOptionsFor, manifest, workload } from '../../checks/exhaustive-fixtures.ts'
import { readCheckFile } from '../../checks/file/read-check.ts'
import { runCheck } from '../../checks/run-check.ts'

const HOLDS = { expect: [{ always: 'true' }] }
const TRAFFIC = { traffic: [{ name: 'shop', url: 'http://web/', rate: '1/s' }] }

const always = (condition: unknown, spec = {}) => ({ ...spec, expect: [{ always: condition }] })
const measuring = (condition: string, spec = {}) => always(condition, { ...TRAFFIC, ...spec })
const step = (fields: object, spec = {}) => ({ ...spec, steps: [fields] })
const vary = (fields: object) => ({ vary: { from: 1, to: 5, ...fields } })

function problemsOf(spec: object) {
  const { errors, warnings } = readCheckFile(checkOptionsFor({ ...HOLDS, ...spec }, []).manifest.object)
  return [...errors, ...warnings]
}

const typeOf = ({ type, mistake }) => (mistake ? typeOf(mistake) : type)

/** Each has the field below `spec`, and the type of its cause. */
const INVALID_FIELDS = [
  [step({ run: 'echo "a' }), 'steps.0.run', 'invalid-script'],
  [step({ run: 'fi' }), 'steps.0.run', 'invalid-script'],
  [step({ fault: 'NodeCrash' }), 'steps.0', 'fault-without-target'],
  [step({ fault: 'NodeCrash', target: 'node-1', all: true }), 'steps.0.all', 'all-without-selector'],
  [step({ fault: 'PodDeletion', target: 'a=b', duration: '1s' }), 'steps.0.duration', 'unused-field'],
  [step({ fault: 'PodDeletion', target: 'a=b', owner: 'deployment/web' }), 'steps.0.owner', 'invalid-owner'],
  [step({ after: '1s' }), 'steps.0', 'step-without-action'],
  [step({ wait: 'ready', run: 'date' }), 'steps.0.wait', 'wait-with-action'],
  [step({ wait: 'ready', fault: 'DnsOutage' }), 'steps.0.wait', 'wait-with-action'],
  [step({ wait: 'ready', image: 'a' }), 'steps.0.wait', 'wait-with-action'],
  [step({ wait: 'ready', traffic: 'shop' }), 'steps.0.wait', 'wait-with-action'],
  [step({ wait: 'ready', at: '1s' }), 'steps.0.at', 'conflicting-field'],
  [step({ run: 'date', at: '1s', after: '1s' }), 'steps.0.at', 'conflicting-field'],
  [step({ wait: 'ready', rate: '1/s' }), 'steps.0.rate', 'unused-field'],
  [step({ wait: "failedRequests('shop') == 0" }), 'steps.0.wait', 'unknown-traffic'],
  [step({ image: 'a', request: {} }), 'steps.0', 'image-without-change'],
  [step({ image: 'a', startup: '1s', over: '1s' }), 'steps.0.over', 'unused-field'],
  [step({ traffic: 'shop' }, TRAFFIC), 'steps.0', 'traffic-without-rate'],
  [step({ traffic: 'shop', rate: '1/s', mayFail: true }, TRAFFIC), 'steps.0.mayFail', 'unused-field'],
  [step({ traffic: 'shp', rate: '1/s' }, TRAFFIC), 'steps.0.traffic', 'unknown-traffic'],
  [step({ traffic: 'payments', rate: '1/s' }, TRAFFIC), 'steps.0.traffic', 'unknown-traffic'],
  [step({ traffic: 'shop', rate: '1/s', over: '1441m' }, TRAFFIC), 'steps.0.over', 'invalid-field'],
  [step({ name: 'start', run: 'date' }), 'steps.0.name', 'duplicate-name'],
  [{ faults: { kinds: ['NodeCrash'], delay: '1s' } }, 'faults.delay', 'unused-field'],
  [{ faults: { durations: ['1s'] } }, 'faults.durations', 'unused-field'],
  [{ faults: { search: 'exhaustive', durations: ['1s'], maxDuration: '1s' } }, 'faults.durations', 'conflicting-field'],
  [{ expect: [{ when: 'ready' }] }, 'expect.0.then', 'when-without-then'],
  [{ expect: [{ always: 'ready', never: 'ready' }] }, 'expect.0', 'not-exactly-one-form'],
  [{ expect: [{ always: 'ready', after: 'deploid' }] }, 'expect.0.after', 'unknown-step'],
  [{ expect: [{ always: 'ready', after: 'x' }] }, 'expect.0.after', 'unknown-step'],
  [{ expect: [{ steady: 'ready' }] }, 'expect.0.steady', 'wrong-result-type'],
  // biome-ignore lint/suspicious/noThenProperty: it is a field of the file format
  [{ expect: [{ when: 'ready', then: "failedRequests('shop') == 0" }] }, 'expect.0.then', 'unknown-traffic'],
  [always('pods.size()'), 'expect.0.always', 'wrong-result-type'],
  [always('pod.size() > 0'), 'expect.0.always', 'invalid-cel'],
  [always('ready &&'), 'expect.0.always', 'invalid-cel'],
  [always("can('web', 'get', 'pods')"), 'expect.0.always', 'invalid-subject'],
  [always("can('user:a', 'read', 'pods')"), 'expect.0.always', 'unknown-verb'],
  [always("can('user:a', 'get', 'deploy')"), 'expect.0.always', 'unknown-resource'],
  [always("can('user:a', 'get', 'pods/web-1')"), 'expect.0.always', 'unknown-subresource'],
  [always("can('user:a', 'get', 'pods', {'ns': 'a'})"), 'expect.0.always', 'invalid-option'],
  [measuring("errorRate('shop', '11s') < 0.1", { duration: '10s' }), 'expect.0.always', 'window-exceeds-run'],
  [measuring("errorRate('shop', '4999ms') < 0.1"), 'expect.0.always', 'invalid-window'],
  [measuring("throughput('shop', '61m') > 1"), 'expect.0.always', 'invalid-window'],
  [measuring("errorRate('sh' + 'op', '5s') < 0.1"), 'expect.0.always', 'invalid-traffic-arguments'],
  [measuring("errorRate('shop', 60) < 0.1"), 'expect.0.always', 'invalid-traffic-arguments'],
  [measuring("failedRequests('shop', '5s') == 0"), 'expect.0.always', 'invalid-traffic-arguments'],
  [measuring("latency('shop', 'p99', '5s') < duration('1s')"), 'expect.0.always', 'invalid-traffic-arguments'],
  [measuring("latency('shop', 0.0, '5s') < duration('1s')"), 'expect.0.always', 'invalid-quantile'],
  [measuring("latency('shop', 1.0, '5s') < duration('1s')"), 'expect.0.always', 'invalid-quantile'],
  [measuring("latency('shop', 99.9, '5s') < duration('1s')"), 'expect.0.always', 'invalid-quantile'],
  [measuring("latency('shop', 100, '5s') < duration('1s')"), 'expect.0.always', 'invalid-quantile'],
  [measuring("latency('shop', 0.5, '5s') < 0.5"), 'expect.0.always', 'latency-without-duration'],
  [measuring("errorRate('shop', '5s') < 1.5"), 'expect.0.always', 'percent-error-rate'],
  [measuring("errorRate('shop', '5s') > 1"), 'expect.0.always', 'percent-error-rate'],
  [measuring("1 >= errorRate('shop', '5s')"), 'expect.0.always', 'percent-error-rate'],
  [always({ kind: 'Widget' }), 'expect.0.always.kind', 'unknown-kind'],
  [
    always({ apiVersion: 'networking.k8s.io/v1beta1', kind: 'Ingress' }),
    'expect.0.always.apiVersion',
    'other-api-version',
  ],
  [
    always({ apiVersion: 'a.io/v1', kind: 'A', metadata: { nmae: 'a' } }),
    'expect.0.always.metadata.nmae',
    'unknown-field',
  ],
  [
    always({ apiVersion: 'a.io/v1', kind: 'A', spec: [{ a: '($a)' }] }),
    'expect.0.always.spec.0.a',
    'expression-as-field',
  ],
  [always({ kind: 'Pod', spec: 'a' }), 'expect.0.always.spec', 'wrong-type'],
  [always({ kind: 'Pod', spec: [] }), 'expect.0.always.spec', 'wrong-type'],
  [always({ kind: 'Pod', spec: { hostNetwork: 'yes' } }), 'expect.0.always.spec.hostNetwork', 'wrong-type'],
  [always({ kind: 'Pod', spec: { priority: 1.5 } }), 'expect.0.always.spec.priority', 'wrong-type'],
  [always({ kind: 'Pod', spec: { nodeName: 1 } }), 'expect.0.always.spec.nodeName', 'wrong-type'],
  [always({ kind: 'Pod', spec: { nodeName: ['a'] } }), 'expect.0.always.spec.nodeName', 'wrong-type'],
  [always({ kind: 'Pod', spec: { overhead: { cpu: ['1'] } } }), 'expect.0.always.spec.overhead.cpu', 'not-a-quantity'],
  [always({ kind: 'Pod', spec: { dnsPolicy: 'Outside' } }), 'expect.0.always.spec.dnsPolicy', 'unknown-value'],
  [
    always({ kind: 'PodDisruptionBudget', spec: { minAvailable: 0.5 } }),
    'expect.0.always.spec.minAvailable',
    'wrong-type',
  ],
  [always({ kind: 'Secret', data: { a: 1234 } }), 'expect.0.always.data.a', 'wrong-type'],
  [vary({}), 'vary', 'invalid-field'],
  [vary({ replicas: 'a', value: 'b' }), 'vary.value', 'invalid-field'],
  [vary({ value: 'a..b' }), 'vary.value', 'invalid-field'],
  [vary({ object: 'hpa/a' }), 'vary', 'invalid-field'],
  [vary({ replicas: 'a', field: 'b' }), 'vary.field', 'invalid-field'],
  [vary({ replicas: 'a', from: -1 }), 'vary.from', 'invalid-field'],
  [vary({ replicas: 'a', from: 1.5 }), 'vary.from', 'invalid-field'],
  [vary({ replicas: 'a', to: '5s' }), 'vary.to', 'invalid-field'],
  [vary({ replicas: 'a', to: 2 ** 31 }), 'vary.to', 'invalid-field'],
  [vary({ replicas: 'a', to: 1 }), 'vary.to', 'invalid-field'],
  [vary({ replicas: 'a', step: 0 }), 'vary.step', 'invalid-field'],
  [vary({ replicas: 'a', step: 'one' }), 'vary.step', 'invalid-field'],
  [vary({ startup: 'a', from: '1s', to: 'long' }), 'vary.to', 'invalid-field'],
]

test.each(INVALID_FIELDS)('%j is reported at %s as %s', (spec, field, type) => {
  expect(problemsOf(spec).map(({ path, cause }) => [path.join('.'), typeOf(cause)])).toEqual([[`spec.${field}`, type]])
})

test.each([
  step({ fault: 'DnsOutage' }),
  step({ fault: 'NodeCrash', target: 'a=b', all: true, duration: '1s' }),
  step({ run: 'date', at: '1s', mayFail: true }),
  step({ wait: 'ready', after: '1s', within: '1s', mayFail: true }),
  step({ image: 'a', startup: '0s' }),
  step({ image: 'a', paths: { '/': {} } }),
  step({ traffic: 'shop', rate: 0, over: '24h' }, TRAFFIC),
  { faults: { kinds: ['NetworkDelay'], delay: '1s', search: 'exhaustive', maxDuration: '1s' } },
  { steps: [{ name: 'go', run: 'date' }], expect: [{ always: 'ready', after: 'go' }] },
  measuring("errorRate('shop', '5s') < 1 && errorRate('shop', '1h') <= 0.99 && 1 > errorRate('shop', '5s')"),
  measuring("throughput('shop', '10s') > 5 && failedRequests('shop') <= 1", { duration: '10s' }),
  measuring("latency('shop', 0.999, '5s') < duration('1s')"),
  always({ kind: 'Pod', metadata: { namespace: 'a' }, spec: { hostNetwork: true, dnsPolicy: '', priority: null } }),
  always({ kind: 'Service', spec: { ports: [{ targetPort: 80 }, { targetPort: 'http' }] } }),
  always({ apiVersion: 'a.io/v1', kind: 'Secret', stringData: [1, { a: '(a)' }] }),
  vary({ replicas: 'a', from: 0, to: 2 ** 31 - 1 }),
  vary({ value: 'a\\.b.c[0]' }),
])('%j is valid', (spec) => {
  expect(problemsOf(spec)).toEqual([])
})

const WEB = workload('web')
const inNamespace = (namespace: string, [object]) => ({ ...object, metadata: { ...object.metadata, namespace } })
const scaledObject = (scaleTargetRef: object) =>
  manifest('keda.sh/v1alpha1', 'ScaledObject', 'a', { spec: { scaleTargetRef } })
const RATES = { from: '1/s', to: '2/s' }
const CHART = {
  'chart/Chart.yaml': 'apiVersion: v2\nname: a\nversion: 1.0.0',
  'chart/templates/a.yaml': JSON.stringify(WEB[1]),
  'empty.yaml': '',
}
const BACKUP = { controllers: ['backup'] }

/** Each has the manifests, and the type of its cause. */
const INVALID_INPUTS = [
  [{ manifests: ['empty.yaml'] }, [], 'empty-manifests'],
  [step({ image: 'acme/wbe', startup: '1s' }, { images: [{ match: 'acme/web' }] }), [], 'unknown-image-rule'],
  [step({ image: 'acme/web', startup: '1s' }), [], 'unknown-image-rule'],
  [step({ run: 'kubectl apply -f emty.yaml' }), [], 'step-file-missing'],
  [step({ run: 'kubectl apply -f release/next.json' }), [], 'step-file-missing'],
  [BACKUP, [], 'controller-not-loaded'],
  [vary({ replicas: 'deployment/wbe' }), WEB, 'unknown-varied-object'],
  [vary({ replicas: 'web' }), WEB, 'unknown-varied-object'],
  [vary({ replicas: 'shop/deploy/web' }), WEB, 'unknown-varied-object'],
  [vary({ replicas: 'a/default/deploy/web' }), WEB, 'unknown-varied-object'],
  [vary({ replicas: 'deploy/web' }), [...WEB, inNamespace('shop', WEB)], 'ambiguous-varied-object'],
  [vary({ replicas: 'svc/web' }), WEB, 'no-replicas'],
  [vary({ replicas: 'deploy/web' }), [...WEB, scaledObject({ name: 'web' })], 'autoscaled-replicas'],
  [vary({ replicas: 'deploy/web', to: 99_999 }), WEB, 'too-many-varied-pods'],
  [vary({ object: 'deploy/web', field: 'spec.paused' }), WEB, 'no-integer-field'],
  [vary({ object: 'deploy/web', field: 'spec.strategy.rollingUpdate.maxSurge' }), WEB, 'no-integer-field'],
  [vary({ startup: 'acme/web', from: '1s', to: '2s' }), WEB, 'unknown-varied-image'],
  [{ ...TRAFFIC, ...vary({ rate: 'shp', ...RATES }) }, WEB, 'unknown-varied-rate'],
  [step({ name: 'go', run: 'date' }, vary({ rate: 'go', ...RATES })), WEB, 'unknown-varied-rate'],
  [
    step({ name: 'shop', traffic: 'shop', rate: 0 }, { ...TRAFFIC, ...vary({ rate: 'shop', ...RATES }) }),
    WEB,
    'ambiguous-varied-rate',
  ],
  [vary({ value: 'count' }), WEB, 'varied-value-without-chart'],
  [{ manifests: ['chart'], ...vary({ value: 'count' }) }, [], 'unread-varied-value'],
]

const runWith = (spec: object, objects: readonly object[], options = {}) =>
  runCheck({ ...checkOptionsFor({ ...HOLDS, ...spec }, objects, CHART), validatesVary: true, ...options })

test.each(INVALID_INPUTS)('%j does not run (case %#)', (spec, objects, type) => {
  const { runs, findings } = runWith(spec, objects)
  expect(findings.map(({ rule, severity, cause }) => [rule, severity, typeOf(cause)])).toEqual([
    ['invalid-check', 'error', type],
  ])
  expect(runs).toBe(0)
})

test('--controllers is advised only where code can be loaded', () => {
  const fixWith = (controllers) =>
    runWith(BACKUP, [], { environment: { config: { images: [] }, existing: [], controllers } }).findings[0].fix
  expect(fixWith(undefined)).not.toContain('--controllers')
  expect(fixWith({ names: [] })).toContain('--controllers')
  expect(fixWith({ names: ['backups'] })).toContain('"backups"')
})

test('each problem has a message and a fix', async () => {
  const problems = [
    ...INVALID_FIELDS.flatMap(([spec]) => problemsOf(spec)),
    ...INVALID_INPUTS.flatMap(([spec, objects]) => runWith(spec, objects).findings),
  ]
  await expect(problems.map(({ message, fix }) => `${message}\n  ${fix}\n`).join('')).toMatchFileSnapshot(
    'testdata/invalid-check.txt',
  )
})
