import { expect, test } from 'vitest'
import '../../../../parts/index.ts'
import { object, readyStatus } from '../../fixtures.ts'
import { changeOf } from './changes.ts'

const READY = { status: readyStatus('True') }
const UNREADY = { status: readyStatus('False') }
const condition = (type: string, status: string, message?: string) => ({
  status: { conditions: [{ type, status, message }] },
})
const UNSCHEDULABLE = condition('PodScheduled', 'False', '0/3 nodes are available. preemption: no victims')
const OVER_QUOTA = condition('ReplicaFailure', 'True', 'exceeded quota')
const container = (state: object, restartCount = 0) => ({
  status: { containerStatuses: [{ name: 'main', state, restartCount }] },
})
const exited = (exitCode: number) => container({ terminated: { exitCode } })
const OOM_KILL = { exitCode: 137, reason: 'OOMKilled' }
const restartedAfter = (terminated: object) => ({
  status: { containerStatuses: [{ name: 'main', restartCount: 1, lastState: { terminated } }] },
})
const failed = (reason?: string, message?: string) => ({ status: { phase: 'Failed', reason, message } })
const waiting = (reason: string) => container({ waiting: { reason } })
const metadata = (fields: object) => ({ metadata: { name: 'a', ...fields } })
const TERMINATING = metadata({ deletionTimestamp: 'now' })
const endpoints = (...states) => ({
  ...metadata({ labels: { 'kubernetes.io/service-name': 'web' } }),
  endpoints: states.map((ready) => ({ conditions: { ready } })),
})
const CAUSES = { terminationOf: () => ({ actor: 'kubectl' }), failedProbeOf: () => undefined }
const described = (kind: string, ...versions) =>
  changeOf(...versions.map((fields) => fields && object(kind, 'a', { spec: {}, ...fields })), CAUSES)?.message

test.each([
  ['Pod', ' is created', undefined, {}],
  ['Pod', ' is deleted', {}, undefined],
  ['Pod', ' is being terminated by kubectl', {}, TERMINATING],
  ['Namespace', ' is terminating', {}, TERMINATING],
  ['Node', ' has DiskPressure', {}, condition('DiskPressure', 'True')],
  ['Pod', ' is scheduled to node-1', {}, { spec: { nodeName: 'node-1' } }],
  ['Pod', ' cannot be scheduled: 0/3 nodes are available', {}, UNSCHEDULABLE],
  ['Pod', ': container main is restarted', {}, container({}, 1)],
  ['Pod', ': container main is restarted because it exited with code 3', {}, restartedAfter({ exitCode: 3 })],
  ['Pod', ': container main is restarted because it ran out of memory (OOMKilled)', {}, restartedAfter(OOM_KILL)],
  [
    'Pod',
    ': container main exits with code 137 because it ran out of memory (OOMKilled)',
    {},
    container({ terminated: OOM_KILL }),
  ],
  ['Pod', ' fails (Evicted): Low on memory', {}, failed('Evicted', 'Low on memory. Threshold: 1Gi')],
  ['Pod', ' fails (DeadlineExceeded)', {}, failed('DeadlineExceeded')],
  ['Pod', ': container main exits with code 2', {}, exited(2)],
  ['Pod', ': container main is in ErrImagePull', {}, waiting('ErrImagePull')],
  ['Pod', ' is Ready', UNREADY, READY],
  ['Pod', ' is no longer Ready', READY, UNREADY],
  ['Node', ' is Ready', UNREADY, READY],
  ['Node', ' is NotReady', READY, UNREADY],
  ['Node', ' is cordoned', {}, { spec: { unschedulable: true } }],
  ['Node', ' is uncordoned', { spec: { unschedulable: true } }, {}],
  ['Deployment', ' is scaled from 1 to 2', { spec: { replicas: 1 } }, { spec: { replicas: 2 } }],
  ['Deployment', ' is updated', READY, { ...READY, ...metadata({ generation: 2 }) }],
  ['ReplicaSet', ' cannot create Pods: exceeded quota', {}, OVER_QUOTA],
  ['ConfigMap', ' is updated', {}, { data: {} }],
])('the timeline says: %s a%s', (kind, text, before, after) => {
  expect(described(kind, before, after)).toBe(`${kind} a${text}`)
})

test('an endpoint is ready unless its condition is false', () => {
  expect(described('EndpointSlice', endpoints(), endpoints(true, undefined, false))).toBe(
    'Service web has 2 ready endpoints',
  )
})

test.each([
  ['Lease', 'is created', undefined, {}],
  ['Pod', 'stops being Ready as it terminates', { ...TERMINATING, ...READY }, TERMINATING],
  ['Pod', 'stays unschedulable', UNSCHEDULABLE, UNSCHEDULABLE],
  ['Pod', 'gets its PodScheduled condition', {}, condition('PodScheduled', 'True')],
  ['Pod', 'stays evicted', failed('Evicted'), failed('Evicted')],
  ['Pod', 'fails without a reason', failed('Evicted'), failed()],
  ['Pod', 'gets a reason while it runs', {}, { status: { phase: 'Running', reason: 'NodeLost' } }],
  ['Pod', 'keeps its restart count', container({}, 1), container({}, 1)],
  ['Node', 'stays under pressure', condition('DiskPressure', 'True'), condition('DiskPressure', 'True')],
  ['Pod', 'completes', {}, exited(0)],
  ['Pod', 'had already failed', exited(1), exited(1)],
  ['Pod', 'creates its container', {}, waiting('ContainerCreating')],
  ['Pod', 'keeps waiting', waiting('ErrImagePull'), waiting('ErrImagePull')],
  ['Node', 'stays Ready', READY, READY],
  ['EndpointSlice', 'gains an unready endpoint', endpoints(true), endpoints(true, false)],
  ['ReplicaSet', 'keeps failing', OVER_QUOTA, OVER_QUOTA],
  ['ReplicaSet', 'updates its status', {}, READY],
  ['Deployment', 'repeats a failure', {}, OVER_QUOTA],
])('the timeline omits that the %s %s', (kind, _, before, after) => {
  expect(described(kind, before, after)).toBeUndefined()
})
