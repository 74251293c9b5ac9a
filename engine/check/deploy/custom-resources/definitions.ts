/**
 * Validates custom resources against CRDs that are not deployed together with them. Each CRD is installed once, in a separate simulated
 * cluster.
 */

import type { ServedKind } from '../../../api/schema.ts'
import { kindsIn } from '../../../apiserver/resources.ts'
import type { History } from '../../../cluster/history.ts'
import type { World } from '../../../cluster/world.ts'
import { memoize } from '../../../std/cache.ts'
import { isMap, jsonEquals } from '../../../std/json-value.ts'
import { unseen, withEvidence } from '../../findings/doubts.ts'
import { acceptedByCrd, validatedAgainst } from '../../findings/manifests/schema-wording.ts'
import { crdsFor, indexCrds, typeKeyOf } from '../../load/crds/crd-index.ts'
import { type Finding, placeText } from '../../model/findings/finding.ts'
import { withDoubts } from '../../model/findings/grade.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { applyManifests } from '../apply/apply.ts'
import { NO_NODES, startCluster } from '../apply/start.ts'

const SEED = 1

/** Undefined if the API server rejects the CRD. A conversion webhook cannot be called, so an object is validated in its own version. */
const clusterWith = memoize((definition: Manifest): History | undefined => {
  const { spec } = definition.object
  if (!isMap(spec)) return undefined
  const { conversion: _, ...withoutConversion } = spec
  const substitute = { object: { ...definition.object, spec: withoutConversion }, skipsValidation: true } as const
  const { history, applied } = applyManifests(startCluster(NO_NODES, SEED), [definition], {
    substitutes: new Map([[definition, substitute]]),
  })
  return applied.length > 0 ? history : undefined
})

export const isValidCrd = (definition: Manifest): boolean => clusterWith(definition) !== undefined

const kindIn = ({ server }: World, resource: Manifest): ServedKind | undefined =>
  kindsIn(server.store).find(({ group, version, kind }) => `${group}/${version}/${kind}` === typeKeyOf(resource))

/** The kind of a custom resource, as the cluster or else a CRD among `manifests` defines it. */
export function definedKind(resource: Manifest, world: World, manifests: readonly Manifest[]): ServedKind | undefined {
  const served = kindIn(world, resource)
  if (served) return served
  const [definition] = crdsFor(indexCrds(manifests), resource)
  const cluster = definition && clusterWith(definition)
  return cluster && kindIn(cluster.world, resource)
}

/** Undefined if the CRD is invalid or does not serve the resource. */
function findingsAgainst(
  definition: Manifest,
  resource: Manifest,
  ignoresUnknownFields: boolean,
): readonly Finding[] | undefined {
  const cluster = clusterWith(definition)
  const result = cluster && applyManifests(cluster, [resource], { ignoresUnknownFields })
  if (!result || result.unvalidated.length > 0) return undefined
  const source = validatedAgainst(`the CRD at ${placeText(definition.place)}`)
  return result.findings.map((finding) => ({ ...finding, because: [...(finding.because ?? []), source] }))
}

const hasSameSpec = (left: Manifest, right: Manifest): boolean => jsonEquals(left.object.spec!, right.object.spec!)

/**
 * The findings of the first valid CRD among `candidates`, or undefined if there is none. Which copy the cluster has is not known, so an
 * error becomes a warning if another copy accepts the resource.
 */
export function definitionFindings(
  candidates: readonly Manifest[],
  resource: Manifest,
  ignoresUnknownFields: boolean,
): readonly Finding[] | undefined {
  const tried: Manifest[] = []
  let firstFindings: readonly Finding[] | undefined
  for (const candidate of candidates) {
    if (tried.some((earlier) => hasSameSpec(earlier, candidate))) continue
    tried.push(candidate)
    const findings = findingsAgainst(candidate, resource, ignoresUnknownFields)
    if (findings && !findings.some(({ severity }) => severity === 'error')) {
      const accepted = acceptedByCrd(placeText(candidate.place))
      return (
        firstFindings?.map((finding) => ({
          ...withDoubts(finding, [withEvidence(unseen('another CRD of the input accepts the object'))]),
          because: [...finding.because!, accepted],
        })) ?? findings
      )
    }
    firstFindings ??= findings
  }
  return firstFindings
}
