/**
 * kubefold as a library: a simulated cluster for tests, in one process and in simulated time. See docs/library.md.
 *
 * @example
 * const { run, waitFor, get } = cluster({ nodes: 3 })
 * run('kubectl create deployment web --image=nginx --replicas=3')
 * waitFor(() => get('deployments.apps', 'default/web')?.status.readyReplicas === 3)
 */
import './parts/index.ts'

export { hashWorld } from './cluster/hash.ts'
export { loadWorld, saveWorld } from './cluster/save.ts'
export type { World } from './cluster/world.ts'
export { check } from './library/check.ts'
export type { CheckFiles, CheckInput, CheckOptions, CheckReport } from './library/check-types.ts'
export type { ClientFault, InjectedFault } from './library/client-fault-types.ts'
export { cluster, clusterFrom } from './library/cluster.ts'
export type { ConfigInput, ImageOptions, NodePoolOptions } from './library/config-types.ts'
export { isApiError } from './library/controller/api-error.ts'
export { defineController } from './library/controller/define.ts'
export {
  addFinalizer,
  removeFinalizer,
  setControllerReference,
} from './library/controller/metadata.ts'
export type {
  ApiError,
  Client,
  ControllerDefinition,
  Reader,
  ReconcileContext,
  ReconcileRequest,
  ReconcileResult,
} from './library/controller/types.ts'
export { descheduler } from './library/descheduler/descheduler.ts'
export type { Condition, Expectation, WaitStep } from './library/expectations/types.ts'
export { explore } from './library/explore/explore.ts'
export type {
  ControllerFault,
  ExploreFailure,
  ExploreOptions,
  ExplorePlan,
  ExploreReport,
  HealthChecks,
} from './library/explore/types.ts'
export { exploreProcess } from './library/explore-process.ts'
export type { AnyFact as Fact } from './library/facts.ts'
export { defineImage } from './library/image/define-image.ts'
export type {
  DefinedImage,
  FetchResult,
  ImageEffects,
  ImageModel,
  ImageRequest,
  ImageResponse,
  RunningContainer,
} from './library/image/types.ts'
export type { ExploreProcessOptions, FaultPoint, ProcessFailure, ProcessReport } from './library/process-types.ts'
export { type ApiObjectOptions, apiObjects } from './library/properties/api-objects.ts'
export { faultPlans, faults } from './library/properties/arbitraries.ts'
export { always, builtInProperties, eachWrite, eventually, never, sometimes } from './library/properties/builders.ts'
export type {
  Fault,
  FaultKind,
  FaultOptions,
  PlanOptions,
  PlanStep,
  VerifyStep,
} from './library/properties/fault-types.ts'
export type { ClusterView, Property, Write } from './library/properties/types.ts'
export { type Verification, type VerifyOptions, verify } from './library/properties/verify.ts'
export type { AccessOptions } from './library/question-types.ts'
export type { KubernetesObject, ObjectOf, ResourceName } from './library/resource-types.ts'
export type { FindRisksOptions, RisksReport } from './library/risk-types.ts'
export { findRisks } from './library/risks.ts'
export type { Rate, ServerChange, TrafficCause, TrafficOptions, TrafficReport } from './library/traffic/types.ts'
export type {
  Answer,
  ApplyOptions,
  Cluster,
  ClusterOptions,
  ClusterServer,
  DeleteOptions,
  DrainOptions,
  Duration,
  ListenOptions,
  ListOptions,
  LogOptions,
  Manifests,
  WaitOptions,
} from './library/types.ts'
export type { Explanation, WhyOptions } from './library/why-types.ts'
export type { Notice } from './std/notice.ts'
export { hours, minutes, seconds } from './std/time.ts'
