import { expect, test } from 'vitest'
import { deploy } from '../../deploy/cluster/deploy.ts'
import { DEFAULT_CONFIG } from '../../model/applications/config.ts'
import {
  budget,
  daemonSet,
  deployment,
  factsOf,
  manifestsOf,
  selecting,
  service,
  serving,
  statefulSet,
} from '../fixtures.ts'
import { runScenarios } from './run.ts'
import '../../../parts/index.ts'

function drained(objects) {
  const deployed = deploy(manifestsOf(objects), {
    environment: { config: DEFAULT_CONFIG, existing: [] },
    seed: 1,
    hasSpareCapacity: true,
  })
  const progress = []
  const { findings, results, assumptions } = runScenarios(deployed, ['drain'], (text) => progress.push(text))
  return {
    drainedNodes: progress.length,
    assumptions,
    findings: findings.map((finding) => ({
      predictedBy: finding.predictedBy,
      ...factsOf(finding, 'alsoFoundBy', 'events'),
    })),
    outcomes: results[0].workloads.map(({ outage: _outage, ...outcome }) => outcome),
  }
}

test('a drain waits for a Pod that its budget protects, and ignores DaemonSets', () => {
  const input = [statefulSet(), budget({ minAvailable: 1 }), daemonSet({ name: 'agent' })]
  expect(drained(input)).toEqual({
    drainedNodes: 1,
    assumptions: [],
    findings: [
      {
        predictedBy: ['blocked-drain'],
        alsoFoundBy: [],
        events: [
          "the eviction of Pod web-0 is refused: Cannot evict pod as it would violate the pod's disruption budget.",
          'the drain still waits for 1 Pod; nothing has changed for 10m',
        ],
      },
    ],
    outcomes: [
      {
        workload: 'StatefulSet default/web',
        staysAvailable: true,
        finishes: false,
        cause: 'PodDisruptionBudget allows no eviction',
      },
      { workload: 'DaemonSet default/agent', cause: 'runs on every node' },
    ],
  })
})

test('one workload gets a finding for each root cause of a drain that loses requests and then stalls', () => {
  const input = [
    deployment({
      replicas: 2,
      main: serving(80),
      podSpec: {
        affinity: {
          podAffinity: {
            requiredDuringSchedulingIgnoredDuringExecution: [
              { topologyKey: 'kubernetes.io/hostname', labelSelector: selecting('web') },
            ],
          },
        },
      },
    }),
    service(),
    budget({ maxUnavailable: 1 }),
  ]
  expect(drained(input).findings.map(({ predictedBy }) => predictedBy)).toEqual([
    ['one-node', 'no-spreading'],
    undefined,
  ])
})
