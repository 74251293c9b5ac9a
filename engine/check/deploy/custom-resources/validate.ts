/**
 * Validates the custom resources whose CRD is not installed in the simulated cluster. It tries a CRD from elsewhere in the input, then a
 * catalog of JSON Schemas, then a schema that kubefold ships.
 */

import { distinctBy } from '../../../std/lists.ts'
import { typeKeyOf, versionOf } from '../../load/crds/crd-index.ts'
import { crdsServing, type SchemaSources } from '../../load/crds/sources.ts'
import { newestVersionAssumption } from '../../load/gitops/tool-version.ts'
import type { Finding } from '../../model/findings/finding.ts'
import type { Assumption } from '../../model/objects/assumption.ts'
import { groupOf, kindOf, nameOf, objectIdOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { dropsUnknownFields, type UnknownFieldPolicy } from '../../model/objects/unknown-fields.ts'
import type { BundledKind } from '../../model/versions/kind-schema.ts'
import { duplicateFinding } from '../apply/apply.ts'
import { definitionFindings } from './definitions.ts'
import { schemaFindings } from './schemas.ts'
import { unknownTypeFinding, unservedTypeFinding } from './unknown-type.ts'

export interface CustomResourceValidation {
  /** Accepted by a schema. */
  readonly valid: readonly Manifest[]
  /** Not covered by any schema. */
  readonly unvalidated: readonly Manifest[]
  readonly findings: readonly Finding[]
  readonly assumptions: readonly Assumption[]
}

interface ResourceResult {
  /** Some schema describes the resource. */
  readonly isCovered: boolean
  readonly findings: readonly Finding[]
  readonly assumptions?: readonly Assumption[]
}

const BUNDLED_SCHEMA_USED =
  "These custom resources were validated against kubefold's schemas, and their operators were not simulated. For your operators' versions, add their CRDs to cluster.crds in kubefold.yaml."

/**
 * For a kind of Flux or Argo CD, `installed` is the version that the schema was chosen for. `isCurrent` means that the cluster's version
 * is not newer than the schema.
 */
function validateAgainstBundled(
  manifest: Manifest,
  bundled: BundledKind,
  sources: SchemaSources,
  ignoresUnknownFields: boolean,
): ResourceResult {
  const { group, version, kind, installed, isCurrent } = bundled
  const { place } = manifest
  const unserved = unservedTypeFinding(manifest, bundled, sources)
  const findings = [
    ...(unserved ? [unserved] : []),
    ...schemaFindings(manifest, bundled, { mayBeOutdated: !isCurrent, ignoresUnknownFields, isStructural: true }),
  ]
  const subject = `${kind} (${group}/${version})`
  const assumptions: Assumption[] = [{ topic: 'custom-resources', subject, message: BUNDLED_SCHEMA_USED, place }]
  if (installed?.isAssumed && findings.length > 0) assumptions.push(newestVersionAssumption(installed.tool, place))
  return { isCovered: true, findings, assumptions }
}

function validateResource(manifest: Manifest, sources: SchemaSources, ignoresUnknownFields: boolean): ResourceResult {
  const crdFindings = definitionFindings(crdsServing(sources, manifest), manifest, ignoresUnknownFields)
  if (crdFindings) return { isCovered: true, findings: crdFindings }

  // A catalog has a schema for the type, or a finding that says why it could not be asked.
  const catalogEntry = sources.catalogEntry(typeKeyOf(manifest))
  if (catalogEntry && 'schema' in catalogEntry)
    return {
      isCovered: true,
      findings: schemaFindings(manifest, catalogEntry, { mayBeOutdated: false, ignoresUnknownFields }),
    }
  const catalogGaps = catalogEntry ? [{ ...catalogEntry, place: manifest.place }] : []

  const group = groupOf(manifest)
  const version = versionOf(manifest)
  const kind = kindOf(manifest)
  const bundled = sources
    .bundled()
    .find((type) => type.kind === kind && type.group === group && type.version === version)
  if (!bundled) {
    const wrongType = unknownTypeFinding(manifest, sources)
    return { isCovered: false, findings: wrongType ? [...catalogGaps, wrongType] : catalogGaps }
  }
  const result = validateAgainstBundled(manifest, bundled, sources, ignoresUnknownFields)
  return { ...result, findings: [...catalogGaps, ...result.findings] }
}

/** An object that is defined again is reported as a duplicate, and counts as neither valid nor unvalidated. */
export function validateCustomResources(
  manifests: readonly Manifest[],
  sources: SchemaSources,
  unknownFields: UnknownFieldPolicy,
): CustomResourceValidation {
  const accepted: { readonly manifest: Manifest; readonly isCovered: boolean }[] = []
  const findings: (Finding | undefined)[] = []
  const assumptions: Assumption[] = []
  const seen = new Map<string, Manifest>()
  for (const manifest of manifests) {
    const ignoresUnknownFields = dropsUnknownFields(unknownFields, manifest)
    const { isCovered, ...result } = validateResource(manifest, sources, ignoresUnknownFields)
    const earlier = seen.get(objectIdOf(manifest))
    if (earlier && isCovered && nameOf(manifest) !== undefined) {
      findings.push(duplicateFinding(manifest, earlier))
      continue
    }
    seen.set(objectIdOf(manifest), manifest)
    findings.push(...result.findings)
    assumptions.push(...(result.assumptions ?? []))
    if (!result.findings.some(({ severity }) => severity === 'error')) accepted.push({ manifest, isCovered })
  }
  const reported = findings.filter((finding) => finding !== undefined)
  return {
    valid: accepted.filter(({ isCovered }) => isCovered).map(({ manifest }) => manifest),
    unvalidated: accepted.filter(({ isCovered }) => !isCovered).map(({ manifest }) => manifest),
    // A catalog that cannot be read is reported once, and not for each resource.
    findings: distinctBy(reported, (finding) => (finding.gap ? finding.message : finding)),
    assumptions: distinctBy(assumptions, ({ subject }) => subject),
  }
}
