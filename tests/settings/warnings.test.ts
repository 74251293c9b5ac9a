/** Where settings that are not modelled are reported, and where they are not. */
import { expect, test } from 'vitest'
import { answerHttp } from '../../engine/cluster/api-endpoint.ts'
import { cluster } from '../../engine/index.ts'
import { checkDocuments } from '../helpers/check-fixtures.ts'
import { pod } from './warned-fields.ts'

const started = cluster()

const apply = (object: object, flags = ''): string => `echo '${JSON.stringify(object)}' | kubectl apply ${flags} -f -`

const named = (apiVersion: string, kind: string, rest: object): object => ({
  apiVersion,
  kind,
  metadata: { name: 'a' },
  ...rest,
})

const PROPAGATED = pod({}, { volumeMounts: [{ name: 'v', mountPath: '/v', mountPropagation: 'HostToContainer' }] })

const template = { metadata: { labels: { app: 'a' } }, spec: (PROPAGATED as { spec: object }).spec }

const DEPLOYMENT = named('apps/v1', 'Deployment', { spec: { selector: { matchLabels: { app: 'a' } }, template } })

const job = { spec: { template: { spec: { ...template.spec, restartPolicy: 'Never' } } } }

test.each([
  ['spec.template.spec.containers[0].volumeMounts[0].mountPropagation', apply(DEPLOYMENT)],
  [
    'spec.jobTemplate.spec.template.spec.containers[0].volumeMounts[0].mountPropagation',
    apply(named('batch/v1', 'CronJob', { spec: { schedule: '@daily', jobTemplate: job } })),
  ],
  [
    'metadata.annotations[kubernetes.io/egress-bandwidth]',
    'kubectl run a --image=nginx --annotations=kubernetes.io/egress-bandwidth=1M',
  ],
  [
    'metadata.annotations[service.beta.kubernetes.io/aws-load-balancer-type]',
    'kubectl annotate service kubernetes service.beta.kubernetes.io/aws-load-balancer-type=nlb',
  ],
  [
    'metadata.labels[pod-security.kubernetes.io/audit]',
    'kubectl label namespace default pod-security.kubernetes.io/audit=baseline',
  ],
  [
    'spec.hard[gpu.deviceclass.resource.k8s.io/devices]',
    'kubectl create quota a --hard=gpu.deviceclass.resource.k8s.io/devices=1',
  ],
  [
    'spec.validationActions[1]',
    apply(
      named('admissionregistration.k8s.io/v1', 'ValidatingAdmissionPolicyBinding', {
        spec: { policyName: 'p', validationActions: ['Deny', 'Audit'] },
      }),
    ),
  ],
  [
    'spec',
    apply(
      named('flowcontrol.apiserver.k8s.io/v1', 'FlowSchema', {
        spec: { priorityLevelConfiguration: { name: 'catch-all' } },
      }),
    ),
  ],
  ['spec.podInfoOnMount', apply(named('storage.k8s.io/v1', 'CSIDriver', { spec: { podInfoOnMount: true } }))],
])('kubectl warns about %s', (path, line) => {
  const { err, code } = started.fork().run(line)
  expect(err.match(/(?<=^Warning: kubefold does not model )\S+(?=: )/gm)).toEqual([path])
  expect(code).toBe(0)
})

test('the warning is not an error, and is not repeated by an unrelated change', () => {
  const it = started.fork()
  expect(it.run(apply(DEPLOYMENT, '--warnings-as-errors')).code).toBe(0)
  expect(it.run('kubectl label deployment a tier=web; kubectl set image deployment/a main=nginx:1.27').err).toBe('')
})

test('kubectl on a node warns too', () => {
  const it = cluster({ nodes: 1, controlPlanes: 1 })
  const create = 'kubectl --kubeconfig /etc/kubernetes/admin.conf create -f -'
  const { out, err } = it.run(`echo '${JSON.stringify(PROPAGATED)}' | ssh control-plane ${create}`)
  expect(out + err).toContain('Warning: kubefold does not model spec.containers[0].volumeMounts[0].mountPropagation')
})

test('a Pod gets an Event', () => {
  const it = started.fork()
  it.run(apply(DEPLOYMENT))
  it.settle()
  expect(it.run('kubectl describe pods').out).toMatch(
    /NotModelled .* spec.containers\{main\}.volumeMounts\[0\].mountPropagation/,
  )
})

test('the API server sends no warning', () => {
  const headers = { 'content-type': 'application/json' }
  const request = { method: 'POST', path: '/api/v1/namespaces/default/pods', headers, body: JSON.stringify(PROPAGATED) }
  const user = { name: 'admin', groups: ['system:masters'] }
  const [, response] = answerHttp(started.world(), { type: 'http/arrived', request, user })
  expect([response.code, response.headers.Warning]).toEqual([201, undefined])
})

test('the checker lists an assumption', () => {
  expect(checkDocuments([JSON.stringify(DEPLOYMENT)]).assumptions).toEqual([
    expect.objectContaining({
      subject: 'Deployment default/a',
      message: 'kubefold does not model volumeMounts.mountPropagation: it has no effect.',
    }),
  ])
})
