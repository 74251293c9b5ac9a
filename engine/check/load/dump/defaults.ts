/** Infers the default namespace and the Helm release names from a dump, for checked files that name neither. */

import { builtInKindOf, namespaceOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { ExistingInstallation } from '../files/discovery-context.ts'
import { releaseOfChart, releasesIn } from './releases.ts'

export function defaultsFrom(dump: readonly Manifest[]): ExistingInstallation {
  const releases = releasesIn(dump)
  const [namespace, ...others] = new Set(dump.filter((one) => builtInKindOf(one)?.namespaced).map(namespaceOf))
  return {
    namespace: others.length === 0 && namespace !== 'default' ? namespace : undefined,
    releaseOf: (files, wanted) => releaseOfChart(files, releases, wanted),
  }
}
