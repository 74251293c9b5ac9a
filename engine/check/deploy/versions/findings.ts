/** Creates the findings for a kind, a field or a value that the target version of Kubernetes lacks, gates or has deprecated. */
import { invalidManifestRule } from '../../findings/manifests/invalid-manifest.ts'
import { unknownFieldRule } from '../../findings/manifests/unknown-field.ts'
import { createFinding } from '../../findings/rule.ts'
import { deprecatedApiRule } from '../../findings/versions/deprecated-api.ts'
import { featureGateRule } from '../../findings/versions/feature-gate.ts'
import { notInVersionRule } from '../../findings/versions/not-in-version.ts'
import { allKinds } from '../../knowledge/kubernetes-versions.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { type FieldPath, locationIn, locationOfKey, pathText } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { isAvailableIn, type KindAvailability, minorsWith } from '../../model/versions/availability.ts'
import { parseApiError } from '../apply/parse-api-error.ts'
import type { VersionDifference } from './differences.ts'

const groupPrefix = ({ apiVersion }: KindAvailability): string => apiVersion.replace(/[^/]*$/, '')

/** The other API versions of the kind that some release serves by default, which `+` marks in their history. */
const otherApiVersions = (api: KindAvailability): readonly KindAvailability[] =>
  allKinds().filter(
    (candidate) =>
      candidate !== api &&
      candidate.kind === api.kind &&
      groupPrefix(candidate) === groupPrefix(api) &&
      candidate.history.includes('+'),
  )

export const unservedKindFinding = (manifest: Manifest, api: KindAvailability, minor: number): Finding =>
  createFinding(notInVersionRule, locationIn(manifest, ['apiVersion']), {
    type: 'unserved-api',
    minor,
    api,
    alternatives: otherApiVersions(api),
  })

export function deprecatedKindFindings(manifest: Manifest, api: KindAvailability, minor: number): readonly Finding[] {
  if (api.deprecated === undefined || api.deprecated > minor) return []
  return [
    createFinding(deprecatedApiRule, locationIn(manifest, ['apiVersion']), {
      type: 'deprecated-api-version',
      kind: api.kind,
      apiVersion: api.apiVersion,
      deprecatedIn: api.deprecated,
      removedIn: api.removed,
      successor: otherApiVersions(api).find(({ history }) => isAvailableIn(history, minor))?.apiVersion,
    }),
  ]
}

/** How the tool and other versions treat a manifest. */
export interface ApplyContext {
  /** The tool that applies the manifest lets the API server drop unknown fields. */
  readonly ignoresUnknownFields: boolean
  /** Whether a version accepts everything that the manifest has at and below a path. */
  readonly isAcceptedIn: (minor: number, path: FieldPath) => boolean
}

/** Undefined for a difference that matters only to the simulation. */
export function differenceFinding(
  manifest: Manifest,
  difference: VersionDifference,
  minor: number,
  { ignoresUnknownFields, isAcceptedIn }: ApplyContext,
): Finding | undefined {
  if (difference.effect === 'ignored' || difference.effect === 'unsimulated') return undefined
  const locate = difference.effect === 'unknown' ? locationOfKey : locationIn
  const location = locate(manifest, difference.path)
  const field = pathText(difference.path)
  if (difference.effect === 'missing')
    return createFinding(invalidManifestRule, location, {
      type: 'rejected',
      error: parseApiError(field, `${field}: Required value`),
    })
  if (difference.effect === 'invalid') return createFinding(invalidManifestRule, location, difference.mistake)
  if (difference.effect === 'unknown') {
    const cause = { type: 'unknown-in-version', field, suggestion: difference.suggestion } as const
    return ignoresUnknownFields
      ? createFinding(unknownFieldRule, location, cause)
      : createFinding(invalidManifestRule, location, cause)
  }

  const { effect, path, history, gate, valueDescription } = difference
  if (effect === 'deprecated')
    return createFinding(deprecatedApiRule, location, { type: 'deprecated-field', field, history })
  // In a history, `+` marks a version in which the field is available, and `d` one in which it is deprecated.
  const acceptedFrom = minorsWith(history, '+d').find((later) => later > minor && isAcceptedIn(later, path))
  const unavailable = { field, minor, history, gate, valueDescription, acceptedFrom }
  if (effect === 'dropped') return createFinding(featureGateRule, location, { type: 'dropped-by-gate', ...unavailable })
  if (effect === 'refused') return createFinding(notInVersionRule, location, { type: 'refused-value', ...unavailable })
  return createFinding(notInVersionRule, location, {
    type: 'absent-field',
    ...unavailable,
    isDropped: ignoresUnknownFields,
  })
}
