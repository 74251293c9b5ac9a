/**
 * Prints the result of a search as text or JSON, and returns the exit code. `kubefold explore` runs random simulations to find violations
 * of properties (invariants).
 */

import { linkFor } from '#shared/share-link.ts'
import { coverageGaps } from '../../engine/properties/coverage.ts'
import { type Counterexample, formatCounterexample } from '../../engine/properties/search.ts'
import { shellWord } from '../../engine/std/shell-word.ts'
import { EXIT, type ParsedArgs } from '../arguments/command.ts'
import { presetOf, seedOf } from '../arguments/world-flags.ts'
import { counterexampleJson, sharedJson } from './counterexample-json.ts'
import { coverageJson, coverageText, noViolationText } from './coverage.ts'
import type { RunRange } from './flags.ts'
import type { Exploration } from './search.ts'

/** The command that repeats these runs. */
function commandFor(args: ParsedArgs, { first, runs }: RunRange): string {
  const only = args.text('only')
  return [
    `kubefold explore --preset ${presetOf(args)} --seed ${seedOf(args)}`,
    ...(first === 0 ? [] : [`--first-run ${first}`]),
    `--runs ${runs}`,
    ...(only === undefined ? [] : [`--only ${shellWord(only)}`]),
  ].join(' ')
}

const reproduction = (args: ParsedArgs, { run = 0 }: Counterexample): string =>
  commandFor(args, { first: run, runs: 1 })

const repetitions = (args: ParsedArgs, { ranges }: Exploration): readonly string[] =>
  ranges.map((range) => commandFor(args, range))

const runCount = ({ ranges }: Exploration): number => ranges.reduce((sum, { runs }) => sum + runs, 0)

const rounded = (value: number): number => Math.round(value * 10) / 10

function throughputText(exploration: Exploration, args: ParsedArgs): string {
  const runs = runCount(exploration)
  const { facts, seconds } = exploration
  const line = `${runs} ${runs === 1 ? 'run' : 'runs'} and ${facts} facts in ${rounded(seconds)} s: ${rounded(runs / seconds)} runs per second`
  if (args.text('time') === undefined || exploration.found) return line
  return [`${line}\nTo repeat these runs:`, ...repetitions(args, exploration)].join('\n  ')
}

async function foundText({ found, shared, coverage }: Exploration, args: ParsedArgs): Promise<string> {
  if (!found) return noViolationText(coverage)
  return [
    formatCounterexample(found),
    `Shrunk in ${found.shrinks} steps. To reproduce it:\n  ${reproduction(args, found)}`,
    ...(shared ? [`To replay it in the browser:\n  ${await linkFor(shared, args.text('page')!)}`] : []),
  ].join('\n\n')
}

const explorationText = async (exploration: Exploration, args: ParsedArgs): Promise<string> =>
  [
    await foundText(exploration, args),
    coverageText(exploration.coverage, exploration.found !== undefined),
    throughputText(exploration, args),
  ].join('\n\n')

async function explorationJson(exploration: Exploration, args: ParsedArgs) {
  const runs = runCount(exploration)
  const { facts, seconds, found, shared } = exploration
  return {
    preset: presetOf(args),
    seed: seedOf(args),
    runs,
    facts,
    seconds: rounded(seconds),
    runsPerSecond: rounded(runs / seconds),
    repeat: repetitions(args, exploration),
    ...coverageJson(exploration.coverage),
    found: found
      ? {
          ...counterexampleJson(found),
          command: reproduction(args, found),
          ...(shared && { shared: sharedJson(shared), link: await linkFor(shared, args.text('page')!) }),
        }
      : null,
  }
}

/** Returns the exit code. */
export async function printExploration(exploration: Exploration, args: ParsedArgs, isJson: boolean): Promise<number> {
  console.log(
    isJson
      ? JSON.stringify(await explorationJson(exploration, args), null, 2)
      : await explorationText(exploration, args),
  )
  const lacksCoverage = args.isSet('require-coverage') && coverageGaps(exploration.coverage).length > 0
  return exploration.found || lacksCoverage ? EXIT.failed : EXIT.ok
}
