/**
 * Reads the table from which `kubefold check` knows how the API differs between Kubernetes versions.
 * `scripts/generate/kubernetes-versions.ts` writes the table, and an entry is parsed when it is first needed.
 *
 * The table is made of histories. A history has one character for each minor version, from the oldest on: `-` for absent, `g` for off by
 * default, `+` for available, and `d` for deprecated. So `--g++` appeared in the third version behind a feature gate, and has been on since
 * the fourth.
 *
 * The entry of a kind has its history and the name of its type, and then the minor versions that deprecated and removed it, if any:
 *
 *     ++------- flowcontrol.v1beta3.FlowSchema 29 32
 *
 * The entry of a type has one token for each field, in the form `name:TYPE:HISTORY:GATE`:
 *
 *     containers!:[core.v1.Container hostUsers:boolean:ggg++++++:UserNamespacesSupport
 *
 * A `!` marks a required field, and a field without a history exists in all versions. TYPE is a scalar, the name of a type, `[TYPE` for a
 * list or `{TYPE` for a map. A type lists all of its fields only if the simulated API server may never see it. Otherwise it lists those
 * that differ between versions, and those that lead to such a field.
 */
import { lazy, lazyTable } from '../../std/cache.ts'
import { getOwn } from '../../std/own.ts'
import type { AvailabilityByVersion, KindAvailability } from '../model/versions/availability.ts'
import generated from './kubernetes-versions.generated.json' with { type: 'json' }

export interface FieldAvailability {
  readonly type: string
  readonly history: AvailabilityByVersion
  readonly isRequired: boolean
  /** The feature gate that switches the field on, if it has one. */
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

/** The fields that the table lists for a type such as `core.v1.PodSpec`. Null for a scalar, and for a type in which nothing differs. */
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

/** The history of each value of a field such as `core.v1.Toleration.operator`. An empty one means that all versions have the value. */
export const enumOf = (field: string): Readonly<Record<string, AvailabilityByVersion>> | undefined =>
  getOwn(ENUMS, field)

const GATES: Readonly<Record<string, AvailabilityByVersion>> = generated.gates

/** The history of a feature gate. The table has only the gates that `VALUE_RULES` in `value-rules.ts` names. */
export const gateAvailability = (gate: string): AvailabilityByVersion => getOwn(GATES, gate)!
