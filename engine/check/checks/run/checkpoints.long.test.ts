import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { presetWorld } from '../../../cluster/presets/presets.ts'
import { readCheckFile } from '../file/read-check.ts'
import type { CheckRun, GeneratedStep, InitialState } from './check-run.ts'
import { checkpointStore } from './checkpoints.ts'
import { runOnce } from './run.ts'

const { check } = readCheckFile({
  apiVersion: 'kubefold/v1',
  kind: 'Check',
  metadata: { name: 'a' },
  spec: {
    duration: '40s',
    steps: [
      { name: 'create', after: '5s', run: 'kubectl create deploy web --image=nginx:1.27 --replicas=2; sleep 8' },
      { after: '5s', fault: 'NodeCrash', target: 'node-1', duration: '10s' },
      { after: '15s', run: 'kubectl scale deploy web --replicas=1' },
    ],
    expect: [
      { eventually: 'pods.size() > 0', after: 'create', for: '4s' },
      { eventually: 'true', after: 'lastFault', for: '3s' },
      { steady: 'pods.size()', maxReversals: 9 },
    ],
  },
})

const outcomeOf = ({ world, monitors, actions, injected, problems }: CheckRun) => ({
  at: [world.now, world.factCount, world.server.store.revision],
  monitors: monitors.map(({ openedAt, since, isReached, extremes }) => [openedAt, since, isReached, extremes]),
  actions,
  injected,
  problems,
})

test('a run that resumes from a checkpoint equals one from the start, and skips the shared facts', () => {
  const initial = { world: presetWorld('two-nodes', 1), applied: [] } as unknown as InitialState
  const checkpoints = checkpointStore<CheckRun>()('')
  const facts = { whole: 0, resumed: 0 }
  // The times of a step, of a repair, of a deadline, and some in between.
  for (const at of [5_000, 5_100, 10_000, 7_000, 20_000, 17_000, 20_000, 25_000, 0]) {
    const faults: GeneratedStep[] = [{ at, fault: 'NodeCrash', target: 'node-2', duration: 2_000 }]
    const whole = runOnce(check!, initial, faults, { onFact: () => facts.whole++ })
    const resumed = runOnce(check!, initial, faults, { onFact: () => facts.resumed++ }, checkpoints)
    expect(outcomeOf(resumed)).toEqual(outcomeOf(whole))
  }
  expect(facts.resumed).toBeLessThan(facts.whole)
})
