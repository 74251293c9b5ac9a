/** Answers the questions of entry points about the objects of all discovered sources. */

import { lazyTable } from '../../../std/cache.ts'
import { groupBy } from '../../../std/group-by.ts'
import { jsonAtPath } from '../../../std/json-value.ts'
import { kindOf, nameOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { featureGateIn } from '../flux/controller-flags.ts'
import { installedVersions } from '../gitops/installed-version.ts'
import type { DeclaredObjects } from '../gitops/tool.ts'

/** A file of plain manifests, a built kustomization or a rendered chart, as discovery found it. */
export interface DiscoveredSource {
  readonly path: string
  /** The file that stands for it: itself, its kustomization file or its Chart.yaml. */
  readonly file: string
  readonly manifests: readonly Manifest[]
}

export function declaredObjectsOf(sources: readonly DiscoveredSource[]): DeclaredObjects {
  const byKind = groupBy(
    sources.flatMap(({ manifests }) => manifests),
    kindOf,
  )
  const ofKind = (kind: string): readonly Manifest[] => byKind.get(kind) ?? []
  const byName = lazyTable((kind: string) => groupBy(ofKind(kind), (manifest) => nameOf(manifest) ?? ''))
  return {
    ofKind,
    named: (kind, name) => byName(kind).get(name) ?? [],
    configMapsWithKey: lazyTable((key: string) =>
      ofKind('ConfigMap').filter(({ object }) => jsonAtPath(object, 'data', key) !== undefined),
    ),
    versionsOf: (tool) => installedVersions(tool, ofKind),
    fluxFeatureGate: (controller, gate) => featureGateIn(ofKind, controller, gate),
  }
}
