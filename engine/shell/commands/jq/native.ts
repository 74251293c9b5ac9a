/** The interface of the builtins that are written in TypeScript and have exactly one output. */
import type { Budget } from '../../../std/budget.ts'
import type { Json, JsonObject } from './json.ts'

/** What a program can observe and affect outside itself. */
export interface Runtime {
  readonly budget: Budget
  readonly regexBudget: Budget
  /** The patterns whose compilation has been counted in the budget. */
  readonly compiledPatterns: Set<string>
  readonly environment: JsonObject
  readonly unixSeconds: () => number
  readonly nextInput: () => Json | undefined
  readonly inputPosition: () => { readonly file: string | null; readonly line: number }
  readonly writeError: (text: string) => void
}

export type NativeFunction = (input: Json, args: readonly Json[], runtime: Runtime) => Json

/** Keyed by name and arity: `has/1`. */
export type NativeFunctions = Readonly<Record<string, NativeFunction>>
