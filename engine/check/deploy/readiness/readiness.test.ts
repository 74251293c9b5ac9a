import { expect, test } from 'vitest'
import { readinessIn } from '../../../diagnosis/readiness/readiness.ts'
import { storeAddressOf } from '../../model/objects/applied-manifest.ts'
import {
  autoscaler,
  barePod,
  core,
  daemonSet,
  deployment,
  endpointSlice,
  ingressTo,
  job,
  manifestOf,
  networkPolicy,
  service,
  statefulSet,
  worldWith,
} from '../fixtures.ts'
import { storedAs } from '../upgrade/prerequisites.ts'
import '../../../parts/index.ts'

function verdictOn(object, status, ...others) {
  const { resource, key } = storeAddressOf(storedAs(worldWith([object]), manifestOf(object)))
  const readiness = readinessIn(worldWith([{ ...object, status }, ...others]), resource, key)
  return readiness.state?.type ?? readiness.status
}
const condition = (type, status, message = undefined) => ({ conditions: [{ type, status, message }] })

test.each([
  ['pod-not-ready', barePod('web'), {}],
  ['ready', barePod('web'), condition('Ready', 'True')],
  ['replicas-not-ready', statefulSet('web'), {}],
  ['ready', statefulSet('web'), { readyReplicas: 1 }],
  ['daemon-pods-not-ready', daemonSet('web'), { desiredNumberScheduled: 1 }],
  ['ready', daemonSet('web'), {}],
  ['unjudged', deployment('web', { paused: true }), {}],
  ['replicas-not-available', deployment('web'), { availableReplicas: 1 }],
  ['unjudged', job('web', { suspend: true }), {}],
  ['job-incomplete', job('web'), {}],
  ['ready', service('web', { type: 'ExternalName' }), {}],
  ['ready', service('web', { selector: undefined }), {}],
  ['unjudged', ingressTo('web', { number: 80 }), {}],
  ['ready', ingressTo('web', { number: 80 }), { loadBalancer: { ingress: [{}] } }],
  ['unjudged', networkPolicy('deny', 'Ingress'), {}],
  ['ready', core('Node', 'a'), condition('Ready', 'True')],
  ['failing-condition', core('Node', 'a'), condition('Ready', 'False', 'no network')],
  ['no-node-status', core('Node', 'a'), {}],
  ['autoscaler-not-reconciled', autoscaler('web'), {}],
  ['failing-condition', autoscaler('web'), condition('AbleToScale', 'False')],
  ['no-utilization', autoscaler('web'), condition('AbleToScale', 'True')],
])('the spec and status of an object give the verdict %s (%#)', (verdict, object, status) => {
  expect(verdictOn(object, status)).toBe(verdict)
})

test.each([
  ['ready', [endpointSlice('web', [{}])]],
  ['no-pod-selected', [barePod('db')]],
  ['selected-pods-not-ready', [barePod('web'), endpointSlice('web', [{ conditions: { ready: false } }])]],
])('the Pods and endpoints of a Service give the verdict %s', (verdict, others) => {
  expect(verdictOn(service('web'), {}, ...others)).toBe(verdict)
})

const METRICS_API = {
  apiVersion: 'apiregistration.k8s.io/v1',
  kind: 'APIService',
  metadata: { name: 'v1beta1.metrics.k8s.io' },
  spec: {},
}
const cpu = (target) => ({ resource: { name: 'cpu', target } })

test.each([
  [cpu({ averageUtilization: 50 }), 'True', [], 'no-utilization'],
  [cpu({ averageValue: '1' }), undefined, [], 'ready'],
  [cpu({ averageValue: '1' }), 'False', [], 'unjudged'],
  [cpu({ averageValue: '1' }), 'False', [METRICS_API], 'ready'],
  [{ external: {} }, undefined, [METRICS_API], 'unjudged'],
])('an autoscaler on %j with ScalingActive %s', (metric, status, others, verdict) => {
  const conditions = [
    { type: 'AbleToScale', status: 'True' },
    { type: 'ScalingActive', status },
  ]
  expect(
    verdictOn(autoscaler('web', { metrics: [metric] }), { conditions }, deployment('web'), barePod('web'), ...others),
  ).toBe(verdict)
})

test('an agent enforces NetworkPolicies', () => {
  expect(verdictOn(networkPolicy('deny', 'Ingress'), {}, daemonSet('kube-network-policies.kube-system'))).toBe('ready')
})

test('a deleted object is stuck', () => {
  const readiness = readinessIn(worldWith([]), 'pods', 'default/web')
  expect(readiness.state).toEqual({ type: 'deleted' })
  expect(readiness.explain().isStuck).toBe(true)
})
