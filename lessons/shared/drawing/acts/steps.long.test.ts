/** How the acts of a real run are divided into steps. */
import { expect, test } from 'vitest'
import '#engine/parts/index.ts'
import { clusterWith, runAfter } from '#engine/cluster/acts/run-fixtures.ts'
import { allPods, type World } from '#engine/cluster/world.ts'
import { stepsIn } from './steps.ts'

const START = clusterWith('two-nodes', 'kubectl create deployment web --image=nginx:1.27')
const { transitions } = runAfter(START, 'kubectl scale deployment web --replicas=4', 10_000)

const podsIn = (world: World, hasNode: boolean): number =>
  allPods(world).filter(({ metadata, spec }) => metadata.namespace === 'default' && Boolean(spec.nodeName) === hasNode)
    .length

test('acts of one type are one step although their chains overlap, and the numbers go on', () => {
  const steps = stepsIn(transitions, ({ action }) => ['scale', 'create', 'bind'].includes(action.type), 6)
  expect(
    steps.map(({ number, acts }) => `${number}. ${acts[0]!.actor.name} ${acts[0]!.action.type} ${acts.length}`),
  ).toEqual([
    '7. kubectl scale 1',
    '8. deployment-controller scale 1',
    '9. replicaset-controller create 3',
    '10. kube-scheduler bind 3',
  ])
})

test('a step is drawn with those of its immediate effects that have no step of their own', () => {
  const [step, ...others] = stepsIn(transitions, ({ action }) => action.type === 'create')
  expect(others).toEqual([])
  expect([podsIn(step!.before, true), podsIn(step!.after, true), podsIn(step!.after, false)]).toEqual([1, 4, 0])
})

test('the same act at a later time is another step', () => {
  const later = runAfter(transitions.at(-1)!.after, 'sleep 1; kubectl scale deployment web --replicas=5', 10_000)
  const steps = stepsIn([...transitions, ...later.transitions], ({ action }) => action.type === 'create')
  expect(steps.map(({ acts }) => acts.length)).toEqual([3, 1])
})
