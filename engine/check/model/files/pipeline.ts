/**
 * A repository's pipeline is what its Makefiles, scripts, CI workflows and Skaffold and Tilt files do with `helm`, `kubectl`, `kustomize` and
 * `envsubst`. `load/pipeline/` reads it without running anything. Paths are those of the `FileTree`.
 */

import type { Doubt } from '../findings/doubt.ts'
import type { Place } from '../findings/finding.ts'
import type { SetFlag } from './set-flags.ts'

/** A command that installs, applies, builds or renders a source. One with several sources gives one of these for each. */
export interface SourceCommand {
  readonly place: Place
  /** The tool and its subcommand, such as `helm upgrade`. It has no arguments, which may be secret. */
  readonly name: string
  readonly type: 'manifests' | 'kustomize' | 'helm'
  /** The existing files or folders that it may name. A variable without a known value matches any name, so there may be several. */
  readonly paths: readonly string[]
  /** Whether it names a source in the repository that could not be worked out, so that it may deploy any of its type. */
  readonly hasUnknownPath: boolean
  /**
   * Whether a path or a values file was only found by matching a variable without a known value, as in `values-$STAGE.yaml`. A chart has
   * one command for each match, in which the variable has the same value everywhere.
   */
  readonly isGuess: boolean
  readonly isRecursive: boolean
  /** Whether it only prints or validates, as `helm template`, `helm lint` and a dry run do, and its output reaches no `kubectl apply`. */
  readonly isDryRun: boolean
  /** Whether `envsubst`, `sed`, `yq` or another program edits the text before it is applied. */
  readonly isEdited: boolean
  /** What was not understood in the command, or before it. */
  readonly doubts?: readonly Doubt[]
  readonly namespace?: string
  /** The namespace is written in a flag of kubectl, which refuses an object that names another. */
  readonly requiresNamespace?: true
  readonly release?: string
  /** The values files that exist, in order. */
  readonly values: readonly string[]
  /** The values files that it names in the repository, and that neither exist nor are ignored by git. */
  readonly missingValues?: readonly string[]
  /** The flags whose keys and values are both known. */
  readonly set: readonly SetFlag[]
  /** The keys, such as `image.tag`, that get a value which is not known, or is a credential. */
  readonly unknownKeys: readonly string[]
  /** Whether it has values of which not even the keys are known, such as a generated file. */
  readonly hasUnknownValues: boolean
  /** The known values of the variables that `envsubst` replaces. */
  readonly variables: Readonly<Record<string, string>>
}

/** An object that a command creates without a manifest in the repository, as `kubectl create configmap` and `--create-namespace` do. */
export interface CreatedObject {
  readonly place: Place
  readonly kind: string
  readonly name: string
  /** Absent if it is not known, or the kind has none. */
  readonly namespace?: string
}

/** A chart from outside the repository that a command installs. */
export interface RemoteInstall {
  readonly place: Place
  /** The name of a chart without its repository, such as `redis`. */
  readonly chart?: string
  readonly release?: string
  readonly namespace?: string
}

export interface Pipeline {
  readonly commands: readonly SourceCommand[]
  readonly createdObjects: readonly CreatedObject[]
  readonly remoteInstalls: readonly RemoteInstall[]
  /** The manifests that a program in the repository names and fills in, with the place that names each. */
  readonly templates: readonly { readonly path: string; readonly place: Place }[]
}
