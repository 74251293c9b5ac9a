import { expect, test } from 'vitest'
import '../../../../parts/index.ts'
import { alwaysYaml, runTrafficCheck, serverYaml } from '../../traffic/fixtures.ts'

function verdictText(fields, manifests) {
  const { expectations, text } = runTrafficCheck(fields, manifests)
  return expectations.map(({ verdict, reason = '' }) => `${verdict} ${reason}`.trim())[0] ?? text
}

const term = (app) => `{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: ${app}}}}`
const required = (type, app) => `affinity: {${type}: {requiredDuringSchedulingIgnoredDuringExecution: [${term(app)}]}}`
const PREFERRED = `affinity: {podAntiAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, podAffinityTerm: ${term('web')}}]}}`
const APART = "pods.labelled('app=web').map(p, p.spec.nodeName).distinct().size() >= 2"
const WITH_CACHE =
  "pods.labelled('app=web').all(p, pods.labelled('app=cache').exists(c, c.spec.nodeName == p.spec.nodeName))"

test.each([
  [APART, '', /^undecided.*web got suitable nodes only by chance/],
  [APART, required('podAntiAffinity', 'wbe'), /^undecided/],
  [APART, required('podAntiAffinity', 'web'), /^held$/],
  [APART.replace('pods', 'runningPods()'), '', /^undecided/],
  ["!pods.exists(p, p.metadata.name.startsWith('api') && true)", '', /^held but.*was never "api"/],
  [APART, PREFERRED, /^held but.*only by a preference/],
  [WITH_CACHE, '', /^undecided/],
  [WITH_CACHE, required('podAffinity', 'cache'), /^held$/],
  ["pods.labelled('app=web').all(p, p.spec.nodeName == 'node-2')", 'nodeName: node-2', /^held$/],
  ['pods.all(p, has(p.spec.nodeName))', '', /^held$/],
])('always %s with {%s} is %s', (condition, pod, verdict) => {
  expect(
    verdictText({ expect: alwaysYaml(condition) }, serverYaml('cache', { replicas: 3 }) + serverYaml('web', { pod })),
  ).toMatch(verdict)
})

const SURVIVES = 'always: runningPods().size() >= 1'

test.each([
  ['forEach: node', SURVIVES, '', /^undecided.*spread over nodes only by chance/],
  ['forEach: node', `when: "!answers('web:80')", then: "answers('web:80')", within: 70s`, '', /^undecided/],
  ['forEach: node', SURVIVES, required('podAntiAffinity', 'web'), /^held$/],
  ['forEach: node', 'always: runningPods().size() <= 2', '', /^held$/],
  ['target: app=web', SURVIVES, '', /^held but.*only by chance/],
])('after a crash with {%s}, {%s} with {%s} is %s', (target, expectation, pod, verdict) => {
  const fields = { steps: `[{fault: NodeCrash, duration: 90s, ${target}}]`, expect: `[{${expectation}}]` }
  expect(verdictText(fields, serverYaml('web', { pod }))).toMatch(verdict)
})

const ANSWERS = `"answers('web:80')"`

test.each([
  ['kubectl set image deploy/web main=ngnix', `always: ${ANSWERS}`, /^held but Deployment web still had its old Pods/],
  ['kubectl set image deploy/web main=acme/web:2', 'eventually: ready, after: change', /^held$/],
  ['kubectl get nodes', `eventually: "${APART}"`, /^undecided/],
  ['kubectl drain node-1 --ignore-daemonsets', `eventually: "${APART}"`, /^undecided/],
  ['kubectl create configmap a', `eventually: ${ANSWERS}, after: change`, /^held but it was also true before/],
  ['kubectl delete deploy/web', 'eventually: ready, after: deployed', /^held but it was false again/],
  ['kubectl create deploy canary --image=ngnix', 'eventually: ready', /^held but Deployment canary was not ready/],
  [
    'kubectl drain node-1 --ignore-daemonsets; kubectl uncordon node-1',
    `eventually: "pods.all(p, p.spec.nodeName != 'node-1')"`,
    /^held$/,
  ],
])('after %j, {%s} is %s', (run, expectation, verdict) => {
  expect(verdictText({ steps: JSON.stringify([{ name: 'change', run }]), expect: `[{${expectation}}]` })).toMatch(
    verdict,
  )
})
