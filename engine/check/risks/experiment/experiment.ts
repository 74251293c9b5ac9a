/**
 * An experiment is a Check that `kubefold risks` generates: some steps, and watches that say what must hold meanwhile. A watch that is
 * violated names its suspects, which are the possible causes. A trial of their fixes then decides among them.
 */

import type { World } from '../../../cluster/world.ts'
import type { WorkloadSymptom } from '../../../diagnosis/outages/explain.ts'
import type { JsonObject } from '../../../std/json-value.ts'
import type { Millis } from '../../../std/time.ts'
import type { CheckRun, Violation } from '../../checks/run/check-run.ts'
import type { Spread } from '../../findings/checks/failure-spread.ts'
import type { RemedySettings, TypedRemedy } from '../../fixes/remedies/remedy.ts'
import type { Config } from '../../model/applications/config.ts'
import type { ObjectChange } from '../../model/applications/remedy.ts'
import type { NamedCause } from '../../model/findings/finding.ts'
import type { FieldPath } from '../../model/objects/identity.ts'
import type { ManifestIndex } from '../../model/objects/inventory.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { Workload } from '../../model/objects/workload.ts'
import type { ApplicationModel, CheckSetup } from '../../model/risks/application-model.ts'
import type { OperationName } from '../../model/risks/risk-operations.ts'
import type { Harm, HarmType, RiskCondition, RiskFix } from '../../model/risks/risk-report.ts'

/** The application, or an independent part of it, for which experiments are generated. */
export interface Subject {
  readonly model: ApplicationModel
  readonly index: ManifestIndex
  /** The cluster once the manifests are ready. */
  readonly world: World
  /** The requests a second that reach a workload, by its title. One that gets none is absent. */
  readonly requestRates: ReadonlyMap<string, number>
  /** With `--base`, what each workload was before the change, by its present title. */
  readonly oldWorkloads?: ReadonlyMap<string, Workload> | undefined
  readonly config: Config
  readonly remedySettings: RemedySettings
}

export interface CandidateFix extends Omit<RiskFix, 'remainingHarm'> {
  readonly changes: readonly ObjectChange[]
  /** What it consists of, if it is from the catalogue. `remediesOfFix` gives the remedies of any fix. */
  readonly remedies?: readonly TypedRemedy[]
}

export interface Suspect {
  /** The kind of cause. Experiments with the same kind and manifest show one risk, whatever their trigger. */
  readonly type: string
  /** What the diagnosis has found. A family's own prediction has none. */
  readonly rootCause?: NamedCause
  readonly manifest: Manifest
  /** The field to change, which need not exist yet. */
  readonly field: FieldPath
  /** A clause without a full stop: `its data is on an emptyDir`. */
  readonly cause: string
  /** The mildest comes first. The first that removes the harm, or at least half of an outage, is the fix. */
  readonly fixes: readonly CandidateFix[]
  /** What to do if no fix passes, as a sentence. */
  readonly suggestion?: string
  /** Set if the cause may exist only in the simulation: a clause that says what kubefold has guessed. */
  readonly guess?: string
}

/** A run that has gone on to its end after a violation. */
export interface Observation {
  readonly run: CheckRun
  /** The moment at which the harm shows. */
  readonly violation: Pick<Violation, 'snapshot'>
  readonly harm?: Harm
  /** What the monitor saw, if a Pod got requests that it did not answer. */
  readonly symptom?: WorkloadSymptom | undefined
  /** How the failure of requests spread, and the causes that the diagnosis finds. Absent without traffic. */
  readonly spread: () => Spread | undefined
}

interface Explained {
  /** The title of the workload that it watches. By default, that of the first suspect, or else the first target. */
  readonly workload?: string
  /** Every experiment gets it, as opposed to a watch with which a family tests its own prediction. */
  readonly isGeneral?: true
  /** The likeliest comes first. Without any, the cause is reported as unknown. */
  readonly suspects: (observation: Observation) => readonly Suspect[]
}

/** No request fails. The harm and its words come from the measurement. */
export interface RequestWatch extends Explained {
  readonly type: 'requests'
  /** The names of the sources. By default, all. */
  readonly sources?: readonly string[]
}

/** `down`: no replica serves. The others: a Pod gets requests although it has stopped, has not started yet, or hangs. */
export type Aspect = 'down' | 'stopping' | 'starting' | 'hung'

export interface ExpectationWatch extends Explained {
  /** An `outage` lasts for as long as its expectation is unsatisfied. */
  readonly type: HarmType
  /** An entry of `spec.expect`. */
  readonly expect: JsonObject
  /** A clause: `the data of db is lost`. That of an outage may depend on its length. */
  readonly effect: string | ((duration: Millis) => string)
  /** It expects that a drain or a rollout finishes. */
  readonly awaitsOperation?: boolean
  /** It expects that `workload` gets all of its replicas back. */
  readonly awaitsRecovery?: true
  /** The monitor measures this for `workload`, and adds the length to `effect`. Only a saved Check uses `expect`. */
  readonly aspect?: Aspect
}

export type Watch = RequestWatch | ExpectationWatch

export interface Experiment {
  /** These four are explained at `ExperimentResult`. */
  readonly trigger: string
  readonly category: string
  readonly targets: readonly string[]
  readonly condition?: RiskCondition
  readonly operation: OperationName
  /** By default, that of its operation. */
  readonly timesPerYear?: number
  /**
   * Replaces these fields of the model's setup, except that `images` replaces only the rules for the same containers. Each distinct
   * setup is deployed once, which costs more than a run.
   */
  readonly setup?: Partial<CheckSetup>
  /** The setup under the other answer to `condition`. If it is given, only harm that is clearly smaller with it counts. */
  readonly otherwise?: Partial<CheckSetup>
  /** The entries of `spec.steps`. They are also run with a fix, so they name no Pod or node that a fix could change. */
  readonly steps: readonly JsonObject[]
  /** `spec.duration` */
  readonly duration?: string
  /** The steps interrupt the targets whatever the manifests say, so the general watches count only the harm that does not end. */
  readonly interrupts?: true
  /** A target has been tested only if a new Pod of it has run. */
  readonly needsNewPod?: true
  /** The user has given both the rate and the cost of its requests. */
  readonly hasStatedLoad?: true
  /** `completeExperiment` adds the general ones. */
  readonly watches: readonly Watch[]
}

/** It is pure and quick, because every thread and shard calls it. An experiment without targets is left out. */
export type ExperimentFamily = (subject: Subject) => readonly Experiment[]
