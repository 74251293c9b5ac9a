/** Finds the kind of a document among those that a cluster serves, or the mistake in its `apiVersion` and `kind`. */

import type { ServedKind } from '../../api/schema.ts'
import { splitGroupVersion } from '../../api/schema-table.ts'
import { apiVersionOf } from '../../apiserver/resources.ts'
import type { JsonObject } from '../../std/json-value.ts'
import { isMisspelling, similarName } from '../../std/similar-name.ts'
import type { FieldMistake, KindMistake } from '../causes/manifests/mistakes.ts'
import { isBuiltInGroup, isConfigurationGroup } from './groups.ts'

export interface KnownKinds {
  readonly served: readonly ServedKind[]
  /** The groups of the CustomResourceDefinitions earlier in the same file. */
  readonly definedGroups: readonly string[]
}

export interface KindReading {
  /** The kind that is named or, after a mistake, meant. */
  readonly served?: ServedKind | undefined
  /** `key` is the top-level field on whose line the mistake is. */
  readonly wrong?: { readonly key: string; readonly mistake: KindMistake | FieldMistake; readonly meant?: ServedKind }
}

/** kubectl, kubefold and other programs read these themselves, so no cluster serves them. */
const isReadByTool = (apiVersion: string, kind: string): boolean =>
  isConfigurationGroup(splitGroupVersion(apiVersion)[1]) ||
  apiVersion.startsWith('kubefold/') ||
  (apiVersion === 'v1' && kind === 'Config') ||
  kind.endsWith('List')

function missingHeader(object: JsonObject, key: 'apiVersion' | 'kind', served: readonly ServedKind[]): KindReading {
  const written = Object.keys(object).find(
    (other) => other !== key && (other.toLowerCase() === key.toLowerCase() || isMisspelling(other, key)),
  )
  if (written)
    return { wrong: { key: written, mistake: { type: 'misspelt-field', key: written, parent: '', meant: key } } }
  const meant = served.find(({ kind }) => kind === object.kind)
  return {
    served: meant,
    wrong: { key, mistake: { type: 'missing-header', key, meant: meant && apiVersionOf(meant) } },
  }
}

/** The names of the command line, such as `pods` and `svc`, are not kinds. */
function meantKind(kind: string, candidates: readonly ServedKind[]): ServedKind | undefined {
  const lowerCase = kind.toLowerCase()
  const named = candidates.find(({ singular, plural, shortNames = [] }) =>
    [singular, plural, ...shortNames].includes(lowerCase),
  )
  const similar = similarName(
    kind,
    candidates.map((candidate) => candidate.kind),
  )
  return named ?? candidates.find((candidate) => candidate.kind === similar)
}

export function readKind(object: JsonObject, { served, definedGroups }: KnownKinds): KindReading {
  const { apiVersion, kind } = object
  if (apiVersion === undefined || apiVersion === null) return missingHeader(object, 'apiVersion', served)
  if (typeof kind !== 'string') return missingHeader(object, 'kind', [])
  const written = typeof apiVersion === 'object' ? '' : String(apiVersion)
  const exact = served.find((candidate) => candidate.kind === kind && apiVersionOf(candidate) === written)
  if (exact) return { served: exact }
  const group = splitGroupVersion(written)[1]
  if (isReadByTool(written, kind) || definedGroups.includes(group)) return {}

  const mayBeCustom = !isBuiltInGroup(group, kind)
  // Knative's Service is not a mistaken v1 Service, so a custom resource is compared only with its own group.
  const candidates = served.filter(
    (candidate) =>
      !mayBeCustom || (candidate.custom && (candidate.group === group || isMisspelling(candidate.group, group))),
  )
  const sameKind = candidates.find((candidate) => candidate.kind === kind)
  if (sameKind) {
    const mistake = { type: 'wrong-api-version', kind, apiVersion: written, meant: apiVersionOf(sameKind) } as const
    // Another version may have other fields, and they are mistakes only after this one is corrected.
    return { wrong: { key: 'apiVersion', mistake, meant: sameKind } }
  }
  const meant = meantKind(kind, candidates)
  if (!meant)
    return { wrong: { key: 'kind', mistake: { type: 'unknown-kind', kind, apiVersion: written, mayBeCustom } } }
  return {
    served: apiVersionOf(meant) === written ? meant : undefined,
    wrong: { key: 'kind', mistake: { type: 'misspelt-kind', kind, meant: meant.kind }, meant },
  }
}
