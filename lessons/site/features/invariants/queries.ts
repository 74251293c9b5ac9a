/** What the Invariants tab asks the cluster's worker. */
import type { CheckSource } from '#engine/check/model/runs/run-plan.ts'
import { HOME } from '#engine/cluster/terminal/terminal.ts'
import { terminalOf } from '#engine/cluster/world.ts'
import { hasSorted } from '#engine/std/sorted.ts'
import type { Language } from '../../platform/language.ts'
import { type Session, TERMINAL } from '../../session/worker/session.ts'
import { type ConditionError, conditionErrorOf } from '../conditions/errors.ts'
import { conditionNamesOf } from '../conditions/names.ts'
import type { Invariant, InvariantSet } from './model.ts'
import { fixText, savedCheckText, sourceFrom } from './worker/check-files.ts'
import { examplesFor } from './worker/examples.ts'
import { evaluateGuarantees } from './worker/guarantees.ts'
import { compileInvariant } from './worker/monitor.ts'
import { createWatch } from './worker/watch.ts'

/** A longer replay goes on with the next request, so that the terminal stays usable. */
const SLICE_MILLIS = 80

const watch = createWatch()

interface NewFile {
  readonly path: string
  readonly text: string
}

/** A file for the home directory, under a name that nothing there has. */
function newFile({ history }: Session, stem: string, text: string): NewFile {
  const { files } = terminalOf(history.world, TERMINAL)
  let path = `${stem}.yaml`
  for (let number = 2; hasSorted(files, `${HOME}/${path}`); number++) path = `${stem}-${number}.yaml`
  return { path, text }
}

export function statuses(
  session: Session,
  invariants: readonly Invariant[],
  language: Language,
): ReturnType<typeof watch> {
  const end = performance.now() + SLICE_MILLIS
  return watch(session, invariants, language, () => performance.now() >= end)
}

export function error(_session: Session, text: string, language: Language): ConditionError | undefined {
  const compiled = compileInvariant(text)
  return 'evaluate' in compiled ? undefined : conditionErrorOf(compiled, language)
}

interface Suggestions {
  readonly names: ReturnType<typeof conditionNamesOf>
  readonly examples: ReturnType<typeof examplesFor>
}

export const suggestions = ({ history: { world } }: Session): Suggestions => ({
  names: conditionNamesOf(world),
  examples: examplesFor(world),
})

export const guarantees = ({ viewedWorld }: Session): ReturnType<typeof evaluateGuarantees> =>
  evaluateGuarantees(viewedWorld)

export const source = ({ history }: Session, set: InvariantSet): CheckSource => sourceFrom(history, set)

export const checkFile = (session: Session, set: InvariantSet): NewFile =>
  newFile(session, 'invariants', savedCheckText(session.history.world, set))

export const fixFile = (session: Session, before: CheckSource, fixed: CheckSource): NewFile =>
  newFile(session, 'fix', fixText(before, fixed))
