/**
 * A lint reports a configuration that the API server accepts but that is likely to cause trouble. Each lint is an entry in a table: the
 * kind of subject it inspects, its documentation, and a function that returns the problems of one subject.
 */

import type { KubeObject } from '../../../../api/object.ts'
import type {
  ConfigMap,
  Container,
  CronJob,
  CustomResourceDefinition,
  Deployment,
  HorizontalPodAutoscaler,
  Ingress,
  Job,
  NetworkPolicy,
  Pod,
  PodDisruptionBudget,
  Service,
  StatefulSet,
  ValidatingWebhook,
} from '../../../../api/types.generated.ts'
import type { BindingObject, RoleObject } from '../../../../apiserver/rbac.ts'
import type { LintCause } from '../../../findings/lints/lint-cause.ts'
import type { OptionalDoubt } from '../../../model/findings/doubt.ts'
import type { NamedCause, Place } from '../../../model/findings/finding.ts'
import type { Manifest } from '../../../model/objects/manifest.ts'
import type { IndexedLintInput, ReplicatedObject } from './indexed-input.ts'

/** The kinds of subject that a lint can inspect. `Role` and `RoleBinding` include their cluster-scoped variants. */
export interface Subjects {
  /** A container or init container of a `Pod` subject. */
  readonly Container: Container
  /** One Pod for each manifest that creates Pods: a real one if it exists, otherwise one built from the template. */
  readonly Pod: Pod
  readonly Workload: ReplicatedObject
  readonly ConfigMap: ConfigMap
  readonly CronJob: CronJob
  /** A manifest of any kind that is not built in. It may not have been validated. */
  readonly CustomResource: Manifest
  readonly CustomResourceDefinition: CustomResourceDefinition
  readonly Deployment: Deployment
  readonly HorizontalPodAutoscaler: HorizontalPodAutoscaler
  readonly Ingress: Ingress
  readonly Job: Job
  /** A manifest of any kind, unless the API server rejected it. It may not have been validated. */
  readonly Manifest: Manifest
  readonly NetworkPolicy: NetworkPolicy
  readonly PodDisruptionBudget: PodDisruptionBudget
  readonly Role: RoleObject
  readonly RoleBinding: BindingObject
  readonly Service: Service
  readonly StatefulSet: StatefulSet
  readonly WebhookConfiguration: KubeObject & { readonly webhooks?: readonly ValidatingWebhook[] }
}

export interface LintContext {
  readonly lintInput: IndexedLintInput
  /** The stored object that the subject belongs to. */
  readonly object: KubeObject
  /** The manifest of the input, without defaults. `object` may come from a copy that the simulation changed. */
  readonly manifest: Manifest
  /** The Pod that the object creates, if it creates any. */
  readonly pod: Pod | undefined
}

export interface LintProblem {
  /** Names the field and the cause. The object's kind and name are printed before it. */
  readonly message: string
  /** Replaces the default cause, which is the field and the value. */
  readonly cause?: LintCause
  /** For a cause that the diagnosis sees only when a modelled program suffers from it. */
  readonly rootCause?: NamedCause
  /** The key or value under the lint's `field` that the finding points at. */
  readonly value?: string | undefined
  /** Replaces the lint's `field`. */
  readonly path?: readonly string[]
  /** Replaces `path`, for a cause in another object. */
  readonly place?: Place
  /** The severity if the problem is real. It is `warning` unless a link that the application needs is broken. */
  readonly impact?: 'error' | 'warning'
  /** What could make the problem harmless. */
  readonly doubt?: OptionalDoubt
  /** Replaces the lint's `isAdvice`. */
  readonly isAdvice?: boolean
  /** Evidence, one line each. */
  readonly details?: readonly string[]
  /** Replaces the lint's general `why`. */
  readonly why?: string
  /** Replaces the lint's general fix. */
  readonly fix?: string | undefined
}

/** A string is a problem with only a message. */
export type LintResult = false | undefined | string | LintProblem | readonly LintProblem[]

interface LintOf<Kind extends keyof Subjects> {
  readonly subject: Kind
  /** What it finds, in one sentence. */
  readonly description: string
  /** Why that matters. */
  readonly why: string
  readonly fix: string
  /** The field that findings point at, relative to the subject. */
  readonly field: string
  /** It judges the field's key, or a part of the value that is written out. Any other lint is silent about a field with a dummy value. */
  readonly holdsWithDummyValue?: true
  /** The name under which it was released. It is still accepted, and is the value of `lint` in findings. */
  readonly formerName?: string
  /** Off by default, because many deployments have good reasons not to follow it. */
  readonly isOptional?: true
  /** It reports general good practice, or something that is usually deliberate, and predicts no failure. `isOptional` implies this. */
  readonly isAdvice?: true
  /** `simulation`: needs running Pods. `static`: a simulation reports the same problem as an error. Either kind skips objects that have an error. */
  readonly onlyIn?: 'simulation' | 'static'
  readonly check: (subject: Subjects[Kind], context: LintContext) => LintResult
}

export type Lint = { readonly [Kind in keyof Subjects]: LintOf<Kind> }[keyof Subjects]

/** Lints by name. */
export type Lints = Readonly<Record<string, Lint>>
