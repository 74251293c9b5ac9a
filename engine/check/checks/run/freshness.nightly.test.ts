import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { deployedCheckOf, workload } from '../exhaustive-fixtures.ts'
import { runTrafficCheck, serverYaml, shopTraffic } from '../traffic/fixtures.ts'
import { runOnce } from './run.ts'

const NO_NEW_PODS = '{at: 0s, run: kubectl create quota none --hard=pods=0}'
const deletionAt = (time) => `{at: ${time}, fault: PodDeletion, target: app=web}`
const check = (steps, condition) =>
  runTrafficCheck({
    cluster: 'one-node',
    duration: '5s',
    steps: `[${steps}]`,
    expect: `[{eventually: "${condition}", within: 20s}]`,
  })

test.each([
  [[NO_NEW_PODS, deletionAt('4999ms')], 'ready', 'broken'],
  [[NO_NEW_PODS, deletionAt('5s')], 'ready', 'broken'],
  [[deletionAt('5s')], 'ready', 'held'],
  [[deletionAt('4900ms')], '!ready', 'held'],
])('in a run of 5s with the steps %j, eventually %s is %s', (steps, condition, verdict) => {
  const { verdicts, text } = check(steps, condition)
  expect(verdicts, text).toEqual([verdict])
})

const RECREATED = serverYaml('web').replace('replicas: 2', 'replicas: 2\n  strategy: {type: Recreate}')
const upgradeTo = (image) => `{name: up, run: 'kubectl set image deploy/web main=${image}'}`
const verdictsOf = (steps, expectation, manifests = RECREATED, fields = {}) =>
  runTrafficCheck({ steps: `[${steps}]`, ...(expectation && { expect: `[{${expectation}}]` }), ...fields }, manifests)
    .verdicts

test.each([
  ['eventually: ready, after: up, within: 2m', 'broken'],
  [`eventually: "answers('web:80')", after: up`, 'broken'],
  ['eventually: {kind: Deployment, metadata: {generation: 2}, status: {readyReplicas: 2}}, after: up', 'broken'],
  ['forEach: deployments, eventually: ready(object), after: up', 'broken'],
  ['when: "deployments.exists(d, d.metadata.generation != d.status.observedGeneration)", then: ready', 'broken'],
  [`eventually: "deployments[0].metadata.generation == 2 && answers('web:80')", after: up`, 'broken'],
  ['sometimes: ready, after: up', 'not reached'],
])('{%s} holds after a good release, and is %s after a bad one', (expectation, verdict) => {
  expect(['acme/web:2', 'ngnix'].flatMap((image) => verdictsOf(upgradeTo(image), expectation))).toEqual([
    'held',
    verdict,
  ])
})

test('a Deployment is not ready while only its old Pod is', () => {
  expect(verdictsOf(upgradeTo('ngnix'), 'eventually: ready', serverYaml('web', { replicas: 1 }))).toEqual(['broken'])
})

test('no request has failed yet at the end of the step', () => {
  const expectation = `eventually: "failedRequests('shop') == 0", after: up, within: 10s`
  expect(verdictsOf(upgradeTo('ngnix'), expectation, RECREATED, { traffic: shopTraffic('5/s') })).not.toEqual(['held'])
})

test.each([
  ['2m', 'broken'],
  ['8m', 'held'],
])('a wait of %s for readiness after a crash that Kubernetes has yet to notice is %s', (within, verdict) => {
  expect(verdictsOf(`{fault: NodeCrash, target: app=web, duration: 10m}, {wait: ready, within: ${within}}`)).toEqual([
    verdict,
  ])
})

test('a wait ends if the fault is over before Kubernetes notices it', () => {
  expect(verdictsOf('{fault: NodeIsolation, target: app=web, duration: 5s}, {wait: ready, within: 1s}')).toEqual([
    'held',
  ])
})

test.each([
  ['a later step', '{name: up, run: date}, {run: kubectl delete deploy/web}', 'ready'],
  ['a later step, after a recovery', `${upgradeTo('acme/web:2')}, {run: kubectl delete deploy/web}`, 'ready'],
  [
    'the end of a Job',
    '{run: kubectl create job a --image=busybox -- sleep 30}, {name: up, run: date}',
    '{kind: Job, status: {active: 1}}',
  ],
  ['the recovery from the step', '{name: up, run: kubectl scale deploy/web --replicas=3}', '"!ready"'],
  ['the end of a brief rollout', '{name: up, run: kubectl scale deploy/web --replicas=1}', '"!rolledOut()"'],
])('evidence is not taken away by %s', (_cause, steps, condition) => {
  expect(verdictsOf(steps, `eventually: ${condition}, after: up, within: 20s`)).toEqual(['held'])
})

const TAINT = '{run: "kubectl taint nodes --all a=b:NoExecute"}'
const SLOW_PROBE = 'readinessProbe: {httpGet: {port: 80}, periodSeconds: 60}'

test.each([
  [
    'a stuck rollout',
    upgradeTo('ngnix'),
    'never: {kind: Deployment, status: {conditions: [{type: Progressing, status: "False"}]}}',
    {},
  ],
  [
    'a tolerated taint',
    TAINT,
    'always: ready',
    { pod: 'tolerations: [{key: a, operator: Exists, effect: NoExecute, tolerationSeconds: 200}]' },
  ],
  [
    'a slow shutdown',
    '{run: kubectl delete deploy/web}',
    'always: runningPods().size() > 0',
    { pod: 'terminationGracePeriodSeconds: 200', container: 'lifecycle: {preStop: {sleep: {seconds: 190}}}' },
  ],
  [
    'a slow probe, for stable',
    "{name: up, image: 'acme/*', paths: {/: {status: 500}}}",
    'stable: ready, after: up',
    { container: SLOW_PROBE },
  ],
  [
    'a long preStop hook, beside a command in the background',
    "{run: 'sleep 600 &'}, {run: '(sleep 5; kubectl scale deploy/web --replicas=0) &'}",
    'always: runningPods().size() > 0',
    { pod: 'terminationGracePeriodSeconds: 200', container: 'lifecycle: {preStop: {sleep: {seconds: 190}}}' },
  ],
  ['a slow probe', "{image: 'acme/*', paths: {/: {status: 500}}}", 'eventually: ready', { container: SLOW_PROBE }],
])('a run waits for the effect of %s', (_cause, step, expectation, options) => {
  expect(verdictsOf(step, expectation, serverYaml('web', options), { images: "[{match: 'acme/*'}]" })).toEqual([
    'broken',
  ])
})

test.each([
  ['within: 1s, for: 15s', 'held'],
  ['for: 1m', 'held'],
  ['for: 15s', 'broken'],
  ['for: 2m', 'broken'],
])('if Pods are evicted after 90s, stable readiness with {%s} is %s', (fields, verdict) => {
  const pod = 'tolerations: [{key: a, operator: Exists, effect: NoExecute, tolerationSeconds: 90}]'
  expect(
    verdictsOf(TAINT.replace('{', '{name: up, '), `stable: ready, after: up, ${fields}`, serverYaml('web', { pod })),
  ).toEqual([verdict])
})

test('a wait with mayFail holds back no step beyond its deadline', () => {
  const steps =
    '{fault: NodeCrash, target: app=web, duration: 2m}, {wait: ready, within: 1s, mayFail: true}, {run: kubectl create secret generic a}'
  expect(verdictsOf(steps, 'eventually: secrets.size() == 1, after: deployed, within: 25s')).toEqual(['held', 'held'])
})

test('a wait can be for a moment of the reaction', () => {
  const wait = '{wait: "pods.exists(p, has(p.metadata.deletionTimestamp)) && runningPods().size() == 2", within: 5s}'
  const manifests = serverYaml('web', { container: 'lifecycle: {preStop: {sleep: {seconds: 15}}}' })
  expect(verdictsOf(`{run: kubectl delete pods --all --wait=false}, ${wait}`, undefined, manifests)).toEqual(['held'])
})

test('the cluster also gets time to react to a generated fault', () => {
  const spec = {
    steps: [{ run: 'kubectl create quota none --hard=pods=0' }],
    expect: [{ eventually: 'ready', after: 'lastFault', within: '10s' }],
  }
  const { check, initial } = deployedCheckOf(spec, workload('web'))
  const { violation } = runOnce(check, initial, [{ at: 20_000, fault: 'PodDeletion', target: 'app=web', duration: 0 }])
  expect(violation.explanation.message).toContain('Deployment web is not ready')
})

test.each([
  ['ngnix', 'broken'],
  ['acme/web:2', 'held'],
])('after a release of %s, convergence is %s whatever a later step does', (image, verdict) => {
  const steps = `${upgradeTo(image)}, {after: 40s, run: kubectl create secret generic a}`
  expect(verdictsOf(steps, 'converges: true, after: up, within: 30s, for: 1s')).toEqual([verdict])
  expect(verdictsOf(upgradeTo(image), 'converges: true, after: up, within: 2m, for: 1m')).toEqual([verdict])
})

test('without a fault, nothing happens after the last one', () => {
  expect(verdictsOf(upgradeTo('ngnix'), 'eventually: ready, after: lastFault')).toEqual(['not reached'])
})
