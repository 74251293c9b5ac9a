import { expect, test } from 'vitest'
import { type Cluster, cluster, descheduler } from '../../index.ts'

const SPREAD = 'RemovePodsViolatingTopologySpreadConstraint'

const settings = (plugin: string, pluginConfig: readonly object[] = [], limits: object = {}): object => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { namespace: 'kube-system', name: 'descheduler' },
  data: {
    'policy.yaml': JSON.stringify({
      ...{ apiVersion: 'descheduler/v1alpha2', kind: 'DeschedulerPolicy', ...limits },
      profiles: [{ name: 'default', pluginConfig, plugins: { balance: { enabled: [plugin] } } }],
    }),
  },
})

/** Six replicas on node-1 of three nodes. */
const crowded = cluster({ controllers: [descheduler] })
const labels = { app: 'web' }
const constraint = { topologyKey: 'kubernetes.io/hostname', maxSkew: 1, whenUnsatisfiable: 'ScheduleAnyway' }
crowded.run('kubectl cordon node-2 node-3')
crowded.apply({
  ...{ apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'web' } },
  spec: {
    ...{ replicas: 6, selector: { matchLabels: labels } },
    template: {
      metadata: { labels },
      spec: {
        containers: [{ name: 'web', image: 'nginx' }],
        topologySpreadConstraints: [{ ...constraint, labelSelector: { matchLabels: labels } }],
      },
    },
  },
})
crowded.settle()
crowded.run('kubectl uncordon node-2 node-3')

const names = ({ list }: Cluster): string[] => list('pods', 'default').map(({ metadata }) => metadata.name)

const SOFT = { name: SPREAD, args: { constraints: ['ScheduleAnyway'] } }

test.each<[string, number, object, string?]>([
  ['duplicates above the average', 4, settings('RemoveDuplicates')],
  ['no more than the limit', 1, settings('RemoveDuplicates', [], { maxNoOfPodsToEvictPerNode: 1 })],
  [
    'what the budget allows',
    1,
    settings('RemoveDuplicates'),
    'kubectl create pdb web --selector=app=web --min-available=5',
  ],
  [
    'duplicates above the average of the feasible nodes',
    3,
    settings('RemoveDuplicates'),
    'kubectl taint node node-3 a=b:NoSchedule',
  ],
  [
    'nothing in an excluded namespace',
    0,
    settings('RemoveDuplicates', [{ name: 'RemoveDuplicates', args: { namespaces: { exclude: ['default'] } } }]),
  ],
  ['nothing for a soft constraint, by default', 0, settings(SPREAD)],
  ['enough to meet a soft constraint, if asked', 4, settings(SPREAD, [SOFT])],
  ['nothing that fits in no other domain', 0, settings(SPREAD, [SOFT]), 'kubectl cordon node-2 node-3'],
])('evicts %s', (_name, count, policy, command = 'true') => {
  const fork = crowded.fork()
  fork.run(command)
  fork.settle()
  fork.apply(policy)
  fork.advance('1m')
  expect(names(crowded).filter((name) => !names(fork).includes(name))).toHaveLength(count)
})

test('rejects a plugin that is not modelled', () => {
  const { apply, settle } = crowded.fork()
  apply(settings('LowNodeUtilization'))
  expect(() => settle()).toThrow(/unknown modelled plugin "LowNodeUtilization"/)
})
