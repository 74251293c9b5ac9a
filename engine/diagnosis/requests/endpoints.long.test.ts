import { expect } from 'vitest'
import {
  about,
  deployment,
  NOTHING,
  patching,
  pod,
  request,
  service,
  statefulSet,
  testAnswers,
  webCluster,
} from '../../../tests/diagnosis/answers.ts'
import { script } from '../../../tests/diagnosis/reports.ts'

const API = about('service/api')
const TO_API = request('http://api')
const labelled = (name, labels, container = {}, spec = {}) => pod(name, container, spec, { labels })
const ending = (name, command) => labelled(name, { app: 'api' }, script(command), { restartPolicy: 'Never' })
const ofOrdinal = (name) => service('api', { selector: { app: 'db', 'statefulset.kubernetes.io/pod-name': name } })
const manualSlice = (address) => ({
  apiVersion: 'discovery.k8s.io/v1',
  kind: 'EndpointSlice',
  metadata: { name: 'manual', labels: { 'kubernetes.io/service-name': 'api' } },
  addressType: 'IPv4',
  ports: [{ name: '', port: 80 }],
  endpoints: [{ addresses: [address] }],
})
const WITHOUT_SELECTOR = service('api', { selector: undefined })

testAnswers(webCluster(), [
  ['a Service with a ready Pod is healthy', [], about('service/web'), NOTHING],
  [
    'a misspelt selector is corrected to the label of the Pod',
    [patching('service/web', { selector: { app: 'wbe' } }), 2],
    about('service/web'),
    {
      type: 'service-selector-mismatch',
      wanted: 'app=wbe',
      labels: 'app=web',
      via: ['service-no-endpoints'],
      shows: ['<unset>', 'app=wbe', expect.stringContaining('app=web')],
      edits: ['spec.selector={"app":"web"}'],
    },
  ],
  [
    'an unrelated selector gets the labels of the workload with the name of the Service',
    [service('web-svc', { selector: { tier: 'front' } }), 2],
    about('service/web-svc'),
    {
      type: 'service-selects-nothing',
      otherNamespace: undefined,
      shows: ['<unset>', 'tier=front', 'No resources found'],
      edits: ['spec.selector={"app":"web"}'],
    },
  ],
  [
    'Pods with these labels in another namespace are mentioned',
    [service('api'), pod('api', {}, {}, { namespace: 'shop' }), 5],
    API,
    { type: 'service-selects-nothing', otherNamespace: 'shop', shows: { length: 4 }, edits: [] },
  ],
  [
    'a Pod that is not ready is followed to its cause',
    [service('api'), pod('api', { readinessProbe: { tcpSocket: { port: 81 }, periodSeconds: 1 } }), 40],
    API,
    { type: 'probe-wrong-port', shows: expect.arrayContaining(['ready: false']) },
  ],
  [
    'a Pod that has completed is no endpoint',
    [service('api'), ending('migration', 'true'), 10],
    API,
    { type: 'service-pods-ended', phase: 'Succeeded' },
  ],
  [
    'a Pod that has failed is followed to its cause',
    [service('api'), ending('migration', 'exit 3'), 10],
    API,
    { type: 'container-crashes', via: expect.arrayContaining(['service-pods-ended']) },
  ],
  [
    'a misspelt label of a running Pod matters more than a Pod that has ended',
    [service('api'), ending('migration', 'true'), labelled('server', { app: 'API' }), 10],
    API,
    { type: 'service-selector-mismatch', pod: 'server', shows: { length: 3 } },
  ],
  [
    'so do other labels of a Pod with the name of the Service',
    [service('api'), ending('migration', 'true'), labelled('api', { app: 'backend' }), 10],
    API,
    { type: 'service-selector-mismatch', pod: 'api' },
  ],
  [
    'a Pod whose label only contains the value does not',
    [service('api'), ending('migration', 'true'), labelled('docs', { app: 'api-docs' }), 10],
    API,
    'service-pods-ended',
  ],
  [
    'a workload that is scaled to zero is no fault of its Service',
    [service('api'), deployment('api', {}, {}, { replicas: 0 }), 2],
    API,
    NOTHING,
  ],
  [
    'but it is why a request fails',
    [service('api'), deployment('api', {}, {}, { replicas: 0 }), 2],
    TO_API,
    { type: 'service-backend-scaled-to-zero', at: 'Deployment/api spec.replicas' },
  ],
  [
    'the cluster DNS must not be scaled to zero',
    ['kubectl scale deployment coredns -n kube-system --replicas=0', 10],
    about('service/kube-dns -n kube-system'),
    'service-backend-scaled-to-zero',
  ],
  [
    'a selector may name the first Pod of a StatefulSet that is scaled to zero',
    [statefulSet('db', {}, { replicas: 0 }), ofOrdinal('db-0'), 2],
    TO_API,
    'service-backend-scaled-to-zero',
  ],
  [
    'it may not name a Pod that the StatefulSet does not have',
    [statefulSet('db'), ofOrdinal('db-1'), 10],
    API,
    'service-selector-mismatch',
  ],
  ['a Service without a selector is no fault', [WITHOUT_SELECTOR], API, NOTHING],
  [
    'but a request to it fails without endpoints',
    [WITHOUT_SELECTOR, 2],
    TO_API,
    { type: 'service-without-selector', at: 'Service/api spec.selector' },
  ],
  [
    'a written endpoint that no Pod has is named',
    [WITHOUT_SELECTOR, manualSlice('10.244.1.99'), 2],
    TO_API,
    { type: 'service-endpoint-unused', slice: 'manual', address: '10.244.1.99' },
  ],
  [
    'an ExternalName Service needs no endpoints',
    [service('api', { type: 'ExternalName', externalName: 'example.com' })],
    API,
    NOTHING,
  ],
  [
    'a LoadBalancer without a provider stays pending',
    [patching('service/web', { type: 'LoadBalancer' }), 2],
    about('service/web'),
    { type: 'load-balancer-pending', shows: ['<pending>'] },
  ],
  [
    'with an external IP, kubectl does not show it as pending',
    [patching('service/web', { type: 'LoadBalancer', externalIPs: ['192.0.2.9'] }), 2],
    about('service/web'),
    { type: 'load-balancer-pending', shows: [] },
  ],
  [
    'the pending load balancer of an add-on is reported if it is asked about',
    [patching('service/kube-dns -n kube-system', { type: 'LoadBalancer' }), 2],
    about('service/kube-dns -n kube-system'),
    'load-balancer-pending',
  ],
  [
    'and not in a survey',
    [patching('service/kube-dns -n kube-system', { type: 'LoadBalancer' }), 2],
    () => ({ type: 'cluster' }),
    NOTHING,
  ],
])
