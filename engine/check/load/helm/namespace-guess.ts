/**
 * A chart that something else installs, such as Helmfile, is rendered in a namespace that is a guess.
 *
 * That applies to a chart with a Helmfile beside it or beside its parent folder, and to a chart without a
 * `values.yaml`. The guess is `default`, unless all workloads of a Helmfile's chart name one namespace.
 */
import { unique } from '../../../std/lists.ts'
import type { Guess } from '../../model/applications/guess.ts'
import { join } from '../../model/files/paths.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { writtenMetadata } from '../../model/objects/metadata.ts'
import { startOf } from '../files/positions.ts'

/** The namespace that the chart's workloads name, if that is one. Its other objects are most likely installed beside them. */
export function likelyNamespace(manifests: readonly Manifest[]): string | undefined {
  const named = indexManifests(manifests).workloads.map(({ manifest }) => writtenMetadata(manifest.object).namespace)
  const [namespace, ...others] = unique(named)
  return typeof namespace === 'string' && namespace !== 'default' && others.length === 0 ? namespace : undefined
}

export const namespaceGuess = (chart: string, namespace = 'default'): Guess => ({
  assumption: {
    topic: 'input',
    subject: `the namespace of ${chart}`,
    message: `assumed to be "${namespace}"; list the chart with its namespace under "sources" in kubefold.yaml`,
    place: startOf(join(chart, 'Chart.yaml')),
  },
})
