import { expect, test } from 'vitest'
import { deploy } from '../../deploy/cluster/deploy.ts'
import { DEFAULT_CONFIG } from '../../model/applications/config.ts'
import { applyValid, daemonSet, deployment, manifestsOf, service, serving, statefulSet } from '../fixtures.ts'
import { faultScenario } from './fault.ts'
import { runScenarios } from './run.ts'
import '../../../parts/index.ts'

function podDeletionIn(objects) {
  const deployed = deploy(manifestsOf(objects), { environment: { config: DEFAULT_CONFIG, existing: [] }, seed: 1 })
  const { findings, results } = runScenarios(deployed, ['PodDeletion'])
  return {
    causes: findings.map(({ cause }) => cause.type),
    outcomes: results[0].workloads.map(({ outage: _outage, ...outcome }) => outcome),
  }
}

test.each([
  [
    'takes a single replica down, and spares DaemonSets and stopped workloads',
    [statefulSet(), daemonSet({ name: 'agent' }), deployment({ name: 'idle', replicas: 0 })],
    {
      causes: ['single-replica'],
      outcomes: [
        { workload: 'StatefulSet default/web', staysAvailable: false, finishes: true, cause: 'single replica' },
        { workload: 'DaemonSet default/agent', cause: 'runs on every node' },
        { workload: 'Deployment default/idle', cause: 'no replicas' },
      ],
    },
  ],
  [
    'loses requests without a preStop hook',
    [deployment({ replicas: 2, main: { ...serving(80), readinessProbe: { tcpSocket: { port: 80 } } } }), service()],
    {
      causes: ['early-shutdown'],
      outcomes: [
        {
          workload: 'Deployment default/web',
          staysAvailable: false,
          finishes: true,
          cause: 'no preStop hook',
          mayFail: true,
        },
      ],
    },
  ],
])('PodDeletion %s', (_title, input, expected) => {
  expect(podDeletionIn(input)).toEqual(expected)
})

test.each([
  [
    'a node',
    'NodeCrash',
    { reason: 'the cluster has no node', remedy: 'inject the fault in a Check whose spec.cluster has one' },
  ],
  [
    'two nodes',
    'NetworkPartition',
    { reason: 'the cluster has no pair of nodes', remedy: 'use --nodes, or cluster.nodes in kubefold.yaml' },
  ],
])('a fault is skipped without %s', (_title, input, expected) => {
  expect(faultScenario(input, { world: applyValid([]).history.world }, () => {}).gap).toEqual(expected)
})
