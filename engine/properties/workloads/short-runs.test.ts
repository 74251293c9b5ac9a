/** The short runs of the search fit today's workloads. */
import { expect, test } from 'vitest'
import '../../parts/index.ts'
import { generate, swarmWorld } from '../random-plans.ts'
import { WORKLOADS } from './catalog.ts'
import { linesOf } from './pilot.ts'
import { presetTask } from './preset-task.ts'
import { SINGLE_COMMANDS } from './single-commands.ts'

test.each(WORKLOADS)(
  '$name has the commands that are tried alone; if not, run `node scripts/write-points.ts`',
  (workload) => {
    const lines = SINGLE_COMMANDS.filter((command) => command.workload === workload.name).map(({ line }) => line)
    expect(lines).not.toEqual([])
    expect(linesOf(workload)).toEqual(expect.arrayContaining(lines))
  },
)

test('threads group each run by the world that it starts from, and the first runs prepare one for each workload', () => {
  const task = { ...presetTask('three-nodes'), seed: 1 }
  const runs = [...Array(200).keys()]
  const worlds = runs.map((run) => generate(task, run).seed)
  expect(runs.map((run) => swarmWorld(task, run))).toEqual(worlds)
  expect(new Set(worlds.slice(0, 100)).size).toBe(WORKLOADS.length)
})
