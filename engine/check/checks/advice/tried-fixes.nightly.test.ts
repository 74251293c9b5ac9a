/** The advice of real Checks. */
import { expect, test } from 'vitest'
import { checkFiles } from '../../../../tests/helpers/check-files.ts'
import '../../../parts/index.ts'
import { memoryFiles } from '../../model/files/file-tree.ts'
import { findingText } from '../../model/findings/finding.ts'
import { inputSource } from '../inputs/input-source.ts'
import { inputsFor } from '../inputs/inputs.ts'
import { runCheck } from '../run-check.ts'
import { checksIn } from '../run-checks.ts'
import { alwaysYaml, autoscalerYaml, HALF_A_CORE, runTrafficCheck, serverYaml } from '../traffic/fixtures.ts'

const PROBE = 'readinessProbe: {tcpSocket: {port: 80}}'
const WEB = serverYaml('web', { container: PROBE })
const RESTART = 'kubectl rollout restart deploy/web'
const ANSWERS = `expect: [{always: "answers('web:80')"}]`
const SLEEP = 'Deployment default/web: give container "main" a preStop sleep of 5s'

function adviceOf(spec, files, options = {}) {
  const text = `apiVersion: kubefold/v1\nkind: Check\nmetadata: {name: a}\nspec: {manifests: [web.yaml], lints: {all: off}, ${spec}}\n`
  const [{ manifest, documents }] = checksIn([{ path: 'check.yaml', text }])
  const source = inputSource(memoryFiles({ ...files, 'check.yaml': text }), manifest, documents)
  const { findings } = runCheck({ manifest, inputsOf: (check) => inputsFor(check, source), seed: 1, ...options })
  return findingText(findings.find(({ rule }) => rule === 'check-broken'))
}

test('the fix is for the source of the expectation, although another fails more often', () => {
  const { text } = runTrafficCheck(
    {
      traffic: "[{name: web, url: 'http://web/', rate: 10/s}, {name: db, url: 'db:80', rate: 100/s}]",
      steps: `[{run: ${RESTART} deploy/db}]`,
      expect: alwaysYaml("failedRequests('web') == 0"),
    },
    WEB + serverYaml('db', { container: PROBE }),
  )
  expect(text).toContain(`Fix: ${SLEEP}`)
  expect(text).not.toMatch(/Fix: .*default\/db/)
})

test('a change that breaks another expectation is no fix', () => {
  const noHook = '{always: "pods.all(p, !has(p.spec.containers[0].lifecycle))"}'
  const text = adviceOf(`runs: 1, steps: [{run: ${RESTART}}], ${ANSWERS.replace(/]$/, `, ${noHook}]`)}`, {
    'web.yaml': WEB,
  })
  expect(text).toContain('Tried, but the run still fails: Deployment default/web: give')
  expect(text).not.toMatch(/Fix:|Suggestion/)
})

test('a generated fault follows the Pod that the fix renames', () => {
  expect(adviceOf(`faults: {kinds: [PodDeletion], max: 1}, duration: 10s, ${ANSWERS}`, { 'web.yaml': WEB })).toContain(
    `Fix: ${SLEEP}`,
  )
})

test('a sleep that only postpones the outage until after the run is no fix', () => {
  const spec = `images: [{match: acme/web, startup: 60s}], faults: {kinds: [PodDeletion], max: 1}, duration: 3s, ${ANSWERS}`
  const text = adviceOf(spec, { 'web.yaml': serverYaml('web', { replicas: 1, container: PROBE }) })
  expect(text).toMatch(/Fix: .*run 2 replicas.*preStop sleep of 5s/)
})

test.each([
  [
    'only hides a missing ConfigMap',
    '{run: kubectl delete configmap settings}',
    /only hide the cause\. .*settings/,
    'Fix:',
  ],
  ['bridges an outage of the registry', '{fault: RegistryOutage, duration: 1m}', /Fix: .*run 2 replicas/, 'only hide'],
])('a second replica %s', (_title, step, advice, absent) => {
  const container = `${PROBE}, imagePullPolicy: Always, lifecycle: {preStop: {sleep: {seconds: 5}}}, envFrom: [{configMapRef: {name: settings}}]`
  const settings = '{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}}'
  const steps = `steps: [${step}, {fault: PodDeletion, target: app=web}]`
  const text = adviceOf(`runs: 1, ${steps}, ${ANSWERS}`, {
    'web.yaml': `${settings}\n---\n${serverYaml('web', { replicas: 1, container })}`,
  })
  expect(text).toMatch(advice)
  expect(text).not.toContain(absent)
})

const NEXT = WEB.replace('web:1', 'web:2')

test('the files that steps apply get the change too', () => {
  const steps = `steps: [{run: kubectl apply -f next.yaml}, {after: 30s, run: kubectl apply -f web.yaml}]`
  expect(adviceOf(`runs: 1, ${steps}, ${ANSWERS}`, { 'web.yaml': WEB, 'next.yaml': NEXT })).toMatch(
    /Fix: .*preStop.* Do the same in next\.yaml, which a step applies\./,
  )
})

test('a change that a kustomization in a step would undo is only a suggestion', () => {
  const files = { 'web.yaml': WEB, 'next/web.yaml': NEXT, 'next/kustomization.yaml': 'resources: [web.yaml]' }
  expect(adviceOf(`runs: 1, steps: [{run: kubectl apply -k next}], ${ANSWERS}`, files)).toContain(
    `Suggestion (not tried): ${SLEEP}`,
  )
})

test('without trials, the advice is a suggestion', () => {
  const spec = `runs: 1, steps: [{run: ${RESTART}}], ${ANSWERS}`
  expect(adviceOf(spec, { 'web.yaml': WEB }, { skipsFixTrials: true })).toContain(`Suggestion (not tried): ${SLEEP}`)
})

test.each([
  ['removes spec.replicas', (text) => text.replace('  replicas: 4\n', ''), /Suggestion .*edit-last-applied/],
  ['sets too few replicas', (text) => text.replace('replicas: 4', 'replicas: 1'), /Fix: .*leave spec.replicas to its/],
])('the advice for a step that %s of an autoscaled workload', (_title, next, expected) => {
  const hook = 'lifecycle: {preStop: {sleep: {seconds: 5}}}'
  const web = serverYaml('web', { replicas: 4, container: `${PROBE}, ${hook}, ${HALF_A_CORE}` })
  const metric = '{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 70}}}'
  const files = {
    'web.yaml': web + autoscalerYaml(metric).replace('minReplicas: 2', 'minReplicas: 4'),
    'next.yaml': next(web),
  }
  const spec = `runs: 1, images: [{match: acme/web, startup: 30s, onSigterm: drain, request: {cpu: 10ms}}],
    traffic: [{name: users, url: 'http://web/', rate: 100/s, timeout: 2s}], steps: [{after: 1m, run: kubectl apply -f next.yaml}],
    expect: [{always: "errorRate('users', '30s') < 0.01"}]`
  expect(adviceOf(spec, files)).toMatch(expected)
})

test('the policy that admits a denied connection is tried', () => {
  const deny =
    '---\n{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny}, spec: {podSelector: {}}}\n'
  const spec = `runs: 1, duration: 5s, expect: [{always: "reaches('app=api', 'web:80')"}]`
  expect(adviceOf(spec, { 'web.yaml': WEB + serverYaml('api') + deny })).toMatch(
    /Fix: Add NetworkPolicy .*app: api.*`\. With this change/,
  )
})

test.each([
  ['pre-stop-sleep', '--skip-remedy leaves it out'],
  ['budget', `Fix: ${SLEEP}`],
])('the advice with --skip-remedy %s', async (name, expected) => {
  const spec = `{manifests: [web.yaml], runs: 1, steps: [{run: ${RESTART}}], ${ANSWERS}}`
  const files = {
    'web.yaml': WEB,
    'check.yaml': `apiVersion: kubefold/v1\nkind: Check\nmetadata: {name: a}\nspec: ${spec}`,
  }
  const { checks } = await checkFiles(files, 'check.yaml', '--skip-remedy', name)
  const text = findingText(checks[0].findings.find(({ rule }) => rule === 'check-broken'))
  expect(text).toContain(expected)
  expect(text.includes(SLEEP)).toBe(name === 'budget')
})
