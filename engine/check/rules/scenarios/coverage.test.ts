import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { deployment } from '../../../../tests/helpers/check-fixtures.ts'
import { deploy } from '../../deploy/cluster/deploy.ts'
import { scenarioCoverageLines } from '../../findings/scenarios/coverage-text.ts'
import { readManifests } from '../../load/files/read-manifests.ts'
import { DEFAULT_CONFIG } from '../../model/applications/config.ts'
import { runScenarios } from './run.ts'

test('scenarios say which of their possible targets they tried', () => {
  const { manifests } = readManifests(deployment({ replicas: 2 }), 'web.yaml')
  const deployed = deploy(manifests, { seed: 1, environment: { config: DEFAULT_CONFIG, existing: [] } })
  const steps: string[] = []
  const { results } = runScenarios(deployed, ['drain', 'rollout', 'zone-loss', 'PodDeletion'], (step) =>
    steps.push(step),
  )
  const claimed = results.flatMap(({ scenario, coverage }) =>
    coverage.targetType === 'workload' ? scenario : coverage.targets.map((target) => `${scenario} ${target}`),
  )
  expect(claimed).toEqual(steps)
  expect(scenarioCoverageLines(results)[0]).toMatch(
    /^Tried: drain on 2 of 3 nodes \(node-\d, node-\d\); rollout on 1 workload; zone-loss on 2 of 3 zones .*; PodDeletion on 1 of 2 Pods .* from the steady state, under 1 seed/,
  )
})

test('the line says which faults coincided with another event', () => {
  const ran = ['drain', 'ControllerCrash', 'RegistryOutage'].map((scenario) => ({ scenario, workloads: [{}] }))
  expect(scenarioCoverageLines(ran)[0]).toMatch(
    /seed\. ControllerCrash coincided with a rollout\. RegistryOutage coincided with a container crash\.$/,
  )
})
