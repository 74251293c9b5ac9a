/** The form in which the cause of an outage is put into words. Fields and values stand between backticks. */

import type { IncidentCause } from '../traffic/causes.ts'

export type AnyOutageCause = IncidentCause['cause']

/** How a report refers to things. */
export interface Naming {
  /** The workload or Service at which the failure begins. */
  readonly workload: string
  /** The subject of a clause: the workload, or `it`. It is empty in a finding, whose message follows the title of its object. */
  readonly who: string
  /** ` of web`. It is empty if the report has just named the workload. */
  readonly of: string
  readonly quote: (name: string) => string
  /** Another object, from its title. */
  readonly titled: (title: string) => string
}

/** Baselines hold digests of the messages of scenarios, so for a `DisruptionCause`, `reason` and `result` must keep their words. */
export interface OutageText {
  /** A clause that says what is wrong. */
  readonly reason: string
  /** The rest of the sentence. A report that has already stated the harm leaves it out. */
  readonly result?: string
  /** Advice that has not been tried. */
  readonly fix: string
  readonly chinese: readonly [statement: string, fix: string]
}

type OutageTexts = {
  readonly [Type in AnyOutageCause['type']]?: (
    cause: AnyOutageCause & { readonly type: Type },
    naming: Naming,
  ) => OutageText
}

export type Describe = (cause: never, naming: Naming) => OutageText

/** Checks each entry against its own cause, and keeps only the keys in the type. */
export const outageTexts = <Table extends OutageTexts>(table: Table): Record<keyof Table, Describe> => table as never

/** `its Pods`, or `the Pods of web`. */
export const its = (noun: string, of: Naming['of']): string => (of ? `the ${noun}${of}` : `its ${noun}`)
