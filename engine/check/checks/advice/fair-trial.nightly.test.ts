/** One rule for the trials of the advice, of the player and of `--find-fixes`. */
import { expect, test } from 'vitest'
import { checkFiles, findingsText } from '../../../../tests/helpers/check-files.ts'
import { search } from '../../../../tests/helpers/fix-search.ts'
import { withChanges } from '../../fixes/patch/with-changes.ts'
import { stepTestFor } from '../../fixes/search/disabled-steps.ts'
import { setField } from '../../model/applications/remedy.ts'
import { memoryFiles } from '../../model/files/file-tree.ts'
import { readCheckFile } from '../file/read-check.ts'
import { inputSource } from '../inputs/input-source.ts'
import { inputsFor } from '../inputs/inputs.ts'
import { checksIn } from '../run-checks.ts'
import { serverYaml } from '../traffic/fixtures.ts'
import { requiredEffects } from './fair-trial.ts'

const GRACEFUL = 'readinessProbe: {tcpSocket: {port: 80}}, lifecycle: {preStop: {sleep: {seconds: 5}}}'
const web = (replicas, container = GRACEFUL) => serverYaml('web', { replicas, container })
const checkOf = (steps, manifests = 'web.yaml') => `apiVersion: kubefold/v1
kind: Check
metadata: {name: up}
spec:
  manifests: [${manifests}]
  runs: 1
  images: [{match: 'acme/web*', startup: 20s}]
  steps: [${steps}]
  expect: [{always: "answers('web:80')"}]
`
const SCALE = '{run: kubectl scale deploy/web --replicas=3}'

function load(text, contents) {
  const [{ manifest, documents }] = checksIn([{ path: 'check.yaml', text }])
  const { check } = readCheckFile(manifest.object)
  const inputs = inputsFor(check, inputSource(memoryFiles({ ...contents, 'check.yaml': text }), manifest, documents))
  return { inputs, testSteps: stepTestFor(check, { manifest, seed: 1, inputsOf: () => inputs }, undefined) }
}

function objectionTo(steps, field, value, yaml = web(2)) {
  const { inputs, testSteps } = load(checkOf(steps), { 'web.yaml': yaml, 'v2.yaml': web(3) })
  const changes = [setField(inputs.manifests[0], field.split('.'), value)]
  return testSteps(changes, { ...inputs, manifests: withChanges(inputs.manifests, changes) })
}

const IMAGE = 'spec.template.spec.containers.0.image'
const NODE = 'spec.template.spec.nodeSelector'
const patch = (spec) => JSON.stringify({ run: `kubectl patch deploy/web -p '${JSON.stringify({ spec })}'` })

test.each([
  [SCALE, 'spec.replicas', 3, 'step 1 no longer scales up'],
  [SCALE, 'spec.replicas', 4, 'step 1 no longer scales up'],
  ['{run: kubectl apply -f v2.yaml}', 'spec.replicas', 3, 'no longer scales up'],
  [patch({ minReadySeconds: 5 }), 'spec.minReadySeconds', 5, 'no longer changes'],
  ["{run: 'kubectl set image deploy/web main=acme/web:2'}", IMAGE, 'acme/web:2', 'no longer rolls out'],
])('%s tests nothing with %s: %s', (step, field, value, objection) => {
  expect(objectionTo(step, field, value)).toContain(objection)
})

test.each([
  ['{run: kubectl drain node-1 --ignore-daemonsets}', 'no step hits a Pod of Deployment default/web'],
  ['{fault: NodeCrash, target: node-1}', 'the NodeCrash no longer hits'],
])('%s tests nothing once the Pods have left the node', (step, objection) => {
  expect(objectionTo(step, NODE, { 'kubernetes.io/hostname': 'node-2' }, web(3))).toContain(objection)
})

test('a step that keeps its direction still tests a fix', () => {
  expect(objectionTo('{run: kubectl scale deploy/web --replicas=5}', 'spec.replicas', 3)).toBeUndefined()
})

test('spreading may end a rollout that only crowds unspread Pods', () => {
  const lookup = "kubectl get deploy/web -o 'jsonpath={.spec.template.spec.topologySpreadConstraints[*].topologyKey}'"
  const step = JSON.stringify({ run: `${lookup} | grep -q hostname || kubectl rollout restart deploy/web` })
  const rules = [{ maxSkew: 1, topologyKey: 'kubernetes.io/hostname', whenUnsatisfiable: 'ScheduleAnyway' }]
  const field = 'spec.template.spec.topologySpreadConstraints'
  expect(objectionTo(step, field, rules)).toBeUndefined()
  const addsRules = patch({ template: { spec: { topologySpreadConstraints: rules } } })
  expect(objectionTo(addsRules, field, rules)).toContain('no longer rolls out')
})

test.each([GRACEFUL, 'readinessProbe: {tcpSocket: {port: 80}}'])(
  'a second replica survives the loss of each node only if it is spread, with %s',
  async (container) => {
    const files = { 'check.yaml': checkOf('{forEach: node, fault: SpotReclaim}'), 'web.yaml': web(1, container) }
    const advice = findingsText(await checkFiles(files, 'check.yaml'), 'check-broken')
    expect(advice).toMatch(/Fix: (?=.*run 2 replicas)(?=.*different nodes)/)
  },
)

test('an upgrade with Helm must keep its effect too', () => {
  const withReplicas = (count) =>
    load(checkOf('{run: helm upgrade web ./chart --set replicas=4}', '{chart: chart}'), {
      'chart/Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0\n',
      'chart/values.yaml': `replicas: ${count}`,
      'chart/templates/web.yaml': web('{{ .Values.replicas }}'),
    })
  const { testSteps } = withReplicas(2)
  expect(testSteps([], withReplicas(3).inputs)).toBeUndefined()
  expect(testSteps([], withReplicas(4).inputs)).toContain('step 1 no longer scales up')
})

test('more replicas do not cure a scale-up', async () => {
  const unready = web(2).replace('selector: {app', 'publishNotReadyAddresses: true, $&')
  // This rules out the real cure.
  const check = checkOf(SCALE).replace(
    'expect: [',
    '$&{always: "services.exists(s, has(s.spec.publishNotReadyAddresses))"}, ',
  )
  const { fix, names } = await search({ 'check.yaml': check, 'web.yaml': unready })
  expect(names).toEqual([])
  expect(fix.unfixed[0].reason).toContain('step 1 no longer scales up Deployment default/web')
})

test('the real cure of a scale-up is found', async () => {
  const files = { 'check.yaml': checkOf(SCALE), 'web.yaml': web(2, 'imagePullPolicy: Always') }
  expect((await search(files, 'check.yaml')).names).toEqual(['readiness-probe'])
})

test.each([1, 2, 3, 4])('a drain of the only Pod needs a second replica wherever seed %i puts it', async (seed) => {
  const advice = []
  for (const node of ['node-1', 'node-2', 'node-3']) {
    const check = checkOf(`{run: kubectl drain ${node} --ignore-daemonsets}`)
    const files = { 'check.yaml': check, 'web.yaml': web(1, 'readinessProbe: {tcpSocket: {port: 80}}') }
    advice.push(findingsText(await checkFiles(files, 'check.yaml', `--seed=${seed}`), 'check-broken'))
  }
  expect(advice.join('')).toMatch(/Fix: (?=.*run 2 replicas)(?=.*preStop)/)
})

test.each([
  ['rolls out', ['Service default/web'], false],
  ['rolls out', [], true],
  ['creates', ['Service default/web'], true],
  ['changes', ['Service default/web'], true],
])('a step that %s another object, with %j corrected, must still change its Service: %s', (type, corrected, isKept) => {
  const change = { type: 'changes', object: 'Service default/web', step: 1 }
  const effects = [change, { type, object: 'Deployment default/web', step: 1 }]
  expect(requiredEffects(effects, [], [], corrected).includes(change)).toBe(isKept)
})
