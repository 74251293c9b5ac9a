/**
 * Tests the search with a ReplicaSet controller that ignores its own writes. The search must find the bug and shrink
 * the counterexample.
 */
import { expect, onTestFinished, test, vi } from 'vitest'
import type { KubeObject } from '../api/object.ts'
import type { Pod } from '../api/types.generated.ts'
import type { View } from '../client/controller.ts'
import { newCluster, nodes } from '../cluster/presets/cluster.ts'
import { act, run, settle } from '../cluster/run.ts'
import type { World } from '../cluster/world.ts'
import { controllers } from '../controllers/index.ts'
import { replicaSetController } from '../controllers/replicaset/controller.ts'
import { descriptionOfProperty, indexProperties } from '../search/property.ts'
import { minutes, seconds } from '../std/time.ts'
import { actionsFor, actionTargetsOf, healAllFaults } from './arbitraries.ts'
import { PROPERTIES } from './cluster.ts'
import { formatCounterexample, reported, runPlan, search } from './search.ts'
import '../parts/index.ts'

/** Hides unscheduled Pods from the controller, so that it creates duplicates. The change ends with the test. */
function breakReplicaSetController(): void {
  const controller = controllers.find(({ name }) => name === replicaSetController.name)!
  const { reconcile } = controller
  const isVisible = (object: KubeObject) => object.kind !== 'Pod' || (object as Pod).spec.nodeName !== undefined
  const faultyView = ({ subtreesByIndex: _, ...view }: View): View => ({
    ...view,
    list: (resource, namespace) => view.list(resource, namespace).filter(isVisible),
    byIndex: (resource, index, value) => view.byIndex(resource, index, value).filter(isVisible),
  })
  const spy = vi.spyOn(controller, 'reconcile')
  spy.mockImplementation((view, key, memory) => reconcile(faultyView(view), key, memory))
  onTestFinished(() => spy.mockRestore())
}

const MANIFEST = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 2
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
    spec:
      containers:
      - name: main
        image: nginx:1.27
`

function begin(): World {
  const bare = settle(newCluster({ machines: nodes(2), addons: false, files: { 'web.yaml': MANIFEST } }), minutes(5))
  const applied = act(bare, { type: 'line/entered', terminal: 'main', line: 'kubectl apply -f web.yaml' })
  return run(applied, applied.now + seconds(30))
}

const NO_DUPLICATES = 'a ReplicaSet never has more Pods than its highest desired replica count'

const properties = PROPERTIES.filter((property) => descriptionOfProperty(property).startsWith(NO_DUPLICATES))

const RUNS = 60

function searchFrom(world: World) {
  const targets = actionTargetsOf(world, ['web'])
  return search({
    begin: (seed) => ({ ...world, seed }),
    properties,
    actions: actionsFor(targets),
    recovery: healAllFaults(targets),
    runs: RUNS,
    seed: 7,
  })
}

test('a controller that ignores its own writes is caught, and the counterexample shrinks and replays', () => {
  breakReplicaSetController()
  const world = begin()
  const { found } = searchFrom(world)
  expect(found?.broken[0]?.sentence ?? 'nothing').toContain(NO_DUPLICATES)
  expect(found!.plan.length).toBeLessThanOrEqual(3)
  expect(found!.shrinks).toBeGreaterThan(0)
  expect(formatCounterexample(found!)).toMatch(/^seed \d+, then:\n[\s\S]*broken: a ReplicaSet never[\s\S]*because: /)
  const replayed = runPlan(
    indexProperties(properties),
    { ...world, seed: found!.seed },
    found!.plan,
    healAllFaults(actionTargetsOf(world, ['web'])),
  )
  expect(replayed.violations.map(reported)).toEqual(found!.broken)
})

test('a lost response does not excuse later duplicates', () => {
  const scaleTo = (replicas: number) =>
    ({ type: 'line/entered', terminal: 'main', line: `kubectl scale deployment web --replicas=${replicas}` }) as const
  const losing = act(begin(), { type: 'requests/lost', client: 'replicaset-controller', count: 1, responseOnly: true })
  const world = run(act(losing, scaleTo(1)), losing.now + minutes(1))
  expect(world.faults.lostResponses).toBeDefined()
  breakReplicaSetController()
  const plan = [
    { after: 0, fact: { type: 'watch/stalled', client: 'kube-scheduler' } as const },
    { after: 0, fact: scaleTo(3) },
    { after: 200, fact: { type: 'watch/resumed', client: 'kube-scheduler' } as const },
  ]
  const { violations } = runPlan(
    indexProperties(properties),
    world,
    plan,
    healAllFaults(actionTargetsOf(world, ['web'])),
  )
  expect(violations[0]?.description).toContain(NO_DUPLICATES)
})

test('the correct controller passes', () => {
  const report = searchFrom(begin())
  expect(report.found && formatCounterexample(report.found)).toBeUndefined()
  expect(report.runs).toBe(RUNS)
  expect(report.facts).toBeGreaterThan(1000)
})
