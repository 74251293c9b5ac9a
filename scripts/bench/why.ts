/** The benchmark goal of `why`: its slowest answer in the lessons' clusters. */
import { execFileSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import type { AnswerTime } from '../../tests/bench/why.ts'
import type { Goal } from './goal.ts'

const PROGRAM = fileURLToPath(new URL('../../tests/bench/why.ts', import.meta.url))

export const WHY_GOAL: Goal = {
  name: 'why',
  title: 'the slowest answer of why in a lesson’s cluster',
  unit: ' ms',
  better: 'lower',
  must: 100,
  stretch: 50,
  async measure({ rounds }, onProgress) {
    const runs = Array.from({ length: rounds }, (_, round) => {
      onProgress(`the lessons, round ${round + 1}`)
      return JSON.parse(execFileSync(process.execPath, [PROGRAM], { encoding: 'utf8' })) as readonly AnswerTime[]
    })
    const best = runs[0]!.map(({ lesson }, at) => ({ lesson, millis: Math.min(...runs.map((run) => run[at]!.millis)) }))
    const sorted = best.toSorted((one, other) => one.millis - other.millis)
    const worst = sorted.at(-1)!
    const median = sorted[Math.floor(sorted.length / 2)]!.millis.toFixed(1)
    return {
      value: worst.millis,
      details: `${worst.lesson}; the median of ${best.length} is ${median}; the first, with cold code, ${best[0]!.millis.toFixed(0)}`,
    }
  },
}
