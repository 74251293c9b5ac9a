/** What the detectors of causes read: the violating state, and the part of the run that led to it. */

import type { KubeObject } from '../../../../api/object.ts'
import type { World } from '../../../../cluster/world.ts'
import type { ImageSettings } from '../../../../images/registry/image-settings.ts'
import type { TrafficPolicyField } from '../../../../traffic/graph.ts'
import type { Moment, MomentSubject, Sentence } from '../../../model/runs/recorded-run.ts'
import type { Step } from '../../file/check-file.ts'
import type { ChangeDetail } from '../../verdicts/timeline/changes.ts'
import type { ObjectField } from './causes.ts'
import type { DetectedCause } from './detected-cause.ts'

export interface Scene {
  readonly sentence: Sentence
  readonly subjects: readonly MomentSubject[]
}

export interface StoryMoment extends Scene {
  readonly type: Moment['type']
  /** The cluster just after it. */
  readonly world: World
}

/** What is wrong in the state that violates an expectation. */
export interface Breach extends Scene {
  /**
   * `shortage`: too few objects exist or are ready. `surplus`: too many do. `requests`: some fail or are slow. `unrest`: the cluster keeps
   * changing. `rule`: the `cause` is the whole explanation. `state`: anything else.
   */
  readonly type: 'shortage' | 'surplus' | 'requests' | 'unrest' | 'rule' | 'state'
  /** Those that it is about. By default, all that the expectation involves. */
  readonly objects: readonly KubeObject[]
  /** What this state alone gives as the cause. The history of the run may give a better one. */
  readonly cause?: DetectedCause | undefined
  /** The part of `sentence` that says what is the case, without what is required. */
  readonly fact?: Sentence
  /** The fields that decide, the main one first. */
  readonly fields?: readonly ObjectField[]
  /** It usually only selects what the rest of a condition is about, as a name or `has(x)` does. */
  readonly isGuard?: boolean
  /** A setting or a counterpart is missing, rather than wrong. */
  readonly isOmission?: boolean
  readonly counterpartKind?: string | undefined
  /** For a shortage, the kind of which there are too few. */
  readonly lackingKind?: string | undefined
  readonly setup?: Sentence
  /** For a shortage, how many are required. */
  readonly needed?: number
  /** The traffic policy that kept a request from the ready Pods on other nodes. */
  readonly localPolicy?: TrafficPolicyField | undefined
  /** Something is ready, and should not be. */
  readonly isAboutReadiness?: boolean
}

interface Transition {
  readonly before: World
  readonly world: World
}

/** A step, a fault, or the crash of an overloaded node. */
export interface PastAction extends Transition {
  readonly step: Step
  readonly isOverload?: boolean
}

export interface PastWrite extends Transition {
  readonly actor: string
  readonly object: KubeObject
  readonly detail: ChangeDetail
}

/** A write by the command of a step. */
export interface StepEdit {
  readonly type: 'created' | 'changed' | 'deleted'
  readonly object: KubeObject
  readonly world: World
}

/** The part of a run that concerns some objects, up to `world`. */
export interface Past {
  readonly start: World
  readonly world: World
  /** The cluster at the end of the run, which goes on after its violation. */
  readonly end: World
  readonly images: Pick<ImageSettings, 'rules'>
  /** The top-level owners of the Pods concerned. A Pod without one stands for itself. */
  readonly workloads: readonly KubeObject[]
  readonly actions: readonly PastAction[]
  readonly writes: readonly PastWrite[]
  /** They include those of all other objects. */
  readonly edits: readonly StepEdit[]
}
