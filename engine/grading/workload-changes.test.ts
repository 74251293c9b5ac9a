import { expect, test } from 'vitest'
import '../parts/index.ts'
import { lazy } from '../std/cache.ts'
import { type Exercise, readExercise } from './exercise.ts'
import { gradeWorld } from './grade.ts'
import { beginExercise, gradingOf, typeLine } from './setup.ts'

const exercise = readExercise(`id: test/workload-changes
world: { nodes: 1 }
scene:
  command: >-
    kubectl create deployment web --image=nginx --image=redis --dry-run=client -o json |
    jq '.spec.template.metadata.annotations["kubectl.kubernetes.io/default-container"] = "redis"' | kubectl create -f -; sleep 30
tasks:
  logs:
    check: { command: kubectl logs deploy/web, contains: Redis }
  deletion:
    mode: edge
    check:
      any:
        - { deleted: { resource: pods, labels: { app: web } }, directly: true }
        - { deleted: { resource: replicasets.apps, labels: { app: web } }, directly: true }
`) as Exercise
const initial = lazy(() => beginExercise(exercise, {}))

function isMetAfter(task: string, command: string): boolean {
  const world = typeLine(initial(), `${command}; sleep 60`)
  const { tasks } = gradeWorld(exercise, world, gradingOf(exercise, initial(), world))
  return tasks.find(({ id }) => id === task)?.state === 'met'
}

test("a check uses the scene's default container after the learner has added a container", () => {
  const containers = [{ name: 'extra', image: 'busybox', command: ['sleep', '1d'] }]
  const patch = JSON.stringify({ spec: { template: { spec: { containers } } } })
  expect(isMetAfter('logs', `kubectl patch deployment web -p '${patch}'`)).toBe(true)
})

test.each([
  ['kubectl delete pods -l app=web', true],
  ['kubectl delete replicasets -l app=web --cascade=orphan', true],
  ['kubectl scale deployment web --replicas=0', false],
])('a direct deletion is recognized inside `any`: %s', (command, isMet) =>
  expect(isMetAfter('deletion', command)).toBe(isMet),
)
