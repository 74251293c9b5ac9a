/** The state of one run of a Check, and the callbacks with which others follow it. */

import type { Fact } from '../../../cluster/fact.ts'
import type { History, ReplayRecording, UserAction } from '../../../cluster/history.ts'
import type { World } from '../../../cluster/world.ts'
import type { Snapshot } from '../../../conditions/functions/objects.ts'
import type { ImageSettings } from '../../../images/registry/image-settings.ts'
import type { Fault } from '../../../search/faults/catalogue.ts'
import type { Timed } from '../../../search/plan.ts'
import type { Run } from '../../../search/runner.ts'
import type { Millis } from '../../../std/time.ts'
import type { MovedVolume, ProgramGap, UnmodelledDependency } from '../../findings/checks/unmodelled.ts'
import type { LeftOutField } from '../../model/objects/left-out-field.ts'
import type { ToleratedFailure } from '../../model/results/check-result.ts'
import type { ViolationExplanation } from '../explain/explanation.ts'
import type { CheckFile, CommandStep, Step, WaitStep } from '../file/check-file.ts'
import type { CapacityGuesses } from '../traffic/guessed-overload.ts'
import type { ExpectationMonitor } from './expectations.ts'
import type { Disturbance } from './freshness.ts'
import type { OverloadEvent, OverloadEvents } from './overload.ts'
import type { PerformedStep } from './performed-steps.ts'
import type { Races } from './races.ts'
import type { StepProblem } from './step-problem.ts'
import type { UnknownEffects } from './unknown-effects.ts'
import type { ActiveWait } from './wait.ts'

/** A cluster in which the manifests are ready. */
export interface InitialState extends Snapshot {
  readonly replayRecording: ReplayRecording
  readonly beforeInstall?: History
  /** Set in the state from which the installation itself is judged. Its `world` is the empty cluster. */
  readonly installation?: { readonly actions: readonly UserAction[]; readonly readyAt: Millis }
  readonly images: ImageSettings
  /** If an image rule makes the installation fail, the cluster without that failure. A name that matches there is no typo. */
  readonly intendedWorld?: World | undefined
  /** The product, such as Kyverno, whose policies are in the cluster and are not evaluated. */
  readonly policyEngine?: string | undefined
  /** A namespace of the application has policies of Calico or Cilium, which may allow what a NetworkPolicy denies. */
  readonly hasThirdPartyPolicies?: boolean
  /** kubefold chose a default StorageClass whose volumes are on the disks of nodes. */
  readonly assumesLocalStorage?: boolean
  /** By the name of a made-up StorageClass, what its real volumes are probably tied to. */
  readonly guessedVolumeScopes?: ReadonlyMap<string, MovedVolume['scope']>
  /** kubefold chose the nodes, and so their zones. */
  readonly hasInferredNodes?: boolean
  readonly capacityGuesses?: CapacityGuesses | undefined
  readonly leftOutFields?: readonly LeftOutField[]
}

/**
 * A step that is generated for one run and is not in the Check's file. If a fault has `pick`, that number selects its
 * target when it is injected.
 */
export type GeneratedStep = Step & {
  readonly pick?: number
  /** The fault is aimed at something that may happen near or after the planned end, so the run makes time for it. */
  readonly mayBeLate?: true
}

export interface RunListener {
  /** Called once the run exists, before its first step. */
  readonly onStart?: (run: CheckRun) => void
  /** Called after each fact. */
  readonly onFact?: (before: World, after: World, fact: Fact) => void
  readonly onStep?: (step: Step, now: Millis) => void
  readonly onWaitEnd?: (step: WaitStep, now: Millis) => void
  readonly onRecovery?: (fault: Fault, now: Millis) => void
  readonly onOverload?: (event: OverloadEvent) => void
  /** Called after the monitors have seen a state, which they also do at a pause without a fact. */
  readonly onObserved?: () => void
  /** If it is set, a violation does not stop the run, which goes on with the other expectations. */
  readonly onViolationAndGoOn?: (violation: Violation, run: CheckRun) => void
}

export interface Violation {
  readonly monitor: ExpectationMonitor
  readonly explanation: ViolationExplanation
  readonly snapshot: Snapshot
}

/**
 * What is due later in a run: a step, the repair of a fault, or the end of a change of rate. `name` and `endOfRamp`
 * give the name of the step that ends then.
 */
export type Scheduled = Timed &
  (
    | { readonly step: GeneratedStep }
    | { readonly repair: Fault; readonly name: string | undefined; readonly isGenerated?: boolean }
    | { readonly endOfRamp: string | undefined }
  )

interface QueuedCommand {
  readonly line: string
  /** Undefined if a fault runs the command. */
  readonly step?: CommandStep
}

export interface CheckRun extends Run {
  readonly check: CheckFile
  readonly initial: InitialState
  readonly listener: RunListener
  readonly monitors: readonly ExpectationMonitor[]
  /** The facts that this run has fed into the cluster, for the link that replays it. */
  readonly actions: UserAction[]
  /** The faults and start-up times of the search that took effect, with their targets. */
  readonly injected: Step[]
  /** The Check's own steps that have begun, apart from its waits. */
  performed: readonly PerformedStep[]
  readonly problems: StepProblem[]
  toleratedFailures?: readonly ToleratedFailure[]
  /** Commands run one after another. */
  readonly queue: QueuedCommand[]
  readonly overloads: OverloadEvents
  /** A condition calls `answers` or `reaches` with a URL. */
  readonly testsRequests: boolean
  /** The running command, and the position in the terminal at which its output starts. */
  active: (QueuedCommand & { readonly outputStart: number; readonly emptySelectionLimit: number }) | undefined
  /** When the command of a step last finished, as a time of the world. */
  lastCommandEnd?: Millis
  /** Undefined once the cluster has reacted to the latest step or fault. */
  disturbance: Disturbance | undefined
  /** Those of the latest disturbance, which a long command or fault needs again at its end. */
  statesBefore: Disturbance['statesBefore']
  /** The end of the copy that went on until the cluster had reacted, if the run itself did not. */
  worldAfterReaction?: World
  stepStarts: Snapshot['stepStarts']
  /** The steps, and the repairs of injected faults, that are still due. Times count from the start of the run. */
  schedule: Scheduled[]
  /** The `wait` step that holds back the later steps, which are not in `schedule` meanwhile. */
  wait?: ActiveWait | undefined
  /** The total time of the `wait` steps that have ended. */
  waitingTime: Millis
  /** How often the commands of containers have woken. */
  wakeUps: number
  images: ImageSettings
  trafficPeriod: Snapshot['trafficPeriod']
  /** The first overload of a server that rests on a guess. */
  guessedOverload?: UnmodelledDependency | undefined
  unknownEffects: UnknownEffects
  /** The containers that have failed at a command which kubefold does not model, one for each workload. */
  programGaps?: readonly ProgramGap[]
  /** By the title of a workload, a ReadWriteOnce claim that its Pods could share only thanks to the assumed storage. */
  sharedClaims?: ReadonlyMap<string, string>
  /** By the title of a workload, a volume that could follow its Pod only thanks to a made-up StorageClass. */
  movedVolumes?: ReadonlyMap<string, MovedVolume>
  /** Set if the Check has traffic. */
  readonly races: Races | undefined
  violation: Violation | undefined
  /** Replaces the monitors when a run is continued after its violation. */
  stopWhen?: (snapshot: Snapshot) => boolean
}
