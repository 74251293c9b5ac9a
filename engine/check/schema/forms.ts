/**
 * Helpers that write JSON Schema for a mapping with several forms, such as a step of a Check, which is a `run` or a `wait`.
 *
 * The schema serves editors, which use it both to validate a file and to offer keys for completion. Once a step has `run`, an editor
 * should offer only the keys that go with `run`. Editors offer the keys under `properties`, and only validate those under
 * `patternProperties`. So the mapping lists its keys as patterns (`offeringOnly`), and each form lists its own keys again under
 * `properties`, inside an `if` (`oneFormOf`). That needs no keyword which a strict validator would refuse.
 */
import type { JsonSchema } from './json-schema.ts'

/** A schema, with any keywords of draft 7. */
export type Rule = Readonly<Record<string, unknown>>

export interface MappingForm {
  /** The further fields that it uses. */
  readonly fields: readonly string[]
  readonly rules?: readonly Rule[] | undefined
}

/** The mapping has all these keys. `required` alone is true of anything that is no object, such as a list item that is still empty. */
export const requires = (...names: readonly string[]): Rule => ({ type: 'object', required: names })

export const requiresAny = (names: readonly string[]): Rule => ({ anyOf: names.map((name) => requires(name)) })

export const forbids = (names: readonly string[]): Rule => ({
  properties: Object.fromEntries(names.map((name) => [name, false])),
})

export const fieldIsOneOf = (name: string, values: readonly unknown[]): Rule => ({
  ...requires(name),
  properties: { [name]: { enum: values } },
})

// biome-ignore lint/suspicious/noThenProperty: it is a keyword of JSON Schema
export const implies = (condition: Rule, ...rules: readonly Rule[]): Rule => ({ if: condition, then: { allOf: rules } })

/** Makes an editor offer these fields of `schema`. */
export const offers = ({ properties = {} }: JsonSchema, names: readonly string[]): Rule => ({
  properties: Object.fromEntries(Object.entries(properties).filter(([name]) => names.includes(name))),
})

/** Accepts all fields of `schema`, and offers only `names`. */
export function offeringOnly(schema: JsonSchema, names: readonly string[]): Rule {
  const others = Object.entries(schema.properties ?? {}).filter(([name]) => !names.includes(name))
  const patternProperties = Object.fromEntries(others.map(([name, field]) => [`^${name}$`, field]))
  return { ...schema, ...offers(schema, names), ...(others.length > 0 && { patternProperties }) }
}

/** Requires exactly one of the fields in `names`. Until one is written, it offers them all. */
export function oneFormOf<Name extends string>(
  schema: JsonSchema,
  names: readonly Name[],
  formOf: (name: Name) => MappingForm,
): Rule {
  // Each form forbids only the later ones, so that a mapping with two forms gets one error, and not two.
  const forms = names.map((name, index) => {
    const { fields, rules = [] } = formOf(name)
    return implies(requires(name), offers(schema, [name, ...fields]), forbids(names.slice(index + 1)), ...rules)
  })
  return { allOf: [...forms, { if: requiresAny(names), else: { ...offers(schema, names), ...requiresAny(names) } }] }
}
