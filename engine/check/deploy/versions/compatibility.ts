/** Works out for `kubefold check` what the API server of the target version would do with a manifest: reject it, drop fields or warn. */
import { lazy } from '../../../std/cache.ts'
import { isList, isMap, type JsonObject, type JsonValue, withoutKey } from '../../../std/json-value.ts'
import { getOwn } from '../../../std/own.ts'
import { allKinds } from '../../knowledge/kubernetes-versions.ts'
import type { Finding } from '../../model/findings/finding.ts'
import type { Assumption } from '../../model/objects/assumption.ts'
import { builtInKindOf, type FieldPath, kindOf, nameOf, pathText, titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { writtenMetadata } from '../../model/objects/metadata.ts'
import { isAvailableIn, type KindAvailability } from '../../model/versions/availability.ts'
import { minorText, SIMULATED_MINOR } from '../../model/versions/kubernetes-version.ts'
import { type VersionDifference, versionDifferences } from './differences.ts'
import { deprecatedKindFindings, differenceFinding, unservedKindFinding } from './findings.ts'

export interface Compatibility {
  /** An error means that the version rejects the manifest. */
  readonly findings: readonly Finding[]
  readonly assumptions: readonly Assumption[]
  /**
   * The object to apply to the simulated cluster, without the fields that the target version drops or that the
   * simulation lacks. It is undefined if the simulation lacks the kind.
   */
  readonly simulated: JsonObject | undefined
}

const kindsByName = lazy(() => new Map(allKinds().map((api) => [`${api.apiVersion} ${api.kind}`, api])))

/** Undefined for a custom resource, and for a kind that no known version has. */
export const kindHistoryOf = (manifest: Manifest): KindAvailability | undefined =>
  typeof manifest.object.apiVersion === 'string'
    ? kindsByName().get(`${manifest.object.apiVersion} ${kindOf(manifest)}`)
    : undefined

/** Removes the value if `to` is undefined. A path that no longer exists changes nothing. */
function replaceAtPath(value: JsonValue, [step, ...rest]: FieldPath, to: JsonValue | undefined): JsonValue | undefined {
  if (step === undefined) return to
  if (isList(value))
    return value
      .map((item, index) => (index === step ? replaceAtPath(item, rest, to) : item))
      .filter((item) => item !== undefined)
  const old = isMap(value) ? getOwn(value, String(step)) : undefined
  if (old === undefined || !isMap(value)) return value
  const next = replaceAtPath(old, rest, to)
  return next === undefined ? withoutKey(value, String(step)) : { ...value, [step]: next }
}

/** The simulated API server gets these parts as they are written. The other differences are removed or replaced. */
const LEFT_IN_OBJECT: readonly VersionDifference['effect'][] = ['refused', 'deprecated', 'invalid', 'missing']

/** Works from the last difference to the first, so that removing a list item does not shift the paths of the others. */
const simulatedForm = (object: JsonObject, differences: readonly VersionDifference[]): JsonObject =>
  differences
    .filter(({ effect }) => !LEFT_IN_OBJECT.includes(effect))
    .reduceRight((result, difference) => {
      const replacement = 'simulatedAs' in difference ? difference.simulatedAs : undefined
      return replaceAtPath(result, difference.path, replacement) as JsonObject
    }, object)

const LEFT_OUT = 'It was checked against the schema, and left out of the simulation.'

const notSimulated = (manifest: Manifest, path: FieldPath, minor: number): Assumption => ({
  topic: 'behavior',
  subject: path.length > 0 ? `${pathText(path)} of ${titleOf(manifest)}` : titleOf(manifest),
  message: `Kubernetes ${minorText(minor)} has this and ${minorText(SIMULATED_MINOR)} does not. ${LEFT_OUT}`,
  place: manifest.placeOf(path.map(String)),
})

const missingName = (manifest: Manifest): readonly VersionDifference[] =>
  nameOf(manifest) === undefined && !writtenMetadata(manifest.object).generateName
    ? [{ effect: 'missing', path: ['metadata', 'name'] }]
    : []

const NOT_ACCEPTED: readonly VersionDifference['effect'][] = ['absent', 'refused', 'dropped']

export function compatibilityOf(manifest: Manifest, minor: number, ignoresUnknownFields: boolean): Compatibility {
  const { object } = manifest
  const kind = kindHistoryOf(manifest)
  if (!kind) return { findings: [], assumptions: [], simulated: object }
  if (!isAvailableIn(kind.history, minor))
    return { findings: [unservedKindFinding(manifest, kind, minor)], assumptions: [], simulated: object }
  // For a kind that the simulated API server lacks, the schema and the name are validated here instead.
  const isSimulated = builtInKindOf(manifest) !== undefined
  const differences = [
    ...versionDifferences(object, kind.type, minor, !isSimulated),
    ...(isSimulated ? [] : missingName(manifest)),
  ]
  // The empty path stands for the whole object.
  const unsimulated = isSimulated
    ? differences.filter(({ effect }) => effect === 'unsimulated').map(({ path }) => path)
    : [[]]
  // The simulated API server warns of the deprecations up to its own version.
  const apiServerWarns = isSimulated && (kind.deprecated ?? 0) <= SIMULATED_MINOR
  // Only availability matters here, so `validates` is false.
  const isAcceptedIn = (otherMinor: number, path: FieldPath): boolean =>
    !versionDifferences(object, kind.type, otherMinor, false).some(
      (difference) =>
        NOT_ACCEPTED.includes(difference.effect) && path.every((step, index) => step === difference.path[index]),
    )
  return {
    findings: [
      ...(apiServerWarns ? [] : deprecatedKindFindings(manifest, kind, minor)),
      ...differences.flatMap(
        (difference) => differenceFinding(manifest, difference, minor, { ignoresUnknownFields, isAcceptedIn }) ?? [],
      ),
    ],
    assumptions: unsimulated.map((path) => notSimulated(manifest, path, minor)),
    simulated: isSimulated ? simulatedForm(object, differences) : undefined,
  }
}
