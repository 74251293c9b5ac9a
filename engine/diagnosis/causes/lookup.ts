/**
 * Reads the catalogue of causes.
 *
 * Importing this file imports every text and every remedy. Code that a page loads before anything has gone wrong therefore calls
 * `diagnosisPart()` instead. A file that a remedy imports cannot import this one, because that would be a cycle.
 */

import type { Cause } from '../model/cause.ts'
import { type Chain, rootOf } from '../model/chain.ts'
import { CAUSES } from './catalogue.ts'
import type { CauseDefinition, Reporting } from './definition.ts'

/** The entry of a cause in the catalogue. Its type allows any cause, but its functions must get only a cause of the same type. */
export const definitionOf = ({ type }: Cause): CauseDefinition => CAUSES[type] as CauseDefinition

/** Whether a root cause is no fault, and passes by itself: something is only starting or ending. */
export const isTransient = (cause: Cause): boolean => definitionOf(cause).isTransient === true

/** False for a chain that ends in something that is only starting or ending. */
export const isFault = (chain: Chain): boolean => !isTransient(rootOf(chain).cause)

/** Whether the `fix` sentence of a cause asks for nothing beyond its remedies. */
export const remediesExhaustFix = (cause: Cause): boolean => definitionOf(cause).remediesExhaustFix === true

export const isConcludedFromBehaviour = (cause: Cause): boolean => definitionOf(cause).isConcludedFromBehaviour === true

/** How `kubefold check` reports this root cause when it diagnoses its whole simulated cluster. Undefined if it does not. */
export function reportingOf(cause: Cause): Reporting | undefined {
  const { reporting } = definitionOf(cause)
  return (reporting?.appliesTo?.(cause) ?? true) ? reporting : undefined
}

/** Undefined if a report on a real cluster has no remark about this cause. */
export function remarkReasonOf(cause: Cause): 'surprising' | 'deliberate' | undefined {
  const { remark } = definitionOf(cause)
  return (remark?.appliesTo?.(cause) ?? true) ? remark?.reason : undefined
}
