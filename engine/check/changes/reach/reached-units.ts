/**
 * Decides which outlines a change reaches: those whose input differs, those that share an environment with an affected application, and
 * those that may define an object which is looked for beyond an environment. See `model/files/outline.ts`.
 * Code that looks beyond an application's environment needs a rule in this folder. `tests/shortcuts/outlines.nightly.test.ts`
 * compares the report with that of a full render.
 *
 * The reports differ in these ways. The old findings of unrendered applications are not listed. An object whose kind or
 * name a template computes may be missed. A source without objects is listed as `unchanged`. A secret value that is
 * also the name of an unrendered object is masked.
 * Whether a shared Helm value is unread is decided without the unrendered charts. Graphs and `--fetch-images` lack the unrendered objects.
 */

import { groupBy } from '../../../std/group-by.ts'
import { jsonTextAt } from '../../../std/json-value.ts'
import { isCreatedNamespace } from '../../load/argocd/sync-steps.ts'
import { missingDataObjects } from '../../load/entry-points/outlined-entry.ts'
import { mayDefine, outlinesOf, type WantedObject } from '../../load/outline/outlines.ts'
import type { Revision } from '../../load/revision.ts'
import type { Application } from '../../model/applications/application.ts'
import type { Outline } from '../../model/files/outline.ts'
import { kindOf, nameOf } from '../../model/objects/identity.ts'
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

function removedNamespaces({ before, after }: ApplicationPair): readonly string[] {
  const declaredIn = (application: Application | undefined): readonly string[] =>
    (application?.manifests ?? [])
      .filter((manifest) => kindOf(manifest) === 'Namespace' && !isCreatedNamespace(manifest))
      .flatMap((namespace) => nameOf(namespace) ?? [])
  const kept = new Set(declaredIn(after))
  return declaredIn(before).filter((name) => !kept.has(name))
}

/** Argo CD may now have to create such a Namespace in any cluster, which a project may forbid. */
function usersOfRemovedNamespaces(
  applications: readonly Application[],
  affected: readonly ApplicationPair[],
): readonly Application[] {
  const removed = new Set(affected.flatMap(removedNamespaces))
  return applications.filter(({ deployedBy }) =>
    removed.has(jsonTextAt(deployedBy?.object, 'spec', 'destination', 'namespace')),
  )
}

function reachedOutlines(revision: Revision, affected: readonly ApplicationPair[]): readonly Outline[] {
  const { applications, sources } = revision
  const changed = affected.flatMap(({ before, after }) => [before ?? [], after ?? []].flat())
  const environments = new Set(changed.flatMap(({ environment }) => environment ?? []))
  const members = applications.filter(({ environment }) => environment !== undefined && environments.has(environment))
  const lookups = lookupsInWholeInput(revision)
  return [
    ...outlinesOf([...changed, ...members, ...usersOfRemovedNamespaces(applications, affected)]),
    ...outlinesOf(applications).filter(({ isInsufficient }) => isInsufficient),
    ...sources.discoveredOutlines.filter((outline) => lookups.some((object) => mayDefine(outline, object))),
    ...reachWithoutEnvironment(revision, affected),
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
