import { expect, test } from 'vitest'
import '../../../../parts/index.ts'
import { imageOf, manifest, readyPodCount, traceOfCheck, workload } from '../../exhaustive-fixtures.ts'
import { independenceOf } from './independence.ts'

const WEB = 'Deployment default/web'
const API = 'Deployment default/api'

/** `web` has further fields of that workload. */
function independenceWith({ spec = {}, web = {}, objects = [] }) {
  const workloads = [...workload('web', { replicas: 1, ...web }), ...workload('api', { replicas: 1 })]
  return independenceOf(traceOfCheck({ duration: '1s', ...spec }, [...workloads, ...objects]))
}

const step = (fields: object) => ({ spec: { steps: [{ after: '0s', ...fields }] } })
const container = (fields: object) => ({ web: { container: fields } })
const variable = (fields: object) => container({ env: [{ name: 'A', ...fields }] })
const TERM = { topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels: { app: 'other' } } }
const budget = (selector: object) =>
  manifest('policy/v1', 'PodDisruptionBudget', 'a', { spec: { maxUnavailable: 1, selector } })

test('workloads are independent in spite of everything that cannot connect them', () => {
  const podAntiAffinity = { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 1, podAffinityTerm: TERM }] }
  const { groupOf, usesNetwork } = independenceWith({
    spec: {
      nodes: [{ count: 1, cpu: 4 }],
      images: [{ match: imageOf('web'), startup: '1s' }],
      steps: [
        { after: '0s', run: 'kubectl label service web a=b\n' },
        { after: '0s', fault: 'DnsOutage', duration: '1s' },
      ],
    },
    web: {
      container: { env: [{ name: 'MODE', value: 'apis' }], resources: { requests: { cpu: '1' } } },
      pod: { volumes: [{ name: 'tmp', emptyDir: {} }], affinity: { podAntiAffinity } },
    },
    objects: [budget({ matchLabels: { app: 'web' } })],
  })
  expect([groupOf(WEB), groupOf(API), usesNetwork]).toEqual([WEB, API, false])
})

test.each([
  ['a command that waits', step({ run: 'kubectl rollout status deployment/web' })],
  ['a wait', step({ wait: 'true' })],
  ['the model of overload', { spec: { overload: { cpuPercent: 99 } } }],
  ['a quota', { objects: [manifest('v1', 'ResourceQuota', 'a', { spec: { hard: { pods: '9' } } })] }],
  ['the name of a Service', variable({ value: 'API:80' })],
  ['a URL', variable({ value: 'https://example.com' })],
  ['a computed variable', variable({ valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } })],
  ['the variables of a ConfigMap', container({ envFrom: [{ configMapRef: { name: 'a', optional: true } }] })],
  ['a mounted ConfigMap', { web: { pod: { volumes: [{ name: 'a', configMap: { name: 'a', optional: true } }] } } }],
  ['an image that needs a Service', { spec: { images: [{ match: imageOf('web'), needs: ['api:80'] }] } }],
])('%s may connect all workloads, also through the network', (_title, fields) => {
  const { groupOf, mayAffect, usesNetwork } = independenceWith(fields)
  expect([groupOf(WEB) === groupOf(API), mayAffect(WEB), usesNetwork]).toEqual([true, true, true])
})

test.each([
  ['an expectation after the last fault', { spec: { expect: [{ always: 'true', after: 'lastFault' }] } }],
  ['a host port', container({ ports: [{ containerPort: 80, hostPort: 80 }] })],
  [
    'a required anti-affinity',
    { web: { pod: { affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [TERM] } } } } },
  ],
  [
    'a node without room for two more Pods',
    { spec: { nodes: [{ count: 1, cpu: 4 }] }, ...container({ resources: { requests: { cpu: '1500m' } } }) },
  ],
  ['a budget for both', { objects: [budget({})] }],
  ['a condition on both', { spec: { expect: [{ always: `${readyPodCount('web')} + ${readyPodCount('api')} > 0` }] } }],
])('%s connects workloads without the network', (_title, fields) => {
  const { groupOf, usesNetwork } = independenceWith(fields)
  expect([groupOf(WEB) === groupOf(API), usesNetwork]).toEqual([true, false])
})

test('an expectation is affected only by the workloads that it reads, and a connection uses the network', () => {
  const trace = traceOfCheck({ expect: [{ always: "answers('web:80')" }] }, [...workload('web'), ...workload('api')])
  const { mayAffect, usesNetwork } = independenceOf(trace)
  const [expectation] = trace.run.check.expect
  expect([mayAffect(WEB, expectation), mayAffect(API, expectation), usesNetwork]).toEqual([true, false, true])
})
