/** Huge replica counts cost bounded work, and the number of objects has a limit. */
import { expect, test } from 'vitest'
import { OBJECTS, OVERSIZED_WORKLOAD_PODS } from '../../engine/apiserver/object-limit.ts'
import { cluster, clusterFrom } from '../../engine/index.ts'
import { setSorted, sortedFrom } from '../../engine/std/sorted.ts'

const HUGE = 2_000_000_000
const labels = { app: 'a' }
const containers = [{ name: 'c', image: 'nginx' }]

const workload = (kind: string, spec: object) => ({
  apiVersion: 'apps/v1',
  kind,
  metadata: { name: 'a' },
  spec: { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: { containers } }, ...spec },
})

const job = (spec: object) => ({
  apiVersion: 'batch/v1',
  kind: 'Job',
  metadata: { name: 'a' },
  spec: { template: { spec: { restartPolicy: 'Never', containers } }, ...spec },
})

test.each([
  ['an OrderedReady StatefulSet', workload('StatefulSet', { replicas: HUGE }), 'a-0'],
  [
    'a Parallel StatefulSet',
    workload('StatefulSet', { replicas: HUGE, podManagementPolicy: 'Parallel', ordinals: { start: HUGE } }),
    `a-${HUGE}`,
  ],
  ['a Deployment', workload('Deployment', { replicas: HUGE, strategy: { rollingUpdate: { maxSurge: HUGE } } }), 'a-'],
  ['a Job', job({ parallelism: HUGE }), 'a-'],
  ['an Indexed Job', job({ completionMode: 'Indexed', parallelism: 100_000, completions: HUGE }), 'a-0-'],
])('%s with two billion Pods starts to create them', (_name, manifest, first) => {
  const { apply, advance, list } = cluster({ nodes: 0 })
  apply(manifest)
  advance('1s')
  expect(list('pods', 'default')[0]!.metadata.name).toMatch(new RegExp(`^${first}`))
})

test('a Parallel StatefulSet creates more Pods than one sync does', () => {
  const { apply, advance, list } = cluster({ nodes: 0 })
  apply(workload('StatefulSet', { replicas: 510, podManagementPolicy: 'Parallel' }))
  advance('40s')
  expect(list('pods', 'default')).toHaveLength(510)
})

test('a workload above the object limit is stopped early, and says why', () => {
  const { apply, advance, list } = cluster({ nodes: 0 })
  apply(workload('ReplicaSet', { replicas: 1_000_000 }))
  advance('3m')
  expect(list('pods', 'default')).toHaveLength(OVERSIZED_WORKLOAD_PODS.max)
  expect(list('replicasets.apps', 'default')[0]!.status.conditions![0]!.message).toContain(
    'ReplicaSet "a" asks for 1000000 Pods, and kubefold\'s limit is 250000 objects in a cluster',
  )
})

test('a full cluster refuses new objects, and still updates existing ones', () => {
  const world = cluster({ nodes: 0 }).world()
  const { store } = world.server
  const filler = { apiVersion: 'v1', kind: 'PodTemplate', metadata: { name: 'a' } } as never
  const objects = sortedFrom(Array.from({ length: OBJECTS.max }, (_, index) => [`a/${1e6 + index}`, filler] as const))
  const collections = setSorted(store.collections, 'podtemplates', { objects, indexes: {} })
  const full = { ...store, collections, revision: store.revision + OBJECTS.max }
  const { run } = clusterFrom({ ...world, server: { ...world.server, store: full } })
  expect(run('kubectl create configmap a').err).toContain(
    "kubefold's limit of 250000 objects in a cluster was exceeded",
  )
  expect(run('kubectl label namespace default a=b').code).toBe(0)
})
