/** What to report about a manifest whose kind the cluster does not serve: a mistake, or a custom resource without its CRD. */

import type { ServedKind } from '../../../api/schema.ts'
import { allServed, joinGroupVersion } from '../../../api/schema-table.ts'
import { getOwn } from '../../../std/own.ts'
import { isMisspelling, similarName } from '../../../std/similar-name.ts'
import { invalidManifestRule } from '../../findings/manifests/invalid-manifest.ts'
import { unknownKindRule } from '../../findings/manifests/unknown-kind.ts'
import { createFinding } from '../../findings/rule.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { groupOf, kindOf, locationIn, nameOf } from '../../model/objects/identity.ts'
import { isConfigurationFile, isMeantAsBuiltIn } from '../../model/objects/kinds.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { writtenMetadata } from '../../model/objects/metadata.ts'
import { SIMULATED_MINOR } from '../../model/versions/kubernetes-version.ts'

/** @param minor The version of Kubernetes that serves `served`. Undefined if they are the kinds of CRDs. */
function notServed(manifest: Manifest, served: readonly ServedKind[], minor: number | undefined): Finding {
  const kind = kindOf(manifest)
  const unserved = { kind, apiVersion: String(manifest.object.apiVersion), minor }
  const sameKind = served.find((candidate) => candidate.kind === kind)
  if (sameKind) {
    const servedIn = joinGroupVersion(sameKind.group, sameKind.version)
    return createFinding(unknownKindRule, locationIn(manifest, ['apiVersion']), {
      type: 'wrong-api-version',
      ...unserved,
      servedIn,
    })
  }
  const servedNames = served.map((candidate) => candidate.kind)
  const meantKind = similarName(kind, servedNames)
  return createFinding(unknownKindRule, locationIn(manifest, ['kind']), {
    type: 'no-such-kind',
    ...unserved,
    meantKind,
  })
}

const missingField = (manifest: Manifest, path: readonly string[]): Finding =>
  createFinding(invalidManifestRule, locationIn(manifest, path), { type: 'missing-field', field: path.join('.') })

/** Undefined if the manifest has both an apiVersion and a kind. */
export function missingTypeFinding(manifest: Manifest): Finding | undefined {
  const absent = ['apiVersion', 'kind'].find((field) => typeof getOwn(manifest.object, field) !== 'string')
  return absent === undefined ? undefined : missingField(manifest, [absent])
}

/**
 * Undefined for a custom resource that may be valid.
 *
 * @param defined The custom kinds that the cluster serves for certain, without those of CRDs that were assumed.
 */
export function unknownKindFinding(manifest: Manifest, defined: readonly ServedKind[]): Finding | undefined {
  const missing = missingTypeFinding(manifest)
  if (missing) return missing
  if (isConfigurationFile(manifest))
    return createFinding(unknownKindRule, locationIn(manifest, ['kind']), { type: 'configuration-file' })
  if (isMeantAsBuiltIn(manifest)) return notServed(manifest, allServed(), SIMULATED_MINOR)
  const inGroup = defined.filter(({ group }) => group === groupOf(manifest))
  const isDefined = inGroup.some(({ kind }) => kind === kindOf(manifest) || isMisspelling(kind, kindOf(manifest)))
  if (isDefined) return notServed(manifest, inGroup, undefined)
  const hasName = nameOf(manifest) !== undefined || writtenMetadata(manifest.object).generateName !== undefined
  return hasName ? undefined : missingField(manifest, ['metadata', 'name'])
}
