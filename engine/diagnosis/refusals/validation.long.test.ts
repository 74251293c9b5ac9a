import { expect, test } from 'vitest'
import {
  about,
  deployment,
  NOTHING,
  pod,
  referenceIn,
  SLEEPER,
  service,
  statefulSet,
  testAnswers,
  webCluster,
} from '../../../tests/diagnosis/answers.ts'
import { applying } from '../../../tests/diagnosis/commands.ts'
import { manifest } from '../../../tests/diagnosis/reports.ts'
import { changedPodField } from './changed-pod-field.ts'

const refusal = (message, sent) => () => ({ type: 'refusal', message, sent })
const invalid = (errors, kind = 'Pod') => refusal(`The ${kind} "a" is invalid: ${errors}`)
const quota = (hard) => [manifest('v1', 'ResourceQuota', 'team', { spec: { hard } }), 2]
const webhook = (service, failurePolicy = 'Fail') =>
  manifest('admissionregistration.k8s.io/v1', 'ValidatingWebhookConfiguration', 'guard', {
    webhooks: [
      {
        name: 'guard.example.com',
        failurePolicy,
        sideEffects: 'None',
        admissionReviewVersions: ['v1'],
        clientConfig: { service: { namespace: 'default', ...service } },
      },
    ],
  })
const CALL_FAILED = refusal('failed calling webhook "guard.example.com": connection refused')
const API = about('deployment/api')
const rollout = (replicas, pods) => [
  deployment('api', {}, {}, { replicas, strategy: { rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } } }),
  8,
  ...quota({ pods }),
  'kubectl set env deployment/api A=b',
  30,
]

testAnswers(webCluster(), [
  [
    'a required field',
    [],
    invalid('spec.containers: Required value'),
    { type: 'field-required', detail: '', at: 'Pod/a spec.containers' },
  ],
  ['its detail', [], invalid('spec.a: Required value: one of them'), { detail: 'one of them' }],
  [
    'a field that is set only once is immutable',
    [],
    invalid('spec.providerID: Invalid value: null: field cannot be modified once set', 'Node'),
    { type: 'field-immutable', path: 'spec.providerID' },
  ],
  [
    'a name gets a suggestion',
    [],
    invalid('metadata.name: Invalid value: "My_Pod": a lowercase RFC 1123 subdomain'),
    { suggestion: 'my-pod' },
  ],
  [
    'not one that begins with a digit',
    [],
    invalid('metadata.name: Invalid value: "1_a": a DNS-1035 label'),
    { type: 'field-invalid-name', suggestion: undefined },
  ],
  [
    'a list of errors',
    [],
    invalid('[spec.a[0].name: Duplicate value: "a", spec.b: Forbidden: not here]'),
    [
      { type: 'field-duplicate', at: 'Pod/a spec.a[0].name' },
      { detail: 'not here', value: undefined },
    ],
  ],
  [
    'a mount without its volume',
    [],
    invalid('spec.containers[0].volumeMounts[0].name: Not found: "data"'),
    'mount-without-volume',
  ],
  [
    'the mount of an invalid volume is left out',
    [],
    invalid('[spec.volumes[0].a: Required value, spec.containers[0].volumeMounts[0].name: Not found: "data"]'),
    'field-required',
  ],
  [
    'something else that is not found',
    [],
    invalid('spec.a: Not found: "data"'),
    { type: 'field-invalid', value: 'data' },
  ],
  [
    'the value of a Secret is not repeated',
    [],
    invalid('data[a]: Invalid value: "tea": bad', 'Secret'),
    { value: undefined },
  ],
  [
    'a request above its limit',
    [],
    invalid('spec.a: Invalid value: "2": must be less than or equal to cpu limit of 1'),
    { type: 'request-above-limit', limit: '1' },
  ],
  [
    'an invalid Pod of a controller is changed in its template',
    [],
    (it) => ({ ...invalid('spec.a: Required value')(), from: referenceIn(it, 'deployment/web') }),
    { type: 'field-required', at: 'Deployment/web spec.template.spec.a' },
  ],
  [
    'another object that a workload sends is not',
    [],
    (it) => ({ ...invalid('spec.a: Required value', 'Service')(), from: referenceIn(it, 'deployment/web') }),
    { at: 'Service/a spec.a' },
  ],
  [
    'a node port that is taken names its Service',
    [service('first', { type: 'NodePort', ports: [{ port: 80, nodePort: 30555 }] })],
    applying(service('second', { type: 'NodePort', ports: [{ port: 80, nodePort: 30555 }] })),
    { type: 'node-port-in-use', holder: 'default/first', shows: [':30555/'] },
  ],
  [
    'its Service may be gone by now',
    [],
    invalid('spec.ports[0].nodePort: Invalid value: 30555: provided port is already allocated', 'Service'),
    { type: 'node-port-in-use', holder: undefined, shows: [] },
  ],
  [
    'the changed field of a StatefulSet',
    [statefulSet('db')],
    applying(statefulSet('db', {}, { serviceName: 'peers' })),
    { type: 'field-immutable', path: 'spec.serviceName' },
  ],
  [
    'the size of an emptyDir is a quantity too',
    [],
    applying(pod('api', {}, { volumes: [{ name: 'data', emptyDir: { sizeLimit: '1GB' } }] })),
    { path: 'spec.volumes[0].emptyDir.sizeLimit' },
  ],
  ['errors that cannot be read', [], invalid('for some reason'), 'unknown'],
  [
    'a selector without its labels',
    [],
    applying(deployment('api', {}, {}, { selector: { matchLabels: { app: 'other' } } })),
    { selector: 'app=other', labels: 'app=api' },
  ],
  [
    'a changed selector is only immutable',
    [],
    applying(deployment('web', {}, {}, { selector: { matchLabels: { app: 'other' } } })),
    { type: 'field-immutable', shows: ['selector:'] },
  ],
  [
    'the changed field of a Pod',
    [],
    applying(pod('box', { ...SLEEPER, workingDir: '/tmp' }, { nodeName: 'node-2' })),
    { path: 'spec.containers[0].workingDir', shows: [] },
  ],
  [
    'a field that the merge keeps',
    [applying(deployment('api')), 'kubectl set env deployment/api B=c'],
    applying(deployment('api', { env: [{ name: 'B', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } }] })),
    'field-kept-from-live-object',
  ],
  [
    'the malformed quantity',
    [],
    applying(pod('api', { resources: { requests: { cpu: '1', memory: '1GB' } } })),
    { path: 'spec.containers[0].resources.requests.memory', value: '1GB' },
  ],
  ['a kind that is served by now', [], refusal('no matches for kind "Pod" in version "v1"'), NOTHING],
  [
    'a kind in another version',
    [],
    refusal('no matches for kind "Ingress" in version "extensions/v1beta1"'),
    { served: 'networking.k8s.io/v1' },
  ],
  [
    'a custom kind',
    [],
    refusal('no matches for kind "Cache" in version "example.com/v1"'),
    { isCustom: true, shows: ['KIND'] },
  ],
  [
    'an object that has changed',
    [],
    refusal('Operation cannot be fulfilled on pods "box": the object has been modified'),
    { type: 'stale-resource-version', at: 'Pod/box' },
  ],
  [
    'an object that is still terminating',
    ['kubectl delete pod box --wait=false --grace-period=30'],
    refusal('pods "box" already exists'),
    { isTerminating: true },
  ],
  ['an object that is gone by now', [], refusal('pods "gone" already exists'), { isTerminating: false, at: '' }],
  [
    'a Pod whose account was deleted',
    ['kubectl create sa app', pod('api', {}, { serviceAccountName: 'app' }), 'kubectl delete sa app'],
    (it) => ({ type: 'refusal', message: 'Unauthorized', from: referenceIn(it, 'pod/api') }),
    { deletedAccount: 'app' },
  ],
  [
    'a Pod whose account exists',
    [],
    (it) => ({ type: 'refusal', message: 'Unauthorized', from: referenceIn(it, 'pod/box') }),
    { type: 'unauthenticated', deletedAccount: undefined },
  ],
  ['a webhook without its Service', [webhook({ name: 'none' })], CALL_FAILED, 'webhook-service-missing'],
  ['a webhook without its port', [webhook({ name: 'web' })], CALL_FAILED, { type: 'webhook-port-missing', port: 443 }],
  [
    'a webhook with a ready backend',
    [webhook({ name: 'web', port: 80 })],
    CALL_FAILED,
    { type: 'webhook-call-failed', reason: 'connection refused' },
  ],
  [
    'a webhook without Pods',
    [service('billing'), webhook({ name: 'billing', port: 80 }), 2],
    CALL_FAILED,
    {
      type: 'service-selects-nothing',
      via: ['webhook-call-failed', 'webhook-without-backend', 'service-no-endpoints'],
    },
  ],
  ['a webhook whose failure is ignored by now', [webhook({ name: 'none' }, 'Ignore')], CALL_FAILED, NOTHING],
  [
    'a quota that needs requests names the container',
    [...quota({ cpu: '1', 'limits.memory': '1Gi' }), deployment('api'), 5],
    API,
    {
      fields: expect.arrayContaining(['resources.requests.cpu', 'resources.limits.memory']),
      at: 'Deployment/api spec.template.spec.containers[0].resources',
    },
  ],
  [
    'a full quota',
    [...quota({ pods: '2' }), deployment('api'), 5],
    API,
    { type: 'quota-exceeded', isRollout: undefined, edits: [] },
  ],
  [
    'a rollout that fits without its surge',
    rollout(2, '4'),
    API,
    [{ isRollout: true, edits: [expect.stringContaining('"maxSurge":0')] }, 'rollout-needs-spare-room'],
  ],
  [
    'one of a single replica must not stop its Pod',
    rollout(1, '3'),
    API,
    [
      { isRollout: undefined, edits: [] },
      { type: 'rollout-needs-spare-room', edits: [] },
    ],
  ],
  ['one that is above the quota anyway', rollout(2, '3'), API, { type: 'quota-exceeded', isRollout: undefined }],
])

test.each([
  [{ containers: [{ name: 'a', image: 'other', stdin: false, args: null }] }, undefined],
  [{ containers: [{ name: 'a', args: ['x'] }] }, 'spec.containers[0].args'],
  [{ containers: [{ name: 'a', ports: [{ containerPort: 81 }] }] }, 'spec.containers[0].ports[0].containerPort'],
  [{ containers: [{ name: 'b' }] }, 'spec.containers'],
  [{ hostPID: false }, 'spec.hostPID'],
  [{ volumes: [] }, undefined],
])('the Pod spec %j changes %s', (spec, field) => {
  const live = { spec: { hostPID: true, containers: [{ name: 'a', image: 'nginx', ports: [{ containerPort: 80 }] }] } }
  expect(changedPodField({ spec }, live)).toBe(field)
})
