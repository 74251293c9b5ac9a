/**
 * Decides which outlines a change reaches: those whose input differs, those that share an environment with an affected application, and
 * those that may define an object which is looked for beyond an environment. See `model/outline.ts`.
 */
import { groupBy } from '../../../std/group-by.ts'
import { isCreatedNamespace } from '../../load/argocd/sync-steps.ts'
import { missingDataObjects } from '../../load/entry-points/outlined-entry.ts'
import { mayDefine, type WantedObject } from '../../load/outline/outlines.ts'
import type { Revision } from '../../load/revision.ts'
import { nameOf } from '../../model/identity.ts'
import type { Outline } from '../../model/outline.ts'
import type { ApplicationPair } from '../select/pairs.ts'
import { reachesEverything, reachWithoutEnvironment } from './beyond-environments.ts'

/** Flux's objects with values, and the Namespaces that Argo CD would create, are also looked for among all discovered sources. */
function lookupsInWholeInput({ applications }: Revision): readonly WantedObject[] {
  const environments = [...groupBy(applications, ({ environment }) => environment ?? '').values()]
  const createdNamespaces = applications
    .filter(({ outline, findings }) => !outline && findings.length > 0)
    .flatMap(({ manifests }) => manifests.filter(isCreatedNamespace))
  return [
    ...environments.flatMap((members) => missingDataObjects(members.flatMap(({ manifests }) => manifests))),
    ...createdNamespaces.map((namespace): WantedObject => ({ kind: 'Namespace', word: nameOf(namespace) ?? '' })),
  ]
}

function reachedOutlines(revision: Revision, affected: readonly ApplicationPair[]): readonly Outline[] {
  const { applications, sources } = revision
  const changed = affected.flatMap(({ before, after }) => [before ?? [], after ?? []].flat())
  const environments = new Set(changed.flatMap(({ environment }) => environment ?? []))
  const members = applications.filter(({ environment }) => environment !== undefined && environments.has(environment))
  const lookups = lookupsInWholeInput(revision)
  return [
    ...[...changed, ...members].flatMap(({ outline }) => outline ?? []),
    ...applications.flatMap(({ outline }) => (outline?.isInsufficient ? outline : [])),
    ...sources.discoveredOutlines.filter((outline) => lookups.some((object) => mayDefine(outline, object))),
    ...reachWithoutEnvironment(applications, affected),
  ]
}

/** The units that are still outlines, and must be rendered. Doing so may reveal further ones. */
export function reachedUnits(
  before: Revision,
  after: Revision,
  affected: readonly ApplicationPair[],
): readonly string[] | 'all' {
  if (reachesEverything(before, after, affected)) return 'all'
  return [before, after].flatMap((revision) => reachedOutlines(revision, affected)).map(({ unit }) => unit)
}
