/** The types of what `spec.vary` names, once it has been found among the inputs of a Check. */
import type { World } from '../../../cluster/world.ts'
import type { VariationMistake } from '../../findings/checks/invalid-variation.ts'
import type { Environment } from '../../model/applications/environment.ts'
import type { CheckFile } from '../file/check-file.ts'
import type { LoadedInputs } from '../inputs/inputs.ts'

/** Everything that a value can change. */
export interface CheckSetup {
  readonly check: CheckFile
  readonly inputs: LoadedInputs
  readonly environment: Environment
}

export interface WrittenSetup extends CheckSetup {
  /** The path of the Check's file. */
  readonly file: string
  readonly inputsOf: (check: CheckFile) => LoadedInputs
}

export interface VariedTarget {
  /** Undefined if the files leave it unset, or give a range. */
  readonly written: number | undefined
  readonly at: (value: number) => CheckSetup
  /** The value that the cluster has, as text. Undefined while the object that holds it does not exist. */
  readonly valueIn?: (world: World) => string | undefined
  /** A step of the Check sets another value. */
  readonly isReplacedByStep?: boolean
  /** For a value that has an effect only if something in the cluster uses it. */
  readonly usage?: { readonly isUsedIn: (world: World) => boolean; readonly reasonIfUnused: string }
}

export type ResolvedTarget = VariedTarget | { readonly mistake: VariationMistake }
