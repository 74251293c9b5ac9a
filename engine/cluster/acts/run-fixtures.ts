/** Small runs of a real cluster, for the tests of acts and waits. */
import type { Millis } from '../../std/time.ts'
import type { Fact } from '../fact.ts'
import { advanceHistory, applyAction, beginHistory } from '../history.ts'
import { presetWorld } from '../presets/presets.ts'
import { type Transition, transitionsSince } from '../replay-steps.ts'
import type { World } from '../world.ts'
import type { Act } from './act.ts'
import { actsOf } from './acts.ts'

export interface SmallRun {
  readonly world: World
  readonly transitions: readonly Transition[]
  readonly acts: readonly Act[]
}

/** `cause` is a fact, or a line that the user enters. */
export function runAfter(start: World, cause: string | Fact, millis: Millis): SmallRun {
  const fact: Fact = typeof cause === 'string' ? { type: 'line/entered', terminal: 'main', line: cause } : cause
  const history = advanceHistory(applyAction(beginHistory('test', 0, start), fact), start.now + millis)
  const transitions = [...transitionsSince(start, history)]
  return { world: history.world, transitions, acts: transitions.flatMap(actsOf) }
}

/** A cluster a minute after each of these commands. */
export const clusterWith = (preset: string, ...lines: readonly string[]): World =>
  lines.reduce((world, line) => runAfter(world, line, 60_000).world, presetWorld(preset, 0)!)

/** The command that creates the Pod `web`, with nginx unless `container` says otherwise. */
export function createPod(container: object, spec: object = {}): string {
  const containers = [{ name: 'web', image: 'nginx:1.27', ...container }]
  const metadata = { name: 'web', labels: { app: 'web' } }
  return `echo '${JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata, spec: { containers, ...spec } })}' | kubectl apply -f -`
}
