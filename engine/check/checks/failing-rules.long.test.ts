import { expect, test } from 'vitest'
import '../../parts/index.ts'
import { readManifests } from '../load/files/read-manifests.ts'
import { memoryFiles } from '../model/files/file-tree.ts'
import { findingText } from '../model/findings/finding.ts'
import { CHART, checkYaml } from './fixtures.ts'
import { inputSource } from './inputs/input-source.ts'
import { inputsFor } from './inputs/inputs.ts'
import { runCheck } from './run-check.ts'
import { serverYaml } from './traffic/fixtures.ts'

const job = (container = 'image: acme/migrate:1', hook = '', restartPolicy = 'Never') => `---
apiVersion: batch/v1
kind: Job
metadata: {name: migrate, annotations: {${hook && `helm.sh/hook: '${hook}'`}}}
spec: {backoffLimit: 1, template: {spec: {restartPolicy: ${restartPolicy}, containers: [{name: migrate, ${container}}]}}}
`
const WEB = serverYaml('web', { replicas: 1 })
const waitingWeb = (command: string) => `${serverYaml('web', {
  replicas: 1,
  pod: `initContainers: [{name: wait, image: 'bitnami/kubectl:1.33', command: [sh, -c, '${command}']}]`,
})}---
{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: view}, subjects: [{kind: ServiceAccount, name: default}],
 roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}}
`
const WAIT = 'kubectl wait --for=condition=complete job/migrate --timeout=3s'
const NEVER_READY = `expect: [{never: "pods.labelled('app=web').ready().size() > 0"}]`

function checkChart(templates: string, spec: string, match = 'acme/migrate') {
  const text = checkYaml(
    `manifests: [{chart: chart, release: shop}], images: [{match: '${match}', exitCode: 3}], ${spec}`,
  )
  const documents = readManifests(text, 'check.yaml').manifests
  const source = inputSource(memoryFiles({ ...CHART, 'chart/templates/all.yaml': templates }), documents[0]!, documents)
  const result = runCheck({
    manifest: documents[0]!,
    inputsOf: (check) => inputsFor(check, source),
    seed: 1,
    isVerdictsOnly: true,
  })
  return { verdict: result.expectations[0]?.verdict, text: result.findings.map(findingText).join('\n') }
}

test.each([
  ['waits for the Job', job() + waitingWeb(WAIT), 'held'],
  ['stops waiting after a while', job() + waitingWeb(`${WAIT} || true`), 'broken'],
  ['does not wait', job() + WEB, 'broken'],
  ['could not start anyway', job() + waitingWeb('exit 1'), 'undecided'],
  ['follows a pre-install hook', job(undefined, 'pre-install', 'OnFailure') + WEB, 'held'],
  ['precedes a post-install hook', job(undefined, 'post-install') + WEB, 'broken'],
  ['has other labels', job(undefined, 'pre-install') + serverYaml('wbe'), 'not reached'],
])('if the migration fails, and web %s', (_, templates, expected) => {
  const { verdict, text } = checkChart(templates, NEVER_READY)
  expect(verdict, text).toBe(expected)
})

test.each([
  ['busybox', 'image: busybox, command: [echo, done]'],
  ['busybox', "image: busybox, command: [sh, -c, 'exit 1']"],
  ['acme/web', 'image: acme/web:1'],
])('a rule for %s fails {%s}, and no server', (match, container) => {
  const exited = '{kind: Pod, status: {containerStatuses: [{name: migrate, state: {terminated: {exitCode: 3}}}]}}'
  const spec = `expect: [{always: ${exited}}, {always: "answers('web:80')"}]`
  expect(checkChart(job(container) + WEB, spec, match)).toEqual({ verdict: 'held', text: '' })
})

test.each([
  ['pre-upgrade', 'acme/migrate', 'held'],
  ['post-upgrade', 'acme/migrate', 'broken'],
  ['pre-upgrade', 'acme/web', 'undecided'],
])('the old version stays after a %s hook, with a rule for %s: %s', (hook, match, expected) => {
  const tag = match === 'acme/web' ? 1 : 2
  const web = serverYaml('web', { replicas: 1, image: 'acme/web:{{ .Values.tag | default 1 }}' })
  const spec = `steps: [{run: helm upgrade shop ./chart --set tag=${tag}, mayFail: true}], expect: [{always: "replicasets.size() == 1"}]`
  const { verdict, text } = checkChart(job(undefined, hook) + web, spec, match)
  expect(verdict, text).toBe(expected)
  expect(text.includes('no container failed')).toBe(expected === 'undecided')
})

test('an expectation on the installation sees the one that fails', () => {
  const spec = 'expect: [{never: {kind: Job, status: {succeeded: 1}}, after: installStart}]'
  expect(checkChart(job() + WEB, spec)).toEqual({ verdict: 'held', text: '' })
})

test.each([
  "never: 'deployments.exists(d, ready(d))'",
  "forEach: deployments, never: 'ready(object)'",
  `never: "answers('web:80')"`,
  'never: {kind: Deployment, metadata: {name: web}}',
])('%s holds for the objects that a failed hook withholds', (expectation) => {
  expect(checkChart(job(undefined, 'pre-install') + WEB, `expect: [{${expectation}}]`)).toEqual({
    verdict: 'held',
    text: '',
  })
})
