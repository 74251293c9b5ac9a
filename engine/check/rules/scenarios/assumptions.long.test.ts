import { expect, test } from 'vitest'
import { deploy } from '../../deploy/cluster/deploy.ts'
import { deployedWorkloadsOf } from '../../deploy/monitor/workload.ts'
import { DEFAULT_CONFIG } from '../../model/applications/config.ts'
import { autoscaler, configMap, deployment, manifestsOf, service } from '../fixtures.ts'
import { scenarioAssumptions } from './assumptions.ts'
import { establishBaseline } from './baseline.ts'
import '../../../parts/index.ts'

const AUTOSCALED = [deployment(), autoscaler()]

test.each([
  ['re-apply', 'an autoscaler', AUTOSCALED, ['Deployment default/web']],
  ['drain', 'an autoscaler', AUTOSCALED, []],
  ['node-upgrade', 'a workload', [deployment()], ['Node upgrade']],
  ['NodeUpgrade', 'a workload', [deployment()], ['Node upgrade']],
  ['node-upgrade', 'no workload', [configMap()], []],
  ['NetworkDelay', 'no workload', [configMap()], []],
  ['NetworkDelay', 'a workload', [deployment()], ['NetworkDelay']],
  [
    'drain',
    'unready addresses',
    [deployment(), service({}, { publishNotReadyAddresses: true })],
    ['Service default/web'],
  ],
])('the subjects of the assumptions of %s with %s', (scenario, _title, objects, expected) => {
  const deployed = deploy(manifestsOf(objects), { environment: { config: DEFAULT_CONFIG, existing: [] }, seed: 1 })
  const { baseline } = establishBaseline(deployed)
  const assumptions = scenarioAssumptions([scenario], baseline, deployedWorkloadsOf(deployed.applied))
  expect(assumptions.map(({ subject }) => subject)).toEqual(expected)
})
