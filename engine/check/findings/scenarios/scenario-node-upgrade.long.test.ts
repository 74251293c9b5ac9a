/** From manifests to the causes and the text of `scenario-node-upgrade`. */
import { test } from 'vitest'
import { expectFindings } from '../../../../tests/helpers/rule-tables.ts'
import { inScenario, nodePools, scenarioTable, sound } from '../../../../tests/helpers/scenario-tables.ts'
import { budget, daemonSet, selecting, service } from '../../rules/fixtures.ts'

const HOST = 'kubernetes.io/hostname'
const upgraded = (...objects) => inScenario('node-upgrade', objects, nodePools({ count: 2 }))
const startingIn = (initialDelaySeconds, shape?) =>
  sound({ ...shape, main: { readinessProbe: { httpGet: { port: 80 }, initialDelaySeconds } } })
const onFirstNode = (shape) => sound({ ...shape, podSpec: { nodeSelector: { [HOST]: 'node-1' } } })

test('only a budget makes the next drain wait for the replacements', () => {
  const constraint = {
    maxSkew: 1,
    topologyKey: HOST,
    whenUnsatisfiable: 'ScheduleAnyway',
    labelSelector: selecting('web'),
  }
  const spread = { podSpec: { topologySpreadConstraints: [constraint] } }
  const agent = sound({ name: 'agent', replicas: undefined }, daemonSet)
  return expectFindings(scenarioTable('node-upgrade-pace'), [
    ['a quick start, beside a DaemonSet', upgraded(sound(spread), service(), agent)],
    ['a slow start', upgraded(startingIn(240, spread), service()), 'error missing-budget at replicas: 2'],
    ['a slow start with a budget', upgraded(startingIn(240, spread), service(), budget({ maxUnavailable: 1 }))],
    ['a single replica', upgraded(sound({ replicas: 1 })), 'error single-replica at replicas: 1'],
  ])
})

test('a workload that blocks the upgrade, or does not return, is not held against the others', () => {
  const api = sound({ name: 'api' })
  const ofBoth = budget({ maxUnavailable: 1, selector: { matchExpressions: [{ key: 'app', operator: 'Exists' }] } })
  return expectFindings(scenarioTable('node-upgrade-stalls'), [
    [
      'a strict budget',
      upgraded(sound(), api, budget({ maxUnavailable: 0 })),
      'error strict-budget at maxUnavailable: 0',
    ],
    [
      'a selector for a node that is replaced',
      upgraded(onFirstNode({}), api),
      'error unschedulable-pod at nodeSelector:',
      'error confined-replicas at nodeSelector:',
    ],
    [
      'a budget that waits for such a Pod',
      upgraded(onFirstNode({ name: 'api' }), sound(), ofBoth),
      'error confined-replicas at nodeSelector:',
    ],
  ])
})
