import { expect, test } from 'vitest'
import { deploy } from '../../deploy/cluster/deploy.ts'
import { DEFAULT_CONFIG } from '../../model/applications/config.ts'
import {
  annotated,
  configMap,
  daemonSet,
  deployment,
  factsOfEach,
  statefulSet,
  tracedManifestsOf,
} from '../fixtures.ts'
import { stallOf } from './fixtures.ts'
import { rollOutIn } from './rollout.ts'
import { runScenarios } from './run.ts'
import '../../../parts/index.ts'

function restart(workload) {
  const deployed = deploy(tracedManifestsOf([workload]), {
    environment: { config: DEFAULT_CONFIG, existing: [] },
    seed: 1,
    hasSpareCapacity: true,
  })
  return runScenarios(deployed, ['rollout'])
}

function noteAbout(workload) {
  const { baseline, world, track } = stallOf({ objects: [workload] })
  return rollOutIn({ ...baseline, subjects: [track], stallTimeout: 0 }, world, 'a restart').map(({ note }) => note)
}

test.each([
  ['a ReplicaSet', { ...deployment(), kind: 'ReplicaSet' }, ['has no rollouts']],
  ['a Helm hook', annotated({ 'helm.sh/hook': 'pre-install' }, deployment()), ['a hook is recreated, not updated']],
  ['a paused Deployment', deployment({ paused: true }), ['paused']],
  ['the strategy OnDelete', daemonSet({ updateStrategy: { type: 'OnDelete' } }), ['updateStrategy is OnDelete']],
  ['a partition', statefulSet({ updateStrategy: { rollingUpdate: { partition: 1 } } }), ['partitioned update']],
])('a restart leaves out %s', (_title, input, expected) => {
  expect(noteAbout(input)).toEqual(expected)
})

test.each([
  ['a StatefulSet with one replica', statefulSet(), [{ type: 'single-replica', at: 'spec.replicas' }]],
  [
    'a DaemonSet with maxUnavailable 100%',
    daemonSet({ updateStrategy: { rollingUpdate: { maxUnavailable: '100%' } } }),
    [{ type: 'all-may-be-unavailable', at: 'spec.updateStrategy.rollingUpdate.maxUnavailable' }],
  ],
  [
    'a Deployment whose maxUnavailable equals its replicas',
    deployment({ strategy: { rollingUpdate: { maxUnavailable: 1 } } }),
    [{ type: 'all-may-be-unavailable', at: 'spec.strategy.rollingUpdate.maxUnavailable' }],
  ],
])('a restart stops all Pods of %s', (_title, input, expected) => {
  expect(factsOfEach(restart(input).findings, 'type', 'at', 'isExpected')).toEqual(expected)
})

test.each([
  ['manifests without workloads', configMap(), 'there is no Deployment, StatefulSet or DaemonSet'],
  ['zero replicas', deployment({ replicas: 0 }), 'no workload is ready'],
])('a scenario is skipped for %s', (_title, input, expected) => {
  expect(restart(input).results[0].skipped).toEqual(expected)
})
