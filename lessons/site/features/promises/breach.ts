/** Tells a learner what a run has broken. The promise keeps its place in the title, so a guard is introduced in a sentence. */
import type { RecordedRun } from '#engine/check/model/runs/recorded-run.ts'
import { brokenPropertyOf } from '#shared/player/run.ts'
import type { Language } from '../../platform/language.ts'
import { PROMISE_STRINGS } from './strings.ts'

/** Undefined if it is the promise itself that broke, or nothing. */
export function guardSentence(run: RecordedRun, language: Language): string | undefined {
  const broken = brokenPropertyOf(run)
  return broken && broken !== run.properties[0] ? PROMISE_STRINGS[language].guard(broken.title[language]) : undefined
}
