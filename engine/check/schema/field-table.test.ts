import { expect, test } from 'vitest'
import { z } from 'zod'
import { fieldTable, withFieldTables } from './field-table.ts'
import { duration } from './scalars.ts'

test.each([
  ['string | Required. a\\|b c', z.string().describe('a|b\nc')],
  [
    'integer | Default: `1`. Example: `a: 2` or `a: 3`.',
    z
      .int()
      .default(1)
      .meta({ examples: [2, 3] }),
  ],
  ['duration | Example: `a: 5s`.', duration.meta({ examples: ['5s'] }).nullish()],
  ['list of `on`, `off` | Required.', z.array(z.enum(['on', 'off']))],
  ['map of string or boolean | Required.', z.record(z.string(), z.union([z.string(), z.boolean()]))],
  ['name | Required.', z.enum([...'abcdefghijklm'])],
  ['object | Required.', z.strictObject({})],
  [
    'any | Example: `a: {a: [null, "it\'s"]}`.',
    z
      .any()
      .optional()
      .meta({ examples: [{ a: [null, "it's"] }] }),
  ],
])('a field is documented as: %s', (cells, schema) => {
  expect(fieldTable(z.object({ a: schema }))).toBe(
    `| Field | Type | Description |\n|---|---|---|\n| \`a\` | ${cells} |`,
  )
})

test.each([
  ['fields', ['pod', 'pod.name', 'pods', 'pods[].name']],
  ['fields: pod', ['pod', 'pod.name']],
  ['fields; without: pod', ['pods', 'pods[].name']],
  ['fields: pod, pods; collapsed: pod', ['pod', 'pods', 'pods[].name']],
])('<!-- %s --> lists %j', (marker, paths) => {
  const named = z.object({ name: z.string() })
  const page = withFieldTables(`<!-- ${marker} -->\n| \`old\` |\n`, z.object({ pod: named, pods: z.array(named) }))
  expect(page.match(/(?<=^\| `)[^`]+/gm)).toEqual(paths)
})

test('the fields below a key that the user chooses are listed', () =>
  expect(fieldTable(z.object({ paths: z.record(z.string(), z.object({ status: z.int() })) }))).toContain(
    '`paths.*.status`',
  ))
