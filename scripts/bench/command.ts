/**
 * The benchmark goals of the command's start-up, and of its searches against those of an earlier commit. To measure a
 * small difference, run both versions at the same time on one core (`taskset -c 0`), and compare their CPU times.
 */
import { SHOP_CHECK } from '../../tests/bench/shop-check.ts'
import { type Command, compare, inputFile, installedCommand, manifestFile } from './check.ts'
import type { Goal } from './goal.ts'

const EXPLORE_RUNS = 1000
const CHECK_RUNS = 300

/** A command that takes a fraction of a second needs more rounds. */
const SHORT_ROUNDS = 5

function startUpGoal(name: string, must: number, flags: readonly string[]): Goal {
  const title = ['check', ...flags].join(' ')
  return {
    ...{ name, title: `${title} on 35 objects against node -e 0`, unit: 'x', better: 'lower', must, stretch: must / 2 },
    async measure({ node, rounds }, onProgress) {
      const check = { name: title, argv: [node, installedCommand(), 'check', manifestFile(1), ...flags] }
      return compare(check, { name: 'node -e 0', argv: [node, '-e', '0'] }, rounds * SHORT_ROUNDS, onProgress)
    },
  }
}

const onOneThread = (args: readonly string[]): readonly string[] =>
  args[0] === 'render' ? args : [...args, '--jobs=1']

/** Measures a command against `--before`: as a speed-up if higher is better, and otherwise as a cost. */
export function goalAgainstBefore(
  goal: Omit<Goal, 'unit' | 'measure'>,
  argumentsOf: () => readonly string[],
  options: Pick<Command, 'mustPass'> = {},
): Goal {
  const command = (name: string, clone?: string): Command => ({
    name,
    argv: [process.execPath, installedCommand(clone), ...onOneThread(argumentsOf())],
    ...options,
  })
  return {
    ...goal,
    unit: 'x',
    async measure({ before, rounds }, onProgress) {
      if (!before) return { value: undefined, details: 'not measured: give --before DIR' }
      const earlier = command('before', before)
      const now = command('now')
      return goal.better === 'higher'
        ? compare(earlier, now, rounds, onProgress)
        : compare(now, earlier, rounds, onProgress)
    },
  }
}

function speedUpGoal(name: string, title: string, argumentsOf: () => readonly string[]): Goal {
  const goal = { name, title: `${title}: speed-up over --before`, better: 'higher', must: 3, stretch: 5 } as const
  return goalAgainstBefore(goal, argumentsOf, { mustPass: true })
}

export function shopCheckArguments(): readonly string[] {
  return ['check', inputFile('shop-check.yaml', SHOP_CHECK), `--runs=${CHECK_RUNS}`]
}

/** New rules must not make a plain check noticeably slower. */
const CHECK_COST_GOAL = goalAgainstBefore(
  { name: 'check-cost', title: 'check on 490 objects against --before', better: 'lower', must: 1.05, stretch: 1 },
  () => ['check', manifestFile(14)],
)

export const COMMAND_GOALS: readonly Goal[] = [
  startUpGoal('small-static', 5, ['--static']),
  startUpGoal('small-check', 8, []),
  speedUpGoal('explore-speedup', `${EXPLORE_RUNS} runs of explore`, () => ['explore', `--runs=${EXPLORE_RUNS}`]),
  speedUpGoal('check-speedup', `${CHECK_RUNS} runs of a Check on 35 objects`, shopCheckArguments),
  CHECK_COST_GOAL,
]
