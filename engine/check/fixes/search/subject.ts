/** A subject is an application or a Check of one state of the files, as the search for fixes sees it. */
import type { JsonValue } from '../../../std/json-value.ts'
import type { ObjectChange, Patch } from '../../model/applications/remedy.ts'
import type { Finding } from '../../model/findings/finding.ts'
import type { Secrets } from '../../model/objects/secrets.ts'
import type { Fix } from '../../model/results/fix-result.ts'
import type { Target } from '../remedies/remedy.ts'
import type { Problem } from './problems.ts'
import type { SearchOutcome } from './search-outcome.ts'

/** An application, a Check or a kustomization, with the workloads that it deploys. */
export interface WorkloadSource {
  /** The same in every state of the files. */
  readonly id: string
  readonly name: string
  readonly targets: () => readonly Target[]
}

/**
 * `shared` edits a field where it is written, which may be a base. `own` edits only the folder of the kustomization. An
 * overlay gets a patch of its own if an edit of the base would harm another overlay, or if the command line names only
 * the overlay's folder.
 */
export type PatchScope = 'shared' | 'own'

export interface Subject extends WorkloadSource, Pick<Fix, 'type'> {
  /** What it deploys. If that is the same in two states of the files, so is its result. */
  readonly contents: JsonValue
  readonly secrets: Secrets
  /** Simulates it as it is, once. */
  readonly problems: () => readonly Problem[]
  /** @param accepted The keys of the problems that the user has accepted. */
  readonly search: (accepted: ReadonlySet<string>) => SearchOutcome
  readonly patchesFor: (changes: readonly ObjectChange[], scope: PatchScope) => readonly Patch[]
}

export interface Subjects {
  readonly subjects: readonly Subject[]
  /** What else may deploy the edited files. It is judged without a simulation. */
  readonly otherSources: (edited: readonly string[]) => readonly WorkloadSource[]
  /** The problems of the input that belong to no subject. */
  readonly findings: readonly Finding[]
}
