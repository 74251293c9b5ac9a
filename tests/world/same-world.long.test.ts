/**
 * Determinism tests: the same seed and actions give the same state however the run is batched, and random draws are
 * independent of each other.
 */
import { readFileSync, writeFileSync } from 'node:fs'
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { beginHistory } from '../../engine/cluster/history.ts'
import { act, run, step } from '../../engine/cluster/run.ts'
import type { World } from '../../engine/cluster/world.ts'
import { type Cluster, cluster, hashWorld } from '../../engine/index.ts'
import { minutes } from '../../engine/std/time.ts'
import { busyInitialWorld, runBusyScenario } from './busy-scenario.ts'
import { fixedScenario } from './fixed-scenario.ts'

const busyHash = (seed: number, batch?: number): string =>
  hashWorld(runBusyScenario(beginHistory('busy', seed, busyInitialWorld(seed)), batch).world)

test('the final state does not depend on the batch size', () => {
  const whole = busyHash(7)
  for (const batch of [1, 100, 1000]) expect(busyHash(7, batch)).toBe(whole)
})

test('another seed gives another world', () => {
  expect(hashWorld(beginRollout(8))).not.toBe(hashWorld(beginRollout(7)))
})

/** A cluster just after `kubectl create deployment`. */
const beginRollout = (seed: number): World =>
  act(busyInitialWorld(seed), {
    type: 'line/entered',
    terminal: 'main',
    line: 'kubectl create deployment web --image=nginx:1.27 --replicas=5',
  })

test('two interleaved simulations end in the same states as when run separately', () => {
  const [first, second] = [1, 2].map(beginRollout) as [World, World]
  const end = first.now + minutes(3)
  const alone = [first, second].map((world) => hashWorld(run(world, end)))
  let left = first
  let right = second
  for (let facts = 0; facts < 100; facts++) [left, right] = [step(left), step(right)]
  expect([left, right].map((world) => hashWorld(run(world, end)))).toEqual(alone)
})

/** The hash is committed, so that other JavaScript engines can be checked against it. */
test('the fixed scenario ends with the committed hash', () => {
  const hashFile = new URL('./hash.json', import.meta.url)
  const { world, facts } = fixedScenario()
  const now = { facts, hash: hashWorld(world) }
  if (process.env.UPDATE) writeFileSync(hashFile, `${JSON.stringify(now, null, 2)}\n`)
  expect(now).toEqual(JSON.parse(readFileSync(hashFile, 'utf8')))
})

type WithVolumes = { readonly spec: { readonly volumes: readonly { readonly name: string }[] } }

/** The random values that the API server generates for each Pod: its name, UID and token volume name. */
const generatedValues = ({ list }: Cluster, prefix: string): readonly string[] =>
  list('pods', 'default')
    .filter(({ metadata }) => metadata.name.startsWith(prefix))
    .map((pod) => `${pod.metadata.name} ${pod.metadata.uid} ${(pod as WithVolumes).spec.volumes[0]!.name}`)

const rollOut = (target: Cluster): readonly string[] => {
  target.run('kubectl create deployment web --image=nginx:1.27 --replicas=3')
  target.settle()
  return generatedValues(target, 'web-')
}

test('names, uids and token volumes of the Pods of a Deployment do not depend on other Deployments', () => {
  const base = cluster({ nodes: 3, seed: 11 })
  const undisturbed = rollOut(base.fork())
  expect(undisturbed).toHaveLength(3)
  const disturbance = fc.record({
    name: fc.constantFrom('a', 'other', 'zebra'),
    replicas: fc.integer({ min: 1, max: 5 }),
  })
  fc.assert(
    fc.property(disturbance, ({ name, replicas }) => {
      const disturbed = base.fork()
      disturbed.run(`kubectl create deployment ${name} --image=redis:7 --replicas=${replicas}`)
      disturbed.settle()
      expect(generatedValues(disturbed, `${name}-`)).toHaveLength(replicas)
      expect(rollOut(disturbed)).toEqual(undisturbed)
    }),
    { numRuns: 8, seed: 1 },
  )
})

test('an object recreated with the same name gets a new UID', () => {
  const { run, get } = cluster({ nodes: 1, seed: 3 })
  const uids = [1, 2, 3].map((time) => {
    run('kubectl create namespace lab; kubectl create configmap settings -n lab')
    const { uid } = get('configmaps', 'lab/settings')!.metadata
    run(time === 1 ? 'kubectl delete configmap settings -n lab' : 'kubectl delete namespace lab')
    return uid
  })
  expect(new Set(uids).size).toBe(3)
})
