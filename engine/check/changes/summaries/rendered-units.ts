/** Finds the units that a run has rendered in full, among the results of its queries. */

import type { LoadedSource, SourceKey } from '../../load/discovery/drafts.ts'
import type { EntryKey, EntryResult } from '../../load/entry-points/entry-points.ts'
import type { LoadKey } from '../../load/files/load-query.ts'
import type { RenderedApplication, RenderedGitOpsObject } from '../../load/gitops/tool.ts'
import { type LoadedUnit, UNIT_QUERIES } from '../../load/outline/units.ts'
import type { Finding } from '../../model/finding.ts'
import type { Manifest } from '../../model/manifest.ts'
import type { Memo, QueryStore } from '../../model/query-store.ts'
import { memosOf } from '../../queries/store.ts'
import type { Deployment } from './deployments.ts'

export interface RenderedUnit {
  readonly memo: Memo
  /** Undefined if it is not deployed as it was rendered, such as a chart that only a HelmRelease installs. */
  readonly deployment: Deployment | undefined
  readonly applications: readonly RenderedApplication[]
  /** Empty for a discovered chart or kustomization. */
  readonly rendered: readonly RenderedGitOpsObject[]
  /** Those of the entry point itself. */
  readonly ownManifests: readonly Manifest[]
  /** All objects, as other units see them. */
  readonly manifests: readonly Manifest[]
  /** Those of a discovered chart or kustomization. Undefined for an entry point. */
  readonly sourceFindings?: readonly Finding[]
  readonly filesRead: readonly string[]
  readonly fileCount: number
}

type UnitMemo<Key, Value> = Memo & { readonly key: LoadKey<Key>; readonly value: Value & LoadedUnit }

function entryUnitOf(memo: UnitMemo<EntryKey, EntryResult>, deployment: Deployment | undefined): RenderedUnit {
  const { rendered, filesRead } = memo.value
  const applications = rendered.flatMap((one) => one.applications)
  return {
    memo,
    deployment,
    applications,
    rendered,
    ownManifests: memo.key.own.manifests,
    manifests: applications.flatMap((one) => one.manifests),
    filesRead: [...filesRead],
    fileCount: 0,
  }
}

function sourceUnitOf(memo: UnitMemo<SourceKey, LoadedSource>, deployment: Deployment | undefined): RenderedUnit {
  const { manifests, findings, fileCount, rendered: release } = memo.value
  const { path } = memo.key.own
  const type = memo.name === UNIT_QUERIES.chart ? 'helm' : 'kustomize'
  const deployed = deployment?.applications[0]
  const application: RenderedApplication = deployed
    ? { ...deployed, skipped: deployed.origin!.skipped }
    : { name: path, type, path, manifests, release, findings: [], assumptions: [], skipped: [] }
  return {
    memo,
    deployment,
    applications: [application],
    rendered: [],
    ownManifests: [],
    manifests,
    sourceFindings: findings,
    filesRead: [],
    fileCount,
  }
}

/** @param deployments By the token of their unit. */
export function renderedUnitsOf(
  store: QueryStore,
  deployments: ReadonlyMap<symbol, Deployment>,
): readonly RenderedUnit[] {
  const unitsOf = <Key, Value>(
    name: string,
    unitOf: (memo: UnitMemo<Key, Value>, deployment: Deployment | undefined) => RenderedUnit,
  ): readonly RenderedUnit[] =>
    // The name of a query decides the types of its key and its result.
    (memosOf(store, name) as readonly UnitMemo<Key, Value>[]).flatMap((memo) => {
      const { token } = memo.value
      return token ? unitOf(memo, deployments.get(token)) : []
    })
  return [
    ...unitsOf(UNIT_QUERIES.entryPoint, entryUnitOf),
    ...unitsOf(UNIT_QUERIES.chart, sourceUnitOf),
    ...unitsOf(UNIT_QUERIES.kustomization, sourceUnitOf),
  ]
}
