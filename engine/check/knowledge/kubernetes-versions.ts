/**
 * Reads the table from which `kubefold check` knows how the API differs between Kubernetes versions.
 * `scripts/generate/kubernetes-versions.ts` writes the table, and an entry is parsed when it is first needed.
 *
 * A history has one `Availability` for each minor version, from the oldest on. A kind is `HISTORY TYPE DEPRECATED
 * REMOVED`. A type has a token for each field, `name:TYPE:HISTORY:GATE`, where `name!` is required and an omitted
 * history means always. TYPE is a scalar, the name of a type, `[TYPE` for a list or `{TYPE` for a map. A type lists all
 * of its fields only if the simulated API server may never see it; otherwise it lists those that differ or lead to a
 * difference.
 */
import { lazy, lazyTable } from '../../std/cache.ts'
import { getOwn } from '../../std/own.ts'
import type { AvailabilityByVersion, KindAvailability } from '../model/versions/availability.ts'
import generated from './kubernetes-versions.generated.json' with { type: 'json' }

export interface FieldAvailability {
  readonly type: string
  readonly history: AvailabilityByVersion
  readonly isRequired: boolean
  readonly gate: string | undefined
}

export const allKinds = lazy((): readonly KindAvailability[] =>
  Object.entries(generated.kinds).map(([key, text]) => {
    const [apiVersion, kind] = key.split(' ') as [string, string]
    const [history = '', type = '', deprecated, removed] = text.split(' ')
    return {
      apiVersion,
      kind,
      history,
      type,
      deprecated: Number(deprecated) || undefined,
      removed: Number(removed) || undefined,
    }
  }),
)

const TYPES: Readonly<Record<string, string>> = generated.types

/** Null for a scalar, and for a type in which nothing differs. */
export const fieldsOf = lazyTable((type: string): ReadonlyMap<string, FieldAvailability> | null => {
  const tokens = getOwn(TYPES, type)?.match(/\S+/g)
  if (!tokens) return null
  return new Map(
    tokens.map((token) => {
      const [name = '', type = '', history = '', gate] = token.split(':')
      return [name.replace('!', ''), { type, history, isRequired: name.endsWith('!'), gate }]
    }),
  )
})

const ENUMS: Readonly<Record<string, Readonly<Record<string, AvailabilityByVersion>>>> = generated.enums

/** The values of a field such as `core.v1.Toleration.operator`. */
export const enumOf = (field: string): Readonly<Record<string, AvailabilityByVersion>> | undefined =>
  getOwn(ENUMS, field)

const GATES: Readonly<Record<string, AvailabilityByVersion>> = generated.gates

/** Only for the gates of `VALUE_RULES`. */
export const gateAvailability = (gate: string): AvailabilityByVersion => getOwn(GATES, gate)!
