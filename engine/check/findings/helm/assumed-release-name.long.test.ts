import { argoApplication, argoCd, chart, testRule, withFlags } from '../../../../tests/helpers/rule-cases.ts'

const OWN = '{{ .Release.Name }}'
const FIXED = '{{ .Chart.Name }}'
const object = (type, rest = '', name = OWN) => {
  const [apiVersion, kind] = type.split(' ')
  return `---\napiVersion: ${apiVersion}\nkind: ${kind}\nmetadata:\n  name: ${name}\n${rest}\n`
}
const workload = ({ kind = 'Deployment', spec = '', pod = '', container = '', name = OWN, selector = name } = {}) =>
  object(
    `apps/v1 ${kind}`,
    `spec:
  ${spec}
  selector: {matchLabels: {app: "${selector}"}}
  template:
    metadata: {labels: {app: "${name}"}}
    spec:
      ${pod}
      containers:
      - name: main
        image: example.com/main:1
        ${container}`,
    name,
  )
const service = (selector = OWN, name = OWN) =>
  object('v1 Service', `spec:\n  selector: {app: "${selector}"}\n  ports: [{port: 80}]`, name)
const autoscaler = (target) =>
  object(
    'autoscaling/v2 HorizontalPodAutoscaler',
    `spec:\n  maxReplicas: 2\n  scaleTargetRef:\n    apiVersion: apps/v1\n    kind: Deployment\n    name: ${target}`,
  )
const calling = (host) => workload({ container: `env:\n        - name: API_URL\n          value: http://${host}:80` })
const BROKEN = chart(workload() + autoscaler(FIXED))
const reported = (word) => `warning breaks-in-other-release at ${word}`

testRule('assumed-release-name', [
  ['the target of an autoscaler', BROKEN, reported('name')],
  [
    'the same beside a workload without a selector or a container',
    chart(workload() + autoscaler(FIXED) + object('apps/v1 DaemonSet', 'spec: {selector: null}')),
    reported('name'),
    'also invalid-manifest',
    'also invalid-manifest',
  ],
  [
    'the backend of an Ingress',
    chart(
      workload() +
        service() +
        object(
          'networking.k8s.io/v1 Ingress',
          'spec:\n  defaultBackend:\n    service:\n      port: {number: 80}\n      name: web',
        ),
    ),
    reported('name'),
  ],
  [
    'a ServiceAccount, and a Secret',
    chart(
      workload({ pod: `serviceAccountName: ${FIXED}`, container: 'envFrom: [{secretRef: {name: web}}]' }) +
        object('v1 ServiceAccount') +
        object('v1 Secret'),
    ),
    reported('serviceAccountName'),
  ],
  [
    'a fixed name with a reference that follows the release',
    chart(workload({ pod: `serviceAccountName: ${OWN}` }) + object('v1 ServiceAccount', '', FIXED)),
    reported('serviceAccountName'),
  ],
  [
    'the Role of a binding',
    chart(
      object('rbac.authorization.k8s.io/v1 Role') +
        object('rbac.authorization.k8s.io/v1 RoleBinding', 'roleRef:\n  kind: Role\n  name: web'),
    ),
    reported('name'),
  ],
  [
    'serviceName',
    chart(workload({ kind: 'StatefulSet', spec: 'serviceName: web' }) + service()),
    reported('serviceName'),
  ],
  ['the selector of a Service', chart(workload() + service(FIXED)), reported('selector')],
  ['the selector of a Deployment', chart(workload({ selector: FIXED })), reported('selector')],
  ['a host in a variable', chart(calling('web') + service()), reported('value')],
  [
    'a host in the defaults',
    chart(calling('{{ .Values.apiHost }}') + service(), 'apiHost: web'),
    `unconfirmed ${reported('value')}`,
  ],
  [
    'a host that the user gives',
    withFlags(chart(calling('{{ .Values.apiHost }}') + service()), '--set', 'apiHost=web'),
  ],
  ['a release that the user names', withFlags(BROKEN, '--release', 'web')],
  ['a release of Argo CD', argoCd(BROKEN.files, argoApplication('web'))],
  ['names that all follow the release', chart(calling(OWN) + service() + autoscaler(OWN))],
  ['names that are all fixed', chart(workload({ name: 'web' }) + service('web', 'web') + autoscaler('web'))],
  ['a target that no release has', chart(workload({ container: 'envFrom: [{secretRef: {name: external}}]' }))],
])
