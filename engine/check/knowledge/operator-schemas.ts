/**
 * The schemas that kubefold ships for well-known operators. `scripts/generate/operator-schemas.ts` writes their table, and a type is
 * parsed when it is first needed. Only `run.ts` and its values search import this file, so the course does not download it.
 *
 * An entry of the table is a JSON list of allowed strings, or an object with one token for each field: `name:TYPE`, or `name!:TYPE` if it
 * is required. TYPE is a letter of `LEAVES`, `[TYPE` for a list, `{TYPE` for a map, or the index of an entry.
 */
import type { Schema } from '../../api/custom/structural.ts'
import { lazy, lazyTable } from '../../std/cache.ts'
import type { BundledKind } from '../model/versions/kind-schema.ts'
import generated from './operator-schemas.generated.json' with { type: 'json' }

const LEAVES: Readonly<Record<string, Schema>> = {
  s: { type: 'string' },
  n: { type: 'number' },
  b: { type: 'boolean' },
  o: { 'x-kubernetes-int-or-string': true },
  m: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true },
  a: { nullable: true, 'x-kubernetes-preserve-unknown-fields': true },
}

function parseType(text: string): Schema {
  if (text.startsWith('[')) return { type: 'array', items: parseType(text.slice(1)) }
  if (text.startsWith('{')) return { type: 'object', additionalProperties: parseType(text.slice(1)) }
  return LEAVES[text] ?? entryAt(Number(text))
}

const entryAt: (index: number) => Schema = lazyTable((index: number): Schema => {
  const text = generated.types[index]!
  if (text.startsWith('[')) return { type: 'string', enum: JSON.parse(text) as string[] }
  const fields = text.split(' ').map((token) => token.split(':') as [name: string, type: string])
  return {
    type: 'object',
    properties: Object.fromEntries(fields.map(([name, type]) => [name.replace('!', ''), parseType(type)])),
    required: fields.flatMap(([name]) => (name.endsWith('!') ? [name.slice(0, -1)] : [])),
  }
})

export const bundledKinds = lazy((): readonly BundledKind[] =>
  generated.operators.flatMap(({ title, source, kinds }) =>
    Object.entries(kinds).map(([key, index]) => {
      const [group, version, kind] = key.split('/') as [string, string, string]
      return { group, version, kind, origin: `kubefold's ${title} schema (${source})`, schema: () => entryAt(index) }
    }),
  ),
)
