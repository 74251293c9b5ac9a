/** The cluster invariants also hold when the control plane loses nodes, network links or quorum. */
import { expect, test } from 'vitest'
import { stackedCluster } from '../cluster/presets/kubeadm.ts'
import { HOME_FILES } from '../cluster/presets/presets.ts'
import { act, settle } from '../cluster/run.ts'
import '../parts/index.ts'
import { minutes } from '../std/time.ts'
import { actionsFor, actionTargetsOf, healAllFaults } from './arbitraries.ts'
import { PROPERTIES } from './cluster.ts'
import { formatCounterexample, search } from './search.ts'

const begun = stackedCluster({ controlPlanes: 3, workers: 2, files: HOME_FILES })
const applied = act(begun, { type: 'line/entered', terminal: 'main', line: 'kubectl apply -f web.yaml' })
const world = settle(applied, applied.now + minutes(2))
const targets = actionTargetsOf(world, ['web'])

test('a cluster with three control planes recovers from whatever breaks in it', { timeout: 300_000 }, () => {
  const report = search({
    begin: () => world,
    properties: PROPERTIES,
    actions: actionsFor(targets),
    recovery: healAllFaults(targets),
    runs: 30,
    seed: 1,
  })
  expect(report.found && formatCounterexample(report.found)).toBeUndefined()
  expect(report.facts).toBeGreaterThan(1000)
})
