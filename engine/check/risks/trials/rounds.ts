/**
 * Chooses the fixes of several symptoms in rounds. Each round deploys the current fix of every symptom together, and a symptom that is
 * not cured moves on to its next fix. In the end, each fix that is left has passed with the final patch of its workload.
 */
import type { TrialVerdict } from './judge.ts'

export interface Attempt<Subject, Fix> {
  readonly subject: Subject
  /** The fixes that have not failed. The first is the current one. */
  readonly fixes: readonly Fix[]
  /** The key of the patch with which the current fix has passed. */
  readonly passedWith?: string
}

/** The experiment of a subject, with these fixes deployed. */
export interface Setup<Subject, Fix> {
  readonly subject: Subject
  readonly fixes: readonly Fix[]
}

export interface Laboratory<Subject, Fix> {
  /** Returns a verdict for each setup, or undefined if there was no time left for it. They are independent, so they may run side by side. */
  readonly judge: (setups: readonly Setup<Subject, Fix>[]) => readonly (TrialVerdict | undefined)[]
  /** Identifies the patch that the workload of `fix` gets from `all`. */
  readonly patchKey: (fix: Fix, all: readonly Fix[]) => string
}

type Attempts<Subject, Fix> = readonly Attempt<Subject, Fix>[]

const currentFixes = <Subject, Fix>(attempts: Attempts<Subject, Fix>): readonly Fix[] =>
  attempts.map(({ fixes }) => fixes[0]!)

function confirmedAmong<Subject, Fix>(
  attempts: Attempts<Subject, Fix>,
  { patchKey }: Laboratory<Subject, Fix>,
): Attempts<Subject, Fix> {
  const all = currentFixes(attempts)
  return attempts.filter(({ fixes, passedWith }) => passedWith === patchKey(fixes[0]!, all))
}

/** Returns the attempts that go on. */
function playRound<Subject, Fix>(
  attempts: Attempts<Subject, Fix>,
  due: Attempts<Subject, Fix>,
  { judge, patchKey }: Laboratory<Subject, Fix>,
): Attempts<Subject, Fix> {
  const all = currentFixes(attempts)
  const together = judge(due.map(({ subject }) => ({ subject, fixes: all })))
  const verdicts = new Map(due.map((one, index) => [one, together[index]]))
  const harmed = due.filter((one) => verdicts.get(one) === 'harms')
  // One harmful fix can spoil the runs of all, so a fix that passes alone stays. If all of them pass alone, the last gives way.
  const alone = all.length > 1 ? judge(harmed.map(({ subject, fixes }) => ({ subject, fixes: fixes.slice(0, 1) }))) : []
  const innocent = harmed.filter((_one, index) => alone[index] === 'cures')
  const hasCulprit = due.some((one) => verdicts.get(one) !== 'cures' && !innocent.includes(one))
  const spared = hasCulprit ? innocent : innocent.slice(0, -1)
  return attempts.flatMap((one): Attempts<Subject, Fix> => {
    const { subject, fixes } = one
    const verdict = verdicts.get(one)
    if (!verdicts.has(one)) return [one]
    if (spared.includes(one)) return [{ subject, fixes }]
    if (verdict === 'cures') return [{ ...one, passedWith: patchKey(fixes[0]!, all) }]
    return verdict && fixes.length > 1 ? [{ subject, fixes: fixes.slice(1) }] : []
  })
}

/** Returns the attempts that have passed. Those of an earlier call are run again only if their patch changes. */
export function tryTogether<Subject, Fix>(
  given: Attempts<Subject, Fix>,
  laboratory: Laboratory<Subject, Fix>,
): Attempts<Subject, Fix> {
  let attempts: Attempts<Subject, Fix> = given.filter(({ fixes }) => fixes.length > 0)
  for (;;) {
    const confirmed = confirmedAmong(attempts, laboratory)
    if (confirmed.length === attempts.length) return attempts
    const uncured = attempts.filter(({ passedWith }) => passedWith === undefined)
    // A patch may change again while a symptom is uncured, so the others are confirmed last.
    const due = uncured.length > 0 ? uncured : attempts.filter((one) => !confirmed.includes(one))
    attempts = playRound(attempts, due, laboratory)
  }
}
