/** From manifests to the causes and the text of `scenario-drain`. */
import { test } from 'vitest'
import { expectFindings } from '../../../../tests/helpers/rule-tables.ts'
import { inScenario, nodePools, scenarioTable, sound } from '../../../../tests/helpers/scenario-tables.ts'
import { autoscaler, budget, claim, mountingClaim, selecting, statefulSet } from '../../rules/fixtures.ts'

const HOST = 'kubernetes.io/hostname'
const TWO_NODES = nodePools({ count: 2 })
const drained = (...objects) => inScenario('drain', objects, TWO_NODES)

const required = (terms) => ({ requiredDuringSchedulingIgnoredDuringExecution: terms })
const preferred = (term) => ({ preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, ...term }] })
const NEAR_WEB = { topologyKey: HOST, labelSelector: selecting('web') }
const FIRST_NODE = { matchExpressions: [{ key: HOST, operator: 'In', values: ['node-1'] }] }
const withAffinity = (affinity, shape?) => sound({ podSpec: { affinity }, ...shape })

test('a budget that blocks a drain is shown with its setting and its Pods', () => {
  const stuckPod = sound({ name: 'api', replicas: 1, podSpec: { nodeSelector: { pool: 'none' } } })
  const ofAll = { selector: { matchExpressions: [{ key: 'app', operator: 'Exists' }] } }
  const apart = withAffinity({ podAntiAffinity: required([NEAR_WEB]) })
  return expectFindings(scenarioTable('drain-budgets'), [
    ['minAvailable', drained(sound(), budget({ minAvailable: 2 })), 'error strict-budget at minAvailable: 2'],
    [
      'one replica',
      drained(sound({ replicas: 1 }), budget({ minAvailable: 1 })),
      'error strict-budget at minAvailable: 1',
    ],
    ['maxUnavailable', drained(sound(), budget({ maxUnavailable: 0 })), 'error strict-budget at maxUnavailable: 0'],
    [
      'a Pod that is not ready uses up maxUnavailable',
      drained(sound(), stuckPod, budget({ ...ofAll, maxUnavailable: 1 })),
      'error strict-budget at maxUnavailable: 1',
    ],
    [
      'the same with minAvailable',
      drained(sound(), stuckPod, budget({ ...ofAll, minAvailable: 2 })),
      'error strict-budget at minAvailable: 2',
    ],
    [
      'the same with maxUnavailable 0',
      drained(sound(), stuckPod, budget({ ...ofAll, maxUnavailable: 0 })),
      'error strict-budget at maxUnavailable: 0',
    ],
    ['one eviction is enough, although its replacement has no node', drained(apart, budget({ maxUnavailable: 1 }))],
  ])
})

test('a single replica names the field that sets it', () =>
  expectFindings(scenarioTable('drain-single-replica'), [
    ['the default', drained(sound({ replicas: undefined })), 'error single-replica at spec:'],
    [
      'an autoscaler',
      drained(sound({ replicas: undefined }), autoscaler({ minReplicas: 1 })),
      'error single-replica at minReplicas: 1',
    ],
    [
      'a volume and the strategy Recreate',
      drained(sound({ ...mountingClaim(), replicas: 1, strategy: { type: 'Recreate' } }), claim()),
      'warning single-replica at replicas: 1',
    ],
    ['two Pods of a StatefulSet', drained(sound({}, statefulSet))],
  ]))

test('replicas on one node name what keeps them there', () =>
  expectFindings(scenarioTable('drain-placement'), [
    [
      'a required node affinity',
      drained(withAffinity({ nodeAffinity: required({ nodeSelectorTerms: [FIRST_NODE] }) })),
      'error confined-replicas at nodeAffinity:',
    ],
    [
      'a preferred node affinity',
      drained(withAffinity({ nodeAffinity: preferred({ preference: FIRST_NODE }) })),
      'error confined-replicas at nodeAffinity:',
    ],
    [
      'a preferred Pod affinity, with the strategy Recreate',
      drained(
        withAffinity({ podAffinity: preferred({ podAffinityTerm: NEAR_WEB }) }, { strategy: { type: 'Recreate' } }),
      ),
      'warning confined-replicas at podAffinity:',
    ],
    [
      'a required Pod affinity, with a budget that waits',
      drained(withAffinity({ podAffinity: required([NEAR_WEB]) }), budget({ maxUnavailable: 1 })),
      'error confined-replicas at podAffinity:',
    ],
  ]))
