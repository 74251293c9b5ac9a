import { expect, test } from 'vitest'
import '../../../../parts/index.ts'
import { alwaysYaml, autoscalerYaml, runTrafficCheck, serverYaml } from '../../traffic/fixtures.ts'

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
  ["!pods.exists(p, p.metadata.name.startsWith('wbe'))", '', /^held but.*was never "wbe"/],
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
  [
    'forEach: node',
    `when: "!answers('web:80')", then: "answers('web:80')", within: 70s`,
    '',
    /^undecided.*only by chance/,
  ],
  ['forEach: node', SURVIVES, required('podAntiAffinity', 'web'), /^held$/],
  ['forEach: node', 'always: runningPods().size() <= 2', '', /^held$/],
  ['target: app=web', SURVIVES, '', /^undecided.*only by chance/],
  ['target: app=web', SURVIVES, PREFERRED, /^held but.*only by a preference/],
  ['target: node-1', 'eventually: ready', '', /^held$/],
  ['target: node-1', `stable: "answers('web:80')", after: deployed, within: 1s, for: 5s`, '', /^held$/],
])('after a crash with {%s}, {%s} with {%s} is %s', (target, expectation, pod, verdict) => {
  const fields = { steps: `[{fault: NodeCrash, duration: 90s, ${target}}]`, expect: `[{${expectation}}]` }
  expect(verdictText(fields, serverYaml('web', { pod }))).toMatch(verdict)
})

test('a volume that was provisioned on the node of its Pod does not make that placement required', () => {
  const claims = '[{metadata: {name: d}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]'
  const manifests = serverYaml('web')
    .replace('Deployment', 'StatefulSet')
    .replace('replicas: 2', `replicas: 2\n  volumeClaimTemplates: ${claims}`)
  expect(verdictText({ addOns: '[local-path-storage]', expect: alwaysYaml(APART) }, manifests)).toMatch(
    /^undecided.*by chance/,
  )
})

const ANSWERS = `"answers('web:80')"`

test.each([
  ['kubectl set image deploy/web main=ngnix', `always: ${ANSWERS}`, /^held but Deployment web still had its old Pods/],
  ['kubectl set image deploy/web main=acme/web:2', 'eventually: ready, after: change', /^held$/],
  ['kubectl create configmap a', 'eventually: rolledOut()', /^not reached.*no Pod was replaced/],
  [
    'kubectl create quota a --hard=pods=0; kubectl delete pods --all',
    'eventually: "pods.all(p, ready(p))"',
    /^not reached Deployment web had no Pods/,
  ],
  [
    'kubectl create job a --image=acme/a:1',
    'eventually: {kind: Job, status: {succeeded: 1}}',
    /^held but the programs of acme.a:1/,
  ],
  ['kubectl create job a --image=busybox -- true', 'eventually: {kind: Job, status: {succeeded: 1}}', /^held$/],
  [
    'kubectl drain node-1 --ignore-daemonsets',
    `when: "nodes.exists(n, has(n.spec.unschedulable))", then: "pods.all(p, p.spec.?nodeName.orValue('') != 'node-1')"`,
    /^held/,
  ],
  ['kubectl rollout restart deploy/web', `when: "!rolledOut()", then: "rolledOut() && ${APART}"`, /^undecided/],
  ['kubectl cordon node-3; kubectl set image deploy/web main=acme/web:2', `eventually: "${APART}"`, /^undecided/],
  ['kubectl create deploy api --image=nginx', 'eventually: rolledOut()', /^held$/],
  [
    'kubectl patch svc web -p "spec: {type: NodePort}"',
    `always: "services.all(s, s.metadata.name != 'web' || s.spec.type == 'NodePort')", after: change`,
    /^held$/,
  ],
  ['kubectl create quota a --hard=pods=0; kubectl delete pods --all', 'eventually: "!ready"', /^held$/],
  ['kubectl get nodes', `eventually: "${APART}"`, /^undecided/],
  ['kubectl drain node-1 --ignore-daemonsets', `eventually: "${APART}"`, /^undecided/],
  ['kubectl create configmap a', `eventually: ${ANSWERS}, after: change`, /^not reached/],
  [
    'kubectl create service clusterip a --tcp=80',
    `eventually: ${ANSWERS}, after: change`,
    /^held but it was also true before/,
  ],
  ['kubectl delete deploy/web', 'eventually: ready, after: deployed', /^held but it was false again/],
  ['kubectl create deploy canary --image=ngnix', 'eventually: ready', /^not reached Deployment canary was not ready/],
  ['kubectl create deploy canary --image=ngnix', 'always: ready', /^held but Deployment canary was not ready/],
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

const web = (options) => serverYaml('web', options)
const withInit = (privileged) =>
  web({ pod: `initContainers: [{name: init, image: 'acme/init:1', securityContext: {privileged: ${privileged}}}]` })
const runningAs = (ofPod, ofContainer) =>
  web({ pod: `securityContext: {${ofPod}}`, container: `securityContext: {${ofContainer}}` })
const cronJob = (image) => `${web()}---
{apiVersion: batch/v1, kind: CronJob, metadata: {name: report}, spec: {schedule: '@daily', suspend: true,
 jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: '${image}'}]}}}}}}
`
const autoscaled = (min) =>
  web() +
  autoscalerYaml('{type: Resource, resource: {name: cpu, target: {type: AverageValue, averageValue: 1}}}').replace(
    'minReplicas: 2',
    `minReplicas: ${min}`,
  )
const database = (volume, directory = '/data') => `${web({
  replicas: 1,
  image: 'postgres:17',
  port: 5432,
  container: `env: [{name: POSTGRES_HOST_AUTH_METHOD, value: trust}, {name: PGDATA, value: ${directory}/db}], volumeMounts: [{name: d, mountPath: /data}]`,
  pod: `volumes: [{name: d, ${volume}}]`,
})}---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: d}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
`
const CLAIM = 'persistentVolumeClaim: {claimName: d}'
const runningWith = (account) => `${web({ pod: `serviceAccountName: ${account}` })}---
{apiVersion: v1, kind: ServiceAccount, metadata: {name: web}}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: edit},
 subjects: [{kind: ServiceAccount, name: default, namespace: default}], roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}}
`
const admitting = (peers) => `${web()}---
{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: a}, spec: {podSelector: {}, ingress: [${peers}]}}`
const eachContainer = (rule) => `pods.all(p, p.spec.containers.all(c, ${rule}))`

test.each([
  [
    eachContainer('!c.?securityContext.?privileged.orValue(false)'),
    'the init containers of Pod web-',
    withInit(true),
    withInit(false),
  ],
  [eachContainer("!c.image.endsWith(':latest')"), 'it has no tag', web({ image: 'acme/web' }), web()],
  [
    'pods.all(p, p.spec.securityContext.runAsUser > 0)',
    'overrides',
    runningAs('runAsUser: 1', 'runAsUser: 0'),
    runningAs('runAsUser: 1', 'runAsUser: 2'),
  ],
  [
    eachContainer('c.securityContext.?runAsUser.orValue(1) > 0'),
    'inherit',
    runningAs('runAsUser: 0', ''),
    runningAs('runAsUser: 0', 'runAsUser: 2'),
  ],
  [
    "services.all(s, s.spec.type != 'LoadBalancer')",
    'exposed in another way',
    web().replace('spec: {selector', 'spec: {type: NodePort, selector'),
    web(),
  ],
  [
    "deployments.all(d, d.spec.template.spec.containers.all(c, c.image.startsWith('acme/')))",
    'CronJob report, which',
    cronJob('other/a:1'),
    cronJob('acme/a:1'),
  ],
  [
    "clients('app=web').atMost([])",
    'IPv6',
    admitting("{from: [{ipBlock: {cidr: '::/0'}}]}"),
    admitting('').replace('ingress: []', "egress: [{to: [{ipBlock: {cidr: '::/0'}}]}]"),
  ],
  ["!lostData('deploy/web', 'main', '/data')", 'an emptyDir', database('emptyDir: {}'), database(CLAIM)],
  ["!lostData('deploy/web', 'main', '/data')", 'in /tmp/db', database(CLAIM, '/tmp'), database(CLAIM)],
  ["!can('serviceaccount:default/web', 'get', 'secrets')", 'no Pod uses', runningWith('default'), runningWith('web')],
])('always %s has the remark %j only if that gap is open', (condition, words, open, closed) => {
  const fields = { expect: alwaysYaml(condition) }
  expect(verdictText(fields, open)).toMatch(/^held but/)
  expect(verdictText(fields, open)).toContain(words)
  expect(verdictText(fields, closed)).toBe('held')
})

test.each([
  [
    eachContainer("c.image.startsWith('acme/')"),
    'a future Pod of CronJob report',
    cronJob('other/a:1'),
    cronJob('acme/a:1'),
  ],
  ['deployments.all(d, d.spec.replicas >= 2)', 'an autoscaler', autoscaled(1), autoscaled(2)],
])('always %s is undecided if it would be false for %s, which no run included', (condition, words, open, closed) => {
  const fields = { expect: alwaysYaml(condition) }
  expect(verdictText(fields, open)).toMatch(
    new RegExp(`^undecided.*would be false for .*${words}.*, which no run included`),
  )
  expect(verdictText(fields, closed)).toBe('held')
})

test.each([
  ['CREATE', /ignores updates/],
  ['CREATE, UPDATE', /^held$/],
])('a refusal by a policy for %s is %s', (operations, verdict) => {
  const policy = `---
{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicy, metadata: {name: a}, spec: {validations: [{expression: 'false'}],
 matchConstraints: {resourceRules: [{apiGroups: [''], apiVersions: [v1], operations: [${operations}], resources: [secrets]}]}}}
---
{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicyBinding, metadata: {name: a}, spec: {policyName: a, validationActions: [Deny]}}`
  expect(verdictText({ steps: '[{run: kubectl create secret generic a, refused: denied}]' }, policy)).toMatch(verdict)
})

test('a last wait says that a partition has kept old Pods', () => {
  const stateful = web()
    .replace('Deployment', 'StatefulSet')
    .replace('replicas: 2', 'replicas: 2\n  updateStrategy: {rollingUpdate: {partition: 1}}')
  expect(verdictText({ steps: '[{run: kubectl rollout restart sts/web}, {wait: rolledOut()}]' }, stateful)).toMatch(
    /^held but.*old Pods/,
  )
})

test.each([
  ['kubectl delete pods --all', /^undecided.*only thanks to terminating Pods/],
  ['kubectl rollout restart deploy/web', /^held$/],
])('with a preStop hook and %j, two ready Pods are %s', (run, verdict) => {
  const byCondition = "filter(p, p.status.?conditions.orValue([]).exists(c, c.type == 'Ready' && c.status == 'True'))"
  for (const ready of ['ready()', byCondition]) {
    const fields = { steps: JSON.stringify([{ run }]), expect: alwaysYaml(`pods.${ready}.size() >= 2`) }
    expect(verdictText(fields, web({ container: 'lifecycle: {preStop: {sleep: {seconds: 15}}}' }))).toMatch(verdict)
  }
})

test.each([
  ['mountPath: /data, subPath: v2', 'broken'],
  ['mountPath: /data, subPathExpr: v2', 'broken'],
  ['mountPath: /data}, {name: d, mountPath: /data/db, subPath: v2', 'broken'],
  ['mountPath: /data/db', 'broken'],
  ['mountPath: /data/db, subPath: db', 'held'],
  [
    'mountPath: /other',
    'held but the directory is on no volume, so a restart of its container would lose it, and no run had one',
  ],
])('a release that mounts its data with {%s} is %s', (field, verdict) => {
  const main = `{name: main, image: acme/web, volumeMounts: [{name: d, ${field}}]}`
  const backup = '{name: backup, image: acme/backup, volumeMounts: [{name: d, mountPath: /data}]}'
  const run = `kubectl patch deploy web --type=merge -p 'spec: {template: {spec: {containers: [${main}, ${backup}]}}}'`
  const fields = {
    addOns: '[local-path-storage]',
    steps: JSON.stringify([{ run }]),
    expect: alwaysYaml("!lostData('deploy/web', 'main', '/data/db')"),
  }
  expect(verdictText(fields, database(CLAIM))).toBe(verdict)
})

test.each(['httpGet: {port: 8080}', 'exec: {command: [/health]}'])('the stand-in of a Job passes {%s}', (probe) => {
  const fields = {
    images: '[{match: acme/a, startup: 90s}]',
    steps: '[{run: kubectl create job a --from=cronjob/report}]',
    expect: '[{eventually: {kind: Job, status: {succeeded: 1}}}]',
  }
  expect(verdictText(fields, cronJob('acme/a:1').replace("'acme/a:1'", `$&, livenessProbe: {${probe}}`))).toBe('held')
})

test('generated objects say that they do not try a subresource', () => {
  const fields = {
    expect: '[{generate: Deployment, namespace: default, where: object.spec.replicas > 10, admitted: true}]',
  }
  expect(verdictText(fields)).toContain('not covered: the subresource scale')
})

test('terminating Pods count if they are the last ones, and the Check tests that they answer', () => {
  const fields = {
    steps: '[{run: kubectl delete pods --all}]',
    expect: alwaysYaml('pods.ready().size() >= 1', "answers('web:80')"),
  }
  expect(verdictText(fields, web({ container: 'lifecycle: {preStop: {sleep: {seconds: 15}}}' }))).toBe('held')
})
