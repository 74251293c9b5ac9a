/** The public types of the expectations that `verify` shares with Checks. */
import type { Duration } from '../types.ts'

/** A condition, as in docs/check-file.md#conditions. It is a CEL expression, or a part of an object that some object must match. */
export type Condition = string | Readonly<Record<string, unknown>>

/**
 * An expectation, as you would write it in a Check. It has exactly one of the fields `always`, `never`, `sometimes`, `eventually`,
 * `stable`, `when`, `converges`, `steady` and `generate`. docs/check-file.md#expectations describes every field.
 */
export type Expectation = {
  readonly name?: string
  readonly because?: string
  readonly after?: string
} & (
  | { readonly always: Condition; readonly forEach?: string }
  | { readonly never: Condition; readonly forEach?: string }
  | { readonly sometimes: Condition; readonly forEach?: string }
  | { readonly eventually: Condition; readonly within?: Duration; readonly for?: Duration; readonly forEach?: string }
  | { readonly stable: Condition; readonly within?: Duration; readonly for?: Duration; readonly forEach?: string }
  | { readonly when: Condition; readonly then: Condition; readonly within?: Duration; readonly forEach?: string }
  | { readonly converges: true; readonly within?: Duration; readonly for?: Duration }
  | { readonly steady: string; readonly maxReversals?: number; readonly forEach?: string }
  | { readonly generate: string; readonly refused: true | string; readonly namespace?: string; readonly where?: string }
  | { readonly generate: string; readonly admitted: true; readonly namespace?: string; readonly where?: string }
)

/** A step of a plan for `verify` that holds back the later steps. It is judged like an expectation. */
export interface WaitStep {
  /**
   * The condition to wait for, once the earlier commands have finished.
   * @example wait: "rolledOut('deployment/web')"
   */
  readonly wait: Condition
  /**
   * The time after which `verify` throws.
   * @defaultValue '5m'
   * @example within: '1m'
   */
  readonly within?: Duration | undefined
}
