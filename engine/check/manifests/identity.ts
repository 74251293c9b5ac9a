/** The kind, name and namespace of a manifest, which may not have been validated yet. */
import type { ServedKind } from '../../api/schema.ts'
import { kindOfObject, splitGroupVersion } from '../../api/schema-table.ts'
import { jsonAtPath } from '../../std/json-value.ts'
import type { Finding, Severity } from './finding.ts'
import type { Manifest } from './manifest.ts'

export type FieldPath = readonly (string | number)[]

function textAt({ object }: Manifest, ...path: readonly string[]): string | undefined {
  const value = jsonAtPath(object, ...path)
  return typeof value === 'string' && value !== '' ? value : undefined
}

export const nameOf = (manifest: Manifest): string | undefined => textAt(manifest, 'metadata', 'name')

export const namespaceOf = (manifest: Manifest): string => textAt(manifest, 'metadata', 'namespace') ?? 'default'

export const kindOf = (manifest: Manifest): string => textAt(manifest, 'kind') ?? ''

export const groupOf = (manifest: Manifest): string => splitGroupVersion(textAt(manifest, 'apiVersion') ?? '')[1]

/** Undefined for custom resources and for kinds that Kubernetes does not serve. */
export const builtInKindOf = (manifest: Manifest): ServedKind | undefined =>
  kindOfObject(textAt(manifest, 'apiVersion') ?? '', kindOf(manifest))

export const isBuiltIn = (manifest: Manifest, kind: string): boolean =>
  manifest.object.kind === kind && builtInKindOf(manifest) !== undefined

/** `Deployment default/web`, `Node one`, `Policy without a name` */
export function titleOf(manifest: Manifest): string {
  const kind = kindOf(manifest) || 'object'
  const name = nameOf(manifest) ?? textAt(manifest, 'metadata', 'generateName')
  if (name === undefined) return `${kind} without a name`
  const served = builtInKindOf(manifest)
  const declared = served ? undefined : textAt(manifest, 'metadata', 'namespace')
  const namespace = served?.namespaced ? namespaceOf(manifest) : declared
  return `${kind} ${namespace === undefined ? '' : `${namespace}/`}${name}`
}

/** The same for all manifests of one object, whatever their API version. */
export const objectIdOf = (manifest: Manifest): string => `${groupOf(manifest)} ${titleOf(manifest)}`

/** `spec.containers[0].image` */
export const pathText = (path: FieldPath): string =>
  path.map((step, index) => (typeof step === 'number' ? `[${step}]` : index === 0 ? step : `.${step}`)).join('')

/** A finding about one field of a manifest. */
export const findingAt = (
  manifest: Manifest,
  path: FieldPath,
  severity: Severity,
  details: Omit<Finding, 'severity' | 'place' | 'object'>,
): Finding => ({ severity, place: manifest.placeOf(path.map(String)), object: titleOf(manifest), ...details })
