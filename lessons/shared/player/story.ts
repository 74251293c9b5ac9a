/**
 * Words the heading of the player: the verdict of a run, the title of the expectation that decides it, and a summary. For example:
 *
 *     web has at least 2 ready Pods    Broken
 *     At 5m, for 200ms · found in run 14 · shrunk from 6 faults to 2
 */
import type { PropertyTrack, RecordedRun, RunOrigin } from '#engine/check/model/runs/recorded-run.ts'
import type { Language } from '#engine/diagnosis/text/cause-text.ts'
import type { Millis } from '#engine/std/time.ts'
import { timeText } from './parts.ts'
import { brokenPropertyOf, expectationsOf, periodsOf, violationPeriodOf } from './run.ts'
import type { PlayerStrings } from './strings.ts'

/** The state in whose style each verdict is shown. The order matters: it goes from the worst verdict to the best. */
export const VERDICT_LOOKS = { broken: 'broken', undecided: 'waiting', 'not reached': 'idle', held: 'holds' } as const

export interface Headline {
  readonly verdict: PropertyTrack['verdict']
  readonly verdictText: string
  readonly title: string
  readonly summary: string
}

/** When the expectation broke and for how long, such as "At 5m, for 200ms". Undefined if it never did. */
function violationText(run: RecordedRun, property: PropertyTrack, strings: PlayerStrings): string | undefined {
  const period = violationPeriodOf(run, property)
  if (!period) return undefined
  const textOf = (time: Millis): string => timeText(time, strings.language)
  const at = run.frames.times[period.from]!
  const length = run.frames.times.at(period.until ?? -1)! - at
  const wait = periodsOf(property).find(({ type, until }) => type === 'waiting' && until === period.from)
  if (property.deadline && wait && period.until !== undefined)
    return strings.missedDeadline(textOf(at), textOf(at + length - run.frames.times[wait.from]!))
  if (length === 0) return strings.brokenAt(textOf(at))
  return period.until === undefined ? strings.brokenFrom(textOf(at)) : strings.brokenFor(textOf(at), textOf(length))
}

/** A run has the worst verdict of its expectations. `before` is the same plan before a change, and `origin` the search that found the run. */
export function headlineOf(
  run: RecordedRun,
  before: RecordedRun | undefined,
  origin: RunOrigin | undefined,
  strings: PlayerStrings,
): Headline {
  const verdicts = Object.keys(VERDICT_LOOKS) as Headline['verdict'][]
  const verdict =
    verdicts.find((one) => expectationsOf(run).some((property) => property.verdict === one)) ?? 'undecided'
  const judged = expectationsOf(run).filter((property) => property.verdict === verdict)
  const broken = brokenPropertyOf(run)
  const cured = verdict === 'held' && before ? brokenPropertyOf(before) : undefined
  const named = broken ?? cured ?? (judged.length === 1 ? judged[0] : undefined)
  const found = broken && !before ? origin : undefined
  const times = broken ? periodsOf(broken).filter(({ type }) => type === 'broken').length : 0
  const facts = [
    broken && violationText(run, broken, strings),
    times > 1 && strings.brokenTimes(times),
    judged.find(({ reason }) => reason)?.reason?.[strings.language],
    found && strings.foundIn(found.run),
    found && found.faultsBeforeShrinking > found.faults && strings.shrunk(found.faultsBeforeShrinking, found.faults),
  ]
  return {
    verdict,
    verdictText: strings.verdicts[verdict],
    title: named?.title[strings.language] ?? strings.properties(judged.length),
    summary: facts.filter(Boolean).join(' · '),
  }
}

export const causeOf = ({ shortCause, cause }: RecordedRun, language: Language): string | undefined =>
  (shortCause ?? cause)?.[language]
