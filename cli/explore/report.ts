/** The result of `kubefold explore`, as text and as JSON. */
import type { Coverage } from '../../engine/check/properties/coverage.ts'
import { formatCounterexample, type SearchReport } from '../../engine/check/properties/search.ts'
import type { Shared } from '../../engine/cluster/history.ts'
import { linkFor } from '../../lessons/site/page/link.ts'
import { shellWord } from '../shell-word.ts'
import { coverageJson, coverageText, noViolationText } from './coverage.ts'

export interface Exploration {
  readonly report: SearchReport
  readonly coverage: Coverage
  readonly seconds: number
  readonly preset: string
  readonly seed: number
  /** The value of `--runs`. It does not include the runs for shrinking. */
  readonly runs: number
  readonly only: string | undefined
  readonly page: string
  readonly shared: Shared | undefined
}

/** The command that reproduces the result. */
function commandFor({ runs, preset, seed, only }: Exploration): string {
  const words = ['kubefold explore', `--preset ${preset}`, `--seed ${seed}`, `--runs ${runs}`]
  return [...words, ...(only === undefined ? [] : [`--only ${shellWord(only)}`])].join(' ')
}

const rounded = (value: number): number => Math.round(value * 10) / 10

function throughputText({ report, seconds }: Exploration): string {
  return `${report.runs} runs and ${report.facts} facts in ${rounded(seconds)} s: ${rounded(report.runs / seconds)} runs per second`
}

async function foundText(exploration: Exploration): Promise<string> {
  const { report, shared, page } = exploration
  if (!report.found) return noViolationText(exploration.coverage)
  const link = shared ? await linkFor(shared, page) : ''
  return [
    formatCounterexample(report.found),
    `Shrunk in ${report.found.shrinks} steps. To reproduce it:\n  ${commandFor(exploration)}`,
    `To replay it in the browser:\n  ${link}`,
  ].join('\n\n')
}

export const explorationText = async (exploration: Exploration): Promise<string> =>
  [
    await foundText(exploration),
    coverageText(exploration.coverage, exploration.report.found !== undefined),
    throughputText(exploration),
  ].join('\n\n')

export async function explorationJson(exploration: Exploration) {
  const { report, seconds, shared, page, seed, preset } = exploration
  return {
    preset,
    seed,
    runs: report.runs,
    facts: report.facts,
    seconds: rounded(seconds),
    runsPerSecond: rounded(report.runs / seconds),
    ...coverageJson(exploration.coverage),
    found: report.found
      ? {
          ...report.found,
          command: commandFor(exploration),
          ...(shared && { shared, link: await linkFor(shared, page) }),
        }
      : null,
  }
}
