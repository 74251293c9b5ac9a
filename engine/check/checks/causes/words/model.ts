/**
 * The types that the detectors of causes read. A `Breach` says what is wrong at the moment of a violation, such as "only one Pod of `web`
 * is ready". A `Past` has what led to that moment, such as a drain and the eviction that followed it.
 */

import type { KubeObject } from '../../../../api/object.ts'
import type { World } from '../../../../cluster/world.ts'
import type { ImageSettings } from '../../../../images/registry/image-settings.ts'
import type { TrafficPolicyField } from '../../../../traffic/graph.ts'
import type { Moment, MomentSubject, Sentence } from '../../../model/runs/recorded-run.ts'
import type { Step } from '../../file/check-file.ts'
import type { ChangeDetail } from '../../verdicts/timeline/changes.ts'
import type { ObjectField } from './causes.ts'
import type { DetectedCause } from './detected-cause.ts'

/** A sentence about the cluster, with the objects that the player highlights while it shows that sentence. */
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
   * - `shortage`: too few objects exist or are ready.
   * - `surplus`: too many objects exist or are ready.
   * - `requests`: some requests fail or are slow.
   * - `unrest`: the cluster keeps changing.
   * - `rule`: the configuration allows or forbids the wrong thing, such as a permission or a connection, or does not keep data. The
   *   history of the run does not matter, and `cause` is the whole explanation.
   * - `state`: anything else, such as a field with a wrong value.
   */
  readonly type: 'shortage' | 'surplus' | 'requests' | 'unrest' | 'rule' | 'state'
  /** The objects that the breach is about. If there are none, all that the expectation speaks of are examined. */
  readonly objects: readonly KubeObject[]
  /** What this state alone gives as the cause. The history of the run may give a better one. */
  readonly cause?: DetectedCause | undefined
  /** The part of `sentence` that says what is the case, without what is required. */
  readonly fact?: Sentence
  /** The fields that decide, the main one first. */
  readonly fields?: readonly ObjectField[]
  /**
   * This part of the condition is a guard: it usually only picks the objects that the rest is about, as `d.metadata.name == 'web'` or
   * `has(x)` does. So the other parts explain a violation better.
   */
  readonly isGuard?: boolean
  /** A setting or a required object is missing, rather than wrong. */
  readonly isOmission?: boolean
  /** The kind of that required object: `PodDisruptionBudget`, if the condition is that every Deployment has one. */
  readonly counterpartKind?: string | undefined
  /** For a shortage, the kind of which there are too few. */
  readonly lackingKind?: string | undefined
  /** A sentence for the first moment of the story, such as where the Pods keep their data. */
  readonly setup?: Sentence
  /** For a shortage, how many are required. */
  readonly needed?: number
  /** The traffic policy that kept a request from the ready Pods on other nodes. */
  readonly localPolicy?: TrafficPolicyField | undefined
  /** Something is ready, and should not be. */
  readonly isAboutReadiness?: boolean
}

/** The cluster just before an event (`before`), and just after it (`world`). */
interface Transition {
  readonly before: World
  readonly world: World
}

/** A step, a fault, or the crash of an overloaded node. */
export interface PastAction extends Transition {
  readonly step: Step
  readonly isOverload?: boolean
}

/** A change of an API object. `detail` says what happened, such as `pod-terminated` or `scaled`. */
export interface PastWrite extends Transition {
  /** Who made the change, such as `kubectl` or `horizontal-pod-autoscaler`. */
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

/** The history of some objects in a run, from its `start` up to `world`, which is usually the moment of the violation. */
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
  /** What the commands of the steps have written. Unlike `writes`, this is not limited to the objects concerned. */
  readonly edits: readonly StepEdit[]
}
