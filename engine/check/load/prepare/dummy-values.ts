/**
 * Chooses a dummy value: a value that the API server accepts, for a field that holds a placeholder, such as `${PORT}` or
 * `__HOST__`, whose real value is unknown. The choice depends on the field's name and type.
 */

import type { FieldType } from '../../../api/schema.ts'
import { base64OfText } from '../../../std/base64.ts'
import { draw } from '../../../std/draw.ts'
import { type JsonObject, type JsonValue, jsonAtPath } from '../../../std/json-value.ts'

/** A field of an object that holds a placeholder. */
export interface PlaceholderField {
  readonly object: JsonObject
  readonly path: readonly string[]
  /** The last key of the path that is not a list index. */
  readonly field: string
  /** The field's type in the API schema. It is undefined in a custom resource. */
  readonly type: Extract<FieldType, { scalar: unknown }> | undefined
}

/** Replaces each placeholder in the field's text. */
export type Fill = (replacement: (name: string) => string) => string

export const dnsLabel = (name: string): string =>
  name
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .slice(0, 30)
    .replace(/^-|-$/g, '') || 'x'

/**
 * A number from 0 to below `range`, by a hash of the name. The same variable gives the same number everywhere, so that a Service still
 * matches its containers.
 */
const numberFor = (name: string, range: number): number => Math.floor(draw(0, 'placeholder', name) * range)

const isPortField = (field: string): boolean => /(^p|P)ort$|^number$/.test(field)

/** The value at a path, unless it has a variable too. */
export function literalAt(object: JsonObject, path: readonly string[]): JsonValue | undefined {
  const value = jsonAtPath(object, ...path.map((key) => (/^\d+$/.test(key) ? Number(key) : key)))
  return String(value).includes('$') ? undefined : value
}

/** The numbers are typical values that pass validation. Node ports start at 30000. */
function integerFor({ object, path, field }: PlaceholderField, name: string): number {
  if (field === 'nodePort') return 30_000 + numberFor(name, 2000)
  if (isPortField(field)) return 8000 + numberFor(name, 1000)
  if (field === 'maxReplicas')
    return Math.max(10, Number(literalAt(object, [...path.slice(0, -1), 'minReplicas']) ?? 0))
  if (/^(runAs|fsGroup|supplementalGroups)/.test(field)) return 1000
  if (/Utilization/.test(field)) return 80
  // A short deadline would fail the rollout or the Job, and a token must be valid for at least 10 minutes.
  if (/^(activeDeadline|progressDeadline|expiration)Seconds$/.test(field)) return 600
  return field.endsWith('Seconds') ? 10 : 1
}

const COUNTERPARTS: ReadonlyMap<string, string> = new Map([
  ['limits', 'requests'],
  ['requests', 'limits'],
])

function quantityFor({ object, path, field }: PlaceholderField): JsonValue {
  // The `hard` limits of a ResourceQuota are made so large that they block nothing.
  if (path.includes('hard')) return field.includes('cpu') || !/memory|storage/.test(field) ? '1000' : '1Pi'
  // A request must not exceed its limit, so either takes the value of the other if that one is known.
  const counterpartPath = path.map((key) => COUNTERPARTS.get(key) ?? key)
  const counterpart = literalAt(object, counterpartPath)
  if (counterpart !== undefined && counterpart !== null) return counterpart
  if (field === 'cpu') return '100m'
  if (field === 'memory') return '256Mi'
  // An extended resource, such as `nvidia.com/gpu`, is a count.
  return field.includes('/') ? '1' : '1Gi'
}

/** A repository on a named registry is kept, so that image rules still match it. Anything else could collide with a real image. */
function imageFor(fill: Fill): string {
  // `\0` marks where a placeholder was. The digest and the tag are then cut off.
  const repository = fill((name) => `\0${dnsLabel(name)}`)
    .replace(/@.*$/, '')
    .replace(/:[^/]*$/, '')
  const isKept = !repository.includes('\0') && /^(?!docker\.io\/)[^/]+\.[^/]+\//.test(repository)
  if (isKept) return `${repository}:placeholder`
  const lastSegment = repository.split('/').at(-1)!
  return `registry.example/${dnsLabel(lastSegment)}:placeholder`
}

const FIXED_VALUES: ReadonlyMap<string, string> = new Map(
  Object.entries({
    schedule: '0 0 * * *',
    timeZone: 'Etc/UTC',
    imagePullPolicy: 'IfNotPresent',
    protocol: 'TCP',
    scheme: 'HTTP',
    pathType: 'Prefix',
    accessModes: 'ReadWriteOnce',
    concurrencyPolicy: 'Allow',
    externalTrafficPolicy: 'Cluster',
    clusterIP: '',
    cidr: '0.0.0.0/0',
    except: '192.0.2.0/24',
    loadBalancerSourceRanges: '0.0.0.0/0',
  }),
)

function stringFor({ object, path, field, type }: PlaceholderField, name: string, fill: Fill): string {
  if (field === 'image') return imageFor(fill)
  if (path.join('.') === 'spec.type' && object.kind === 'Service') return 'LoadBalancer'
  if (/^(ip|loadBalancerIP|externalIPs|addresses|nameservers)$/.test(field))
    return `192.0.2.${1 + numberFor(name, 250)}`
  const fixed = FIXED_VALUES.get(field) ?? type?.enum?.find(Boolean)
  if (fixed !== undefined) return fixed
  // `mountPath: ${DIR}/data` must become absolute. The `path` of a volume's `items` must stay relative.
  const isPath = /^(path|mountPath)$/.test(field) && !path.includes('items') && fill(() => '\0').startsWith('\0')
  return (isPath ? '/' : '') + fill(dnsLabel)
}

/** Returns the dummy value for a field. `name` is the first unresolved placeholder in the field. */
export function dummyValueFor(placeholderField: PlaceholderField, name: string, fill: Fill): JsonValue {
  const { field, type } = placeholderField
  const literalText = fill(() => '')
  // A custom resource has no known types, so the name of the field decides.
  const isNumeric = type
    ? /^(int|double)/.test(type.scalar)
    : literalText === '' && (isPortField(field) || /[rR]eplicas$|^instances$/.test(field))
  // `${SURGE}%` leaves only the percent sign, and needs a percentage.
  if (isNumeric) return literalText === '%' ? '25%' : integerFor(placeholderField, name)
  if (type?.scalar === 'boolean') return false
  // The API server requires JSON in the keys `.dockerconfigjson` and `.dockercfg` of a pull Secret.
  if (type?.scalar === 'bytes') return base64OfText(field.startsWith('.docker') ? '{"auths":{}}' : 'placeholder')
  if (type ? type.scalar === 'quantity' : /^(cpu|memory|storage)$/.test(field)) return quantityFor(placeholderField)
  return stringFor(placeholderField, name, fill)
}
