/**
 * Renders a Helm chart again for an upgrade or a rollback, with Helm's `lookup` function reading the simulated cluster (the `World`).
 * The first render, made when the chart was loaded, is reused if the result cannot differ.
 */

import { joinGroupVersion } from '../../../api/schema-table.ts'
import { HELM_RELEASE_NAME_ANNOTATION } from '../../../api/well-known-names.ts'
import { kindsIn } from '../../../apiserver/resources.ts'
import { readerFor } from '../../../cluster/api-endpoint.ts'
import type { World } from '../../../cluster/world.ts'
import { fromJson } from '../../../helm/functions/formats.ts'
import { isList, isMap, type JsonObject } from '../../../std/json-value.ts'
import { upgradeRejectedRule } from '../../findings/changes/upgrade-rejected.ts'
import { renderFailureReason } from '../../findings/helm/helm-render.ts'
import { createFinding } from '../../findings/rule.ts'
import { ADMINISTRATOR, collectionPath } from '../../model/applications/api-access.ts'
import type { SourceLoadResult } from '../../model/applications/application.ts'
import type { LookupArguments, RenderedRelease, Revision } from '../../model/applications/helm-revision.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { kindOf, nameOf } from '../../model/objects/identity.ts'
import { writtenAnnotation } from '../../model/objects/metadata.ts'

/** Undefined if the cluster has no such object, or does not serve the kind. */
export type HelmLookup = (...query: LookupArguments) => JsonObject | undefined

/** Helm's `lookup` on a simulated cluster. It does not find the objects for which `isHidden` is true. */
export function helmLookupIn(world: World, isHidden: (object: JsonObject) => boolean = () => false): HelmLookup {
  return (apiVersion, kind, namespace, name) => {
    const served = kindsIn(world.server.store).find(
      (resource) => resource.kind === kind && joinGroupVersion(resource.group, resource.version) === apiVersion,
    )
    if (!served) return undefined
    const collection = collectionPath({ ...served, namespaced: served.namespaced && namespace !== '' }, namespace)
    const response = readerFor(world, ADMINISTRATOR)(name ? `${collection}/${encodeURIComponent(name)}` : collection)
    const body = response?.code === 200 && isMap(response.body) ? response.body : undefined
    if (!body || isHidden(body)) return undefined
    if (name || !isList(body.items)) return body
    const items = body.items.filter((item) => isMap(item) && !isHidden(item)) as readonly JsonObject[]
    return { ...body, items: items.map((item) => ({ apiVersion, kind, ...item })) }
  }
}

/** True if the first render read nothing that differs in this revision, and each of its lookups still finds nothing. */
function canReuseFirstRender(
  { name, helmOptions, observed: { inputs, lookups } }: RenderedRelease,
  revision: Revision,
  read: HelmLookup,
): boolean {
  // The first render then skipped values.schema.json, which may reject the upgrade.
  const validatesOnlyUpgrades = helmOptions.skipsSchemaValidation && helmOptions.skipsUpgradeSchemaValidation === false
  if (revision.number > 1 && validatesOnlyUpgrades) return false
  return (
    (revision.name ?? name) === name &&
    !revision.isNextVersion &&
    (revision.number === 1 || !(inputs.has('operation') || inputs.has('revision'))) &&
    (revision.seed === 1 || !(inputs.has('random') || inputs.has('clock'))) &&
    lookups.every((query) => read(...query) === undefined)
  )
}

const isHelmRenderFailure = ({ rule, severity, isInconclusive, gap }: Finding): boolean =>
  rule === 'helm-render' && !gap && (severity === 'error' || isInconclusive === true)

/** An object that the simulated cluster lacks may exist in the real one, so a failure without it is only a warning. */
function asRejection(failure: Finding, absent: LookupArguments | undefined): Finding {
  const [, kind = '', , name = ''] = absent ?? []
  return createFinding(
    upgradeRejectedRule,
    { place: failure.place },
    {
      type: 'upgrade-not-rendered',
      error: renderFailureReason(failure),
      errorDetails: failure.because ?? [],
      absentObject: absent && { kind, name },
    },
  )
}

/**
 * Returns only the findings that the first render did not have. There are no manifests if rendering certainly failed or could not be
 * done.
 */
export function renderRevision(release: RenderedRelease, revision: Revision, read: HelmLookup): SourceLoadResult {
  const first = { manifests: release.first.manifests, findings: [], assumptions: [] }
  if (canReuseFirstRender(release, revision, read)) return first
  const absent: LookupArguments[] = []
  const { manifests, findings } = release.render({
    ...revision,
    lookup: (...query) => {
      const found = read(...query)
      if (!found) absent.push(query)
      return fromJson(found ?? {})
    },
  })
  if (manifests.length > 0 || findings.length === 0) return { ...first, manifests }
  // Revision 1 only sets up the release that the real cluster already has, so the first render is used if this one fails.
  if (revision.number === 1) return first
  const failure = findings.find(isHelmRenderFailure)
  if (!failure) return { ...first, manifests, findings }
  const isInChart = ([, kind, , name]: LookupArguments): boolean =>
    first.manifests.some((manifest) => kindOf(manifest) === kind && nameOf(manifest) === name)
  // If `lookup` missed an object from outside the chart, the real upgrade may succeed, so the first render's manifests are kept.
  const absentOutsideChart = absent.find((query) => !isInChart(query))
  return {
    ...first,
    ...(!absentOutsideChart && { manifests: [] }),
    findings: [asRejection(failure, absentOutsideChart)],
  }
}

export const releaseNameIn = (object: JsonObject): unknown => writtenAnnotation(object, HELM_RELEASE_NAME_ANNOTATION)
