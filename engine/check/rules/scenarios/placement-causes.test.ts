import { expect, test } from 'vitest'
import { autoscaler, claim, deployment, factsOf, mountingClaim, selecting, volume } from '../fixtures.ts'
import { causeOfSymptom, stallOf, zonedNode } from './fixtures.ts'
import '../../../parts/index.ts'

const HOST = 'kubernetes.io/hostname'
const ZONE = 'topology.kubernetes.io/zone'
const ZONE_A = { type: 'zone', name: 'a', nodes: ['node-1', 'node-2'] }
const IN_ZONE_B = { on: ['node-3', 'node-3'], lost: { type: 'zone', name: 'b', nodes: ['node-3'] } }
const TAINTED = { taints: [{ key: 'gpu', effect: 'NoSchedule' }] }
const placed = (podSpec, situation) => ({ objects: [deployment({ podSpec })], ...situation })
const required = (terms) => ({ requiredDuringSchedulingIgnoredDuringExecution: terms })
const preferred = (term) => ({ preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 1, ...term }] })
const inZones = (...values) => ({ matchExpressions: [{ key: ZONE, operator: 'In', values }] })
const zoneAffinity = (...zones) => ({ nodeAffinity: required({ nodeSelectorTerms: [inZones(...zones)] }) })
const near = (topologyKey) => ({ topologyKey, labelSelector: selecting('db') })
const SHARED = { accessModes: ['ReadWriteMany'] }
const NO_SURGE = { strategy: { rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } } }

function causeOf({ lost = ZONE_A, ...situation }, ...facts) {
  const found = causeOfSymptom(stallOf(situation), { type: 'down-with-domain', domain: lost })
  return found && { domain: found.cause.domain?.name, ...factsOf(found, ...facts) }
}

test.each([
  ['a nodeName', placed({ nodeName: 'node-3' }, IN_ZONE_B), { domain: 'node-3', confinement: { by: 'nodeName' } }],
  [
    'a host selector',
    placed({ nodeSelector: { [HOST]: 'node-3' } }, IN_ZONE_B),
    { domain: 'node-3', confinement: { by: 'nodeSelector' } },
  ],
  [
    'a selector for a zone with one node',
    placed({ nodeSelector: { [ZONE]: 'b' } }, IN_ZONE_B),
    { domain: 'node-3', confinement: { by: 'nodeSelector' }, inferredNodes: 3 },
  ],
  [
    'a selector beside a wider affinity',
    placed({ nodeSelector: { [ZONE]: 'a' }, affinity: zoneAffinity('a', 'b') }),
    { domain: 'a', confinement: { by: 'nodeSelector' } },
  ],
  [
    'an affinity beside a wider selector',
    placed({ nodeSelector: { 'kubernetes.io/os': 'linux' }, affinity: zoneAffinity('a') }),
    { domain: 'a', confinement: { by: 'nodeAffinity', isRequired: true } },
  ],
  [
    'a preferred node affinity',
    placed({ affinity: { nodeAffinity: preferred({ preference: inZones('a') }) } }),
    { domain: 'node-1', confinement: { by: 'nodeAffinity', isRequired: false } },
  ],
  [
    'taints',
    { objects: [deployment(), zonedNode('node-3', 'b', TAINTED)] },
    { domain: 'a', confinement: { by: 'taints' }, inferredNodes: 3 },
  ],
  [
    'a Pod affinity for the zone',
    placed({ affinity: { podAffinity: required([near(ZONE)]) } }),
    { domain: 'a', confinement: { by: 'podAffinity', isRequired: true } },
  ],
  [
    'a preferred Pod affinity for the host',
    placed({ affinity: { podAffinity: preferred({ podAffinityTerm: near(HOST) }) } }, { on: ZONE_A.nodes }),
    { domain: 'a', confinement: { by: 'podAffinity', isRequired: false } },
  ],
  [
    'a ReadWriteOnce claim',
    { objects: [deployment(mountingClaim()), claim()], ...IN_ZONE_B },
    { domain: 'node-3', confinement: { by: 'shared-claim', claim: 'data' } },
  ],
  [
    'a zonal volume',
    {
      objects: [
        deployment(mountingClaim()),
        claim('data', { ...SHARED, volumeName: 'disk' }),
        volume({ ...SHARED, nodeAffinity: { required: { nodeSelectorTerms: [inZones('a')] } } }),
      ],
    },
    { domain: 'a', confinement: { by: 'shared-claim', claim: 'data' } },
  ],
])('all replicas are confined by %s', (_title, input, expected) => {
  expect(causeOf(input, 'confinement', 'inferredNodes')).toEqual(expected)
})

test.each([
  [
    'a ReadWriteMany claim',
    { objects: [deployment(mountingClaim()), claim('data', SHARED)], on: ZONE_A.nodes, hasInferredNodes: false },
    { domain: 'a', type: 'unspread-replicas' },
  ],
  [
    'a preferred anti-affinity',
    placed({ affinity: { podAntiAffinity: preferred({ podAffinityTerm: near(HOST) }) } }),
    { domain: 'node-1', type: 'unspread-replicas', prefersSpreading: true, inferredNodes: 3 },
  ],
  ['a Pod in another zone', { on: ['node-1', 'node-3'] }, undefined],
])('nothing confines replicas with %s', (_title, input, expected) => {
  expect(causeOf(input, 'type', 'prefersSpreading', 'inferredNodes')).toEqual(expected)
})

test.each([
  ['an autoscaler', [deployment(), autoscaler()], { at: 'spec.minReplicas' }],
  [
    'the Recreate strategy',
    [deployment({ replicas: 1, strategy: { type: 'Recreate' } })],
    { declaresReplicas: true, acceptsDowntime: true, at: 'spec.replicas' },
  ],
  ['no surge', [deployment(NO_SURGE)], { at: 'spec.replicas' }],
  ['a ReadWriteOnce claim', [deployment(mountingClaim()), claim()], { hasExclusiveVolume: true, at: 'spec.replicas' }],
  [
    'both',
    [deployment({ ...NO_SURGE, ...mountingClaim() }), claim()],
    { hasExclusiveVolume: true, acceptsDowntime: true, at: 'spec.replicas' },
  ],
])('a single replica with %s', (_title, input, expected) => {
  expect(
    causeOf({ objects: input, on: ['node-1'] }, 'at', 'declaresReplicas', 'hasExclusiveVolume', 'acceptsDowntime'),
  ).toEqual(expected)
})

test('inferred nodes do not matter to a required affinity for a zone with two nodes', () => {
  const input = placed({ affinity: zoneAffinity('a') })
  expect(causeOf(input, 'confinement', 'inferredNodes')).toEqual({
    domain: 'a',
    confinement: { by: 'nodeAffinity', isRequired: true },
  })
})
