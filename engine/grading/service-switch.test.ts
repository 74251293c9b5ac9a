import { expect, test } from 'vitest'
import '../parts/index.ts'
import { storeOf, type World } from '../cluster/world.ts'
import { compactedTo, recordCompaction } from '../etcd/store.ts'
import { lazy } from '../std/cache.ts'
import { type Exercise, readExercise } from './exercise.ts'
import { checkNow } from './grade.ts'
import { beginExercise, typeLine } from './setup.ts'

const exercise = readExercise(`id: test/switch
world: { nodes: 1 }
scene:
  command: >-
    kubectl run blue-1 --image=nginx -l app=web,slot=blue; kubectl run green-1 --image=nginx -l app=web,slot=green;
    kubectl expose pod blue-1 --name=web --port=80; sleep 30
tasks:
  only:
    check: { switched: { resource: services, name: web }, away: blue }
`) as Exercise
const initial = lazy(() => beginExercise(exercise, {}))

function compacted(world: World): World {
  let store = storeOf(world)
  while (compactedTo(store) < storeOf(world).revision) store = recordCompaction(store)
  return { ...world, server: { ...world.server, store } }
}

test.each([
  ['slot=blue', undefined, undefined],
  ['app=web', 'not-pinned', 'switch-unknown'],
  ['slot=red', 'switched-early', 'switch-unknown'],
])('a switch by way of %s keeps its verdict when the log is compacted', (selector, before, after) => {
  const world = typeLine(
    initial(),
    `for s in ${selector} slot=green; do kubectl set selector service web $s; sleep 5; done`,
  )
  const verdicts = [world, compacted(world)].map((one) => checkNow(one, initial(), exercise.tasks[0]!.check)?.says)
  expect(verdicts).toEqual([before, after])
})
