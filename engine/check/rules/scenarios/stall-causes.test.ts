import { expect, test } from 'vitest'
import { describeDisruptionCause } from '../../findings/scenarios/disruption-cause.ts'
import { severityOf } from '../../model/findings/grade.ts'
import { claim, container, deployment, factsOf, mountingClaim, statefulSet } from '../fixtures.ts'
import { causeOfSymptom, podEvent, stallOf } from './fixtures.ts'
import '../../../parts/index.ts'

const stallCause = (stall) => causeOfSymptom(stall, { type: 'not-replaced', isRollout: stall.isRollout })

const pending = (reason) => ({
  status: { conditions: [{ type: 'PodScheduled', status: 'False', message: `0/3 nodes are available: 3 ${reason}.` }] },
})
const NO_CPU = pending('Insufficient cpu')
const WITH_CLAIM = [
  deployment({ podSpec: { volumes: [{ name: 'tmp', emptyDir: {} }, ...mountingClaim().podSpec.volumes] } }),
  claim(),
]
const CRASHING = [deployment(), podEvent('BackOff', 'Back-off restarting failed container')]
const probed = (probe) => container({ startupProbe: { tcpSocket: { port: 80 }, ...probe } })

test.each([
  ['its own anti-affinity', "node(s) didn't match pod anti-affinity rules", 'anti-affinity'],
  ['that of other Pods', "node(s) didn't satisfy existing pods anti-affinity rules", 'anti-affinity'],
  ['a host port', "node(s) didn't have free ports for the requested pod ports", 'host-port'],
  ['a spread constraint', "node(s) didn't match pod topology spread constraints", 'topology-spread'],
  ['a zonal volume', "node(s) didn't match PersistentVolume's node affinity", 'volume-affinity'],
  ['full nodes', 'Insufficient cpu', 'capacity'],
  ['cordoned nodes', 'node(s) were unschedulable', 'other'],
])('the scheduling obstacle for %s', (_title, input, expected) => {
  expect(stallCause(stallOf(pending(input))).cause.obstacle).toEqual(expected)
})

test.each([
  ['a default rollout', { isRollout: true }, { pods: 0, percentage: { value: '25%', ofReplicas: 1 } }],
  [
    'a rollout with a number',
    { isRollout: true, objects: [deployment({ strategy: { rollingUpdate: { maxUnavailable: 0 } } })] },
    { pods: 0 },
  ],
  ['a StatefulSet', { isRollout: true, objects: [statefulSet()] }, undefined],
  ['a replacement', {}, undefined],
])('the maxUnavailable that holds back %s', (_title, input, expected) => {
  expect(stallCause(stallOf({ ...NO_CPU, ...input })).cause.surge).toEqual(expected)
})

test.each([
  [
    'a Multi-Attach error',
    { objects: [...WITH_CLAIM, podEvent('FailedAttachVolume', 'Multi-Attach error for volume "disk"')] },
    { type: 'exclusive-volume', isMultiAttach: true, at: 'spec.template.spec.volumes.1' },
  ],
  [
    'a ReadWriteOncePod claim',
    {
      objects: WITH_CLAIM,
      ...pending(
        'node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already in-use by another pod',
      ),
    },
    { type: 'exclusive-volume', at: 'spec.template.spec.volumes.1' },
  ],
  [
    'a failed startup probe',
    {
      objects: [
        deployment({ podSpec: { containers: [container({ name: 'proxy' }), probed({ initialDelaySeconds: 5 })] } }),
        podEvent('Killing', 'Container main failed startup probe, will be restarted'),
      ],
    },
    { type: 'killed-by-probe', timeUntilKill: 25000, at: 'spec.template.spec.containers.1.startupProbe' },
  ],
  [
    'a crashing container',
    { objects: CRASHING },
    {
      type: 'replacements-not-ready',
      evidence: ['BackOff: Back-off restarting failed container'],
      at: 'spec.template.spec',
    },
  ],
  [
    'an old Event of a ready Pod',
    { objects: CRASHING, status: { conditions: [{ type: 'Ready', status: 'True' }] } },
    { type: 'replacements-not-ready', evidence: [], at: 'spec.template.spec' },
  ],
])('the cause of a stall with %s', (_title, input, expected) => {
  expect(factsOf(stallCause(stallOf(input)), 'type', 'at', 'isMultiAttach', 'evidence', 'timeUntilKill')).toEqual(
    expected,
  )
})

test.each([
  [true, 'warning'],
  [false, 'error'],
])('with hasInferredNodes %s, a lack of capacity has the severity %s', (hasInferredNodes, severity) => {
  const text = describeDisruptionCause(stallCause(stallOf({ ...NO_CPU, hasInferredNodes })).cause)
  expect(severityOf(text.severity, text.doubt ? [text.doubt] : [])).toBe(severity)
})

test.each([
  ['startup', [], 'less than its start-up', 'Raise failureThreshold'],
  ['liveness', [{ match: 'example.com/web', startup: 60_000 }], 'less than the 1m', 'Add a startupProbe'],
])('a %s probe that kills its container has its own fix', (type, imageRules, message, fix) => {
  const workload = deployment({ main: { [`${type}Probe`]: { tcpSocket: { port: 80 } } } })
  const killing = podEvent('Killing', `Container main failed ${type} probe, will be restarted`)
  const text = describeDisruptionCause(stallCause(stallOf({ objects: [workload, killing], imageRules })).cause)
  expect(text.message).toContain(message)
  expect(text.fix).toContain(fix)
  expect(text.notes).toHaveLength(imageRules.length)
})

const QUOTA_REFUSAL = 'exceeded quota: small, requested: pods=1, used: pods=2, limited: pods=2'

test.each([
  ['is missing a Pod', 3, 'quota-exceeded'],
  ['has got all its Pods since', 2, 'replacements-not-ready'],
])('the Event about a quota counts for a StatefulSet that %s', (_title, replicas, expected) => {
  const stall = stallOf({ objects: [statefulSet({ replicas })] })
  const { kind, metadata } = stall.track.workload.object
  const involvedObject = { kind, namespace: 'default', name: metadata.name, uid: metadata.uid }
  const refused = { ...podEvent('FailedCreate', QUOTA_REFUSAL), involvedObject }
  expect(stallCause(stallOf({ objects: [statefulSet({ replicas }), refused] })).cause.type).toBe(expected)
})
