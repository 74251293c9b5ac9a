/**
 * The types that describe how an application gets into a cluster. A `DeliveryTool` models one tool: it turns the old
 * and the new revision of the manifests into steps, which `deploy/delivery/run-steps.ts` performs.
 */
import type { World } from '../../../cluster/world.ts'
import type { RenderInput } from '../../../helm/chart/render.ts'
import type { Millis } from '../../../std/time.ts'
import type { Assumption } from '../objects/assumption.ts'
import type { Manifest } from '../objects/manifest.ts'
import type { Application, SourceLoadResult } from './application.ts'
import type { RenderedRelease } from './helm-revision.ts'

export type ToolName = 'kubectl' | 'Helm' | 'Flux' | 'Argo CD'

export type ReleaseOperation = 'install' | 'upgrade' | 'rollback'

/** How an object is written. */
export interface WriteMethod {
  /**
   * `client-side` is the three-way merge of `kubectl apply`, or with an owner that of Helm 3, which starts from the previous manifest.
   * `replace` is a PUT, and `create` fails if the object exists.
   */
  readonly type: 'client-side' | 'server-side' | 'replace' | 'create'
  readonly manager: string
  /** Server-side apply takes over the fields of other managers. */
  readonly forcesConflicts?: boolean
  /** The tool decodes the object before a server-side apply, so the API server never sees an unknown field. */
  readonly decodesFirst?: boolean
  /** The object is deleted and created again: always, or if the API server rejects the change of an immutable field. */
  readonly recreates?: 'always' | 'if-immutable'
  /** Fields that keep their live values. `*` stands for each item of a list. */
  readonly preservedFields?: readonly (readonly string[])[]
}

/** The Helm release that must own an object that already exists. */
export interface ReleaseOwner {
  readonly name: string
  readonly namespace: string
}

export interface HelmRelease extends ReleaseOwner, Pick<RenderedRelease, 'chart' | 'values'> {
  /** False if the name is only that of the chart, because the input gives none. */
  readonly isNamed: boolean
  readonly storageNamespace: string
  readonly chartName: string
  /** Each `version` and `appVersion` of the charts that the user can edit. */
  readonly editableChartVersions: readonly string[]
  /** What the templates read in the first render. */
  readonly inputs: ReadonlySet<RenderInput>
  readonly hookEvents: () => readonly string[]
  readonly contentsOf: (manifests: readonly Manifest[]) => ChartContents
  /** The application's manifests, with the hooks of all events. */
  readonly renderFirst: () => SourceLoadResult
  /** Renders an upgrade with `editableChartVersions` raised. `world` is called only if a template uses `lookup`. */
  readonly renderNextVersion: (world: () => World) => SourceLoadResult
}

/** The objects of one revision of a chart, by how Helm treats them. */
export interface ChartContents {
  readonly objects: readonly Manifest[]
  readonly hooks: readonly Manifest[]
  /** From `crds/`. They are not part of the release. */
  readonly crds: readonly Manifest[]
}

/** Why Argo CD does not prune without a person. */
export type BlockedPruning = 'prunes-everything' | 'prune-not-confirmed'

export type DeliveryStep =
  /** Fails unless each object is absent or belongs to the release. */
  | { readonly type: 'adopt'; readonly manifests: readonly Manifest[]; readonly owner: ReleaseOwner }
  /** Tries all objects, and fails afterwards if any was rejected. */
  | {
      readonly type: 'apply'
      readonly manifests: readonly Manifest[]
      readonly methodOf: (manifest: Manifest) => WriteMethod
      /** The old revision. It tells a change by the user from a difference that only the simulation has. */
      readonly previous?: readonly Manifest[]
      /** The objects get the label and annotations of this release. */
      readonly owner?: ReleaseOwner
      /** Nothing is written unless a dry run accepts all objects. */
      readonly isAtomic?: boolean
      /** An object that exists is left as it is. */
      readonly onlyCreates?: boolean
    }
  /** Creates the objects, and waits for each Job and Pod among them to succeed. */
  | {
      readonly type: 'hook'
      /** `pre-upgrade`, `PreSync` */
      readonly hookPhase: string
      readonly manifests: readonly Manifest[]
      readonly method: WriteMethod | ((manifest: Manifest) => WriteMethod)
      /** Whether an object of an earlier run is deleted first. */
      readonly deletesBefore: (manifest: Manifest) => boolean
      /** Undefined if the tool waits without end. */
      readonly timeout: Millis | undefined
    }
  /** Waits until the objects are ready. */
  | { readonly type: 'wait'; readonly manifests: readonly Manifest[]; readonly timeout: Millis | undefined }
  /** Deletes objects that the new revision lacks. With `isHook`, they are hooks that have succeeded. */
  | { readonly type: 'delete'; readonly manifests: readonly Manifest[]; readonly isHook?: true }
  /** Objects that the new revision lacks stay in the cluster. `reason` completes "It stays in the cluster, because". */
  | {
      readonly type: 'keep'
      readonly manifests: readonly Manifest[]
      readonly reason: string
      /** The sync stops here until a person acts. */
      readonly blocksSync?: BlockedPruning
    }

/** What the charts of an application are rendered from. */
export interface RenderInputs {
  /** The files of the charts and their values, as plain data. */
  readonly values: readonly unknown[]
  /** The part of `values` whose change makes the tool run an upgrade, even if the chart renders the same objects. */
  readonly upgradeTriggers: readonly unknown[]
  /** A template looks up objects. */
  readonly readsCluster: boolean
}

/** How kubectl, Helm, Flux or Argo CD installs, upgrades and removes one application. */
export interface DeliveryTool {
  readonly tool: ToolName
  /** What performs an upgrade, for timelines and messages: `helm upgrade`, `the Argo CD sync`. */
  readonly actionName: string
  /**
   * Everything that the tool would send, with the hooks of all events. A chart is rendered again: `lookup` reads `world`, and random
   * functions draw new values. Absent if that is always the application's `manifests`. Upgrades that differ in `attempt` differ in
   * their random values too.
   */
  readonly render?: (operation: ReleaseOperation, world: World, attempt?: number) => SourceLoadResult
  /** Absent if equal `manifests` give equal renders. */
  readonly renderInputs?: RenderInputs
  /** For the key of a cache: the data that the functions here use and that the application lacks, such as the tool's own settings. */
  readonly otherInputs?: unknown
  /** `previous` is empty for an installation. */
  readonly steps: (
    operation: ReleaseOperation,
    previous: readonly Manifest[],
    next: readonly Manifest[],
  ) => readonly DeliveryStep[]
  /** The steps when the application itself is removed from the repository. */
  readonly removalSteps: (previous: readonly Manifest[]) => readonly DeliveryStep[]
  /** What `removalSteps` leaves out. */
  readonly removalAssumptions?: () => readonly Assumption[]
  /** The delivery for an upgrade or a rollback from `deployed`, if that depends on how `deployed` was installed. */
  readonly forUpgradeFrom?: (deployed: Application) => DeliveryTool
  /** The delivery of the same chart with other values. */
  readonly forRelease?: (rendered: RenderedRelease) => DeliveryTool
  readonly release?: HelmRelease | undefined
  /** The namespace of an Argo CD destination, if no sync option creates it. */
  readonly uncreatedNamespace?: string | undefined
  /** For a HelmRelease, whether an installation drops unknown fields instead of failing, and what that answer assumes. */
  readonly unknownFields?: { readonly areDropped: boolean; readonly assumptions: readonly Assumption[] } | undefined
}
