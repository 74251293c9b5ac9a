/** Answers the requests of the Invariants tab in the stage's worker. */
import type { CheckSource } from '#engine/check/model/run-plan.ts'
import { HOME } from '#engine/cluster/terminal/terminal.ts'
import { terminalOf } from '#engine/cluster/world.ts'
import { hasSorted } from '#engine/std/sorted.ts'
import type { Language } from '../../platform/language.ts'
import { type Session, TERMINAL } from '../../session/worker/session.ts'
import { conditionErrorOf } from '../conditions/errors.ts'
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

/** A file for the home directory, under a name that nothing there has. */
function newFile({ history }: Session, stem: string, text: string): { readonly path: string; readonly text: string } {
  const { files } = terminalOf(history.world, TERMINAL)
  let path = `${stem}.yaml`
  for (let number = 2; hasSorted(files, `${HOME}/${path}`); number++) path = `${stem}-${number}.yaml`
  return { path, text }
}

export const REQUESTS = {
  statuses(session: Session, invariants: readonly Invariant[], language: Language) {
    const end = performance.now() + SLICE_MILLIS
    return watch(session, invariants, language, () => performance.now() >= end)
  },
  error(_session: Session, text: string, language: Language) {
    const compiled = compileInvariant(text)
    return 'evaluate' in compiled ? undefined : conditionErrorOf(compiled, language)
  },
  suggestions: ({ history: { world } }: Session) => ({ names: conditionNamesOf(world), examples: examplesFor(world) }),
  guarantees: ({ viewedWorld }: Session) => evaluateGuarantees(viewedWorld),
  source: ({ history }: Session, set: InvariantSet) => sourceFrom(history, set),
  checkFile: (session: Session, set: InvariantSet) =>
    newFile(session, 'invariants', savedCheckText(session.history.world, set)),
  fixFile: (session: Session, before: CheckSource, fixed: CheckSource) =>
    newFile(session, 'fix', fixText(before, fixed)),
}

export interface InvariantsRequest {
  readonly name: keyof typeof REQUESTS
  readonly args: readonly unknown[]
}

export const answerInvariants = (session: Session, { name, args }: InvariantsRequest): unknown =>
  (REQUESTS[name] as (session: Session, ...args: readonly unknown[]) => unknown)(session, ...args)
