/**
 * Finds the environments that may be other parts of one cluster, as when each folder of a team is a Flux entry point. Two tiers of one
 * system, or two clusters, deploy some of the same objects. The parts of one cluster deploy none twice.
 * Lints accept a reference to an object of such an environment.
 */

import { tierIn } from '../../links/names/tier.ts'
import { lazy, lazyTable } from '../../std/cache.ts'
import { groupBy } from '../../std/group-by.ts'
import { type ClusterQueries, queriesOf } from '../load/references/cluster-queries.ts'
import type { Application } from '../model/applications/application.ts'
import { groupOf, kindOf, titleOf } from '../model/objects/identity.ts'
import { indexManifests } from '../model/objects/inventory.ts'
import type { Manifest } from '../model/objects/manifest.ts'

/** Each part may repeat its Namespace and the source that it is read from. */
const isRepeatable = (manifest: Manifest): boolean =>
  kindOf(manifest) === 'Namespace' || groupOf(manifest) === 'source.toolkit.fluxcd.io'

/** The destinations of Argo CD are known to be different clusters. */
const isArgoDestination = ({ deployedBy }: Application): boolean =>
  deployedBy !== undefined && groupOf(deployedBy) === 'argoproj.io'

/** Returns a function from the name of an environment to the objects of those that may complete it. */
export function complementFinder(applications: readonly Application[]): (environment: string) => ClusterQueries {
  const environments = lazy(() =>
    [...groupBy(applications, ({ environment }) => environment ?? '')]
      .filter(([name, members]) => name !== '' && !members.some(isArgoDestination))
      .map(([name, members]) => {
        const manifests = members.flatMap((member) => member.manifests)
        return { name, manifests, titles: new Set(manifests.filter((one) => !isRepeatable(one)).map(titleOf)) }
      }),
  )
  return lazyTable((environment: string) => {
    const own = environments().find(({ name }) => name === environment)
    const complements = environments().filter(
      ({ name, titles }) =>
        own &&
        name !== environment &&
        tierIn(name) === tierIn(environment) &&
        ![...titles].some((title) => own.titles.has(title)),
    )
    return queriesOf(indexManifests(complements.flatMap(({ manifests }) => manifests)))
  })
}
