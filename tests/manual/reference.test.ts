/**
 * Generates the reference for the Config, Checks and faults from their definitions, and tests that each field, function and fault
 * has a description and a valid example. `npx vitest run tests/manual/reference --update` writes the pages.
 */

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { parse } from 'yaml'
import * as z from 'zod'
import { explorationSchema } from '../../cli/explore/process/schema.ts'
import { FUNCTIONS } from '../../engine/api/expressions/cel-environment.ts'
import { readCheckFile } from '../../engine/check/checks/file/read-check.ts'
import { checkSchema } from '../../engine/check/checks/file/schema.ts'
import { configSchema } from '../../engine/check/config/schema.ts'
import { exampleLines, fieldsOf, tableRow, withFieldTables } from '../../engine/check/schema/field-table.ts'
import { flowText, jsonSchemaOf, schemaAnnotation } from '../../engine/check/schema/json-schema.ts'
import { compileCondition } from '../../engine/conditions/expression.ts'
import { createCelEnvironment } from '../../engine/conditions/functions/library.ts'
import { CONDITION_TERMS } from '../../engine/conditions/functions/reference.ts'
import { CLIENT_EXPLORE_POINTS, CLIENT_FAULTS } from '../../engine/search/faults/client-faults.ts'
import { FAULT_DEFINITIONS, type FaultDefinition } from '../../engine/search/faults/definitions.ts'
import { FAULT_KINDS, hasDuration } from '../../engine/search/faults/kinds.ts'
import { SPOT_LABELS } from '../../engine/search/faults/targets.ts'
import { wrapText } from '../../engine/std/wrap-text.ts'
import { PICTURE_NAMES } from '../../lessons/site/features/pictures/names.ts'

const pathOf = (page: string): string => join(import.meta.dirname, '../../docs', page)
const read = (page: string): string => readFileSync(pathOf(page), 'utf8')

/** Each schema that has examples, with those examples as a reader would copy them from the page. */
function examplesIn(root: z.ZodType): readonly (readonly [z.core.$ZodType, unknown])[] {
  const found: (readonly [z.core.$ZodType, unknown])[] = []
  z.toJSONSchema(root, {
    io: 'input',
    override: ({ zodSchema }) => {
      const examples = (z.globalRegistry.get(zodSchema)?.examples ?? []) as readonly unknown[]
      for (const example of examples) found.push([zodSchema, parse(flowText(example))])
    },
  })
  return found
}

describe.each([
  ['a Config', configSchema],
  ['a Check', checkSchema],
  ['an Exploration', explorationSchema],
])('the fields of %s', (_name, schema) => {
  const fields = fieldsOf(jsonSchemaOf(schema))

  test('each has a description and an example', () => {
    const incomplete = fields.filter(
      (field) => !schemaAnnotation(field.schema, 'description')?.endsWith('.') || exampleLines(field).length === 0,
    )
    expect(incomplete.map(({ path }) => path)).toEqual([])
  })

  test('each example is valid', () => {
    const examples = examplesIn(schema)
    const shown = new Set(fields.flatMap(({ schema }) => schemaAnnotation(schema, 'examples') ?? []).map(flowText))
    expect(examples.map(([, example]) => flowText(example))).toEqual(expect.arrayContaining([...shown]))
    expect(
      examples.filter(([field, example]) => !z.safeParse(field, example).success).map(([, value]) => value),
    ).toEqual([])
  })
})

const code = (names: readonly string[] = []): string => names.map((name) => `\`${name}\``).join(', ')

function withTable(page: string, marker: string, [header, ...rows]: readonly (readonly string[])[]): string {
  const lines = [tableRow(header!), `|${'---|'.repeat(header!.length)}`, ...rows.map(tableRow)]
  return page.replace(
    new RegExp(`(<!-- ${marker} -->\\n)(\\|.*\\n)*`),
    (_all, start) => `${start}${lines.join('\n')}\n`,
  )
}

const unlistedFields = (page: string, schema: z.ZodType, describedElsewhere: RegExp): readonly string[] =>
  fieldsOf(jsonSchemaOf(schema))
    .map(({ path }) => path)
    .filter((path) => !describedElsewhere.test(path) && !page.includes(`| \`${path}\` |`))

test('docs/config.md is current, and lists every field', () => {
  const page = withFieldTables(read('config.md'), configSchema)
  expect(unlistedFields(page, configSchema, /^traffic\[\]/)).toEqual([])
  return expect(page).toMatchFileSnapshot(pathOf('config.md'))
})

test('docs/check-file.md is current, and lists every field', () => {
  const page = Object.entries(CONDITION_TERMS).reduce(
    (text, [group, terms]) =>
      withTable(text, `conditions: ${group}`, [
        ['Expression', 'Description'],
        ...terms.map(({ forms, description, example }) => [code(forms), `${description} Example: \`${example}\`.`]),
      ]),
    withFieldTables(read('check-file.md'), checkSchema),
  )
  const asInConfig = /^spec(\.((nodes|images|manifests)\[\]|steps\[\]\.(request|paths))\.|$)/
  expect(unlistedFields(page, checkSchema, asInConfig)).toEqual([])
  return expect(page).toMatchFileSnapshot(pathOf('check-file.md'))
})

function problemsOfCheck(spec: object): readonly object[] {
  const { errors, warnings } = readCheckFile({
    apiVersion: 'kubefold/v1',
    kind: 'Check',
    metadata: { name: 'a' },
    spec: { expect: [{ eventually: 'ready' }], ...spec },
  })
  return [...errors, ...warnings]
}

describe('conditions', () => {
  const terms = Object.values(CONDITION_TERMS).flat()

  test('every overload of every function is described', () => {
    const { functions } = createCelEnvironment({ kinds: [], readsReady: false, readsStatus: false })
    const defined = [...functions].flatMap(([name, overloads]) =>
      FUNCTIONS.has(name) ? [] : overloads.map(() => name),
    )
    const described = terms.flatMap(({ forms }) => forms).flatMap((form) => /(\w+)\(/.exec(form)?.[1] ?? [])
    expect(described.sort()).toEqual(defined.sort())
  })

  test.each(terms)('$example compiles', ({ example }) => expect(compileCondition(example)).toHaveProperty('evaluate'))

  test('the examples of the fields that take a condition compile', () => {
    const fields = fieldsOf(jsonSchemaOf(checkSchema)).filter(({ name }) =>
      /^(wait|always|never|sometimes|eventually|stable|when|then|steady)$/.test(name),
    )
    for (const { name, schema } of fields)
      for (const example of schemaAnnotation(schema, 'examples')!)
        expect(compileCondition(String(example), name === 'steady' ? 'int' : 'bool'), name).toHaveProperty('evaluate')
  })
})

const FAULTS = FAULT_KINDS.map((name) => [name, FAULT_DEFINITIONS[name]] as const)

const stepText = (name: string, { example }: FaultDefinition): string => `{fault: ${name}, ${example}}`

test.each(FAULTS)('the example of %s is a valid step', (name, definition) =>
  expect(problemsOfCheck({ steps: [parse(stepText(name, definition))] })).toEqual([]),
)

function faultSection([name, definition]: readonly [string, FaultDefinition]): string {
  const text = [definition.description, definition.details].filter(Boolean).join(' ')
  return `### ${name}\n\n${wrapText(text, 160)}\n\`\`\`yaml\n- ${stepText(name, definition)}\n\`\`\`\n\n`
}

const FAULT_TABLES: Readonly<Record<string, readonly (readonly string[])[]>> = {
  catalogue: [
    ['Fault', 'Target', 'Has a duration', 'Opt-in'],
    ...FAULTS.map(([name, { targetType, isOptIn }]) => [
      `[\`${name}\`](#${name.toLowerCase()})`,
      targetType,
      hasDuration(name) ? 'yes' : 'no',
      isOptIn ? 'yes' : 'no',
    ]),
  ],
  'spot labels': [['Label of a spot node'], ...SPOT_LABELS.map((label) => [code([label.join('=')])])],
  clients: [
    ['Fault', 'Starts', 'Has a duration', 'Effect'],
    ...Object.entries(CLIENT_FAULTS).map(([name, fault]) => [
      code([name]),
      fault.hitsWrite ? 'at a write' : 'at once',
      fault.hasDuration ? 'yes' : 'no',
      fault.description,
    ]),
  ],
  names: [
    ['Fault', 'Shorthands', 'Fault points of `explore`', 'Earlier names in Checks'],
    ...FAULTS.map(([name, { shorthands, explorePoints, aliases }]) =>
      [[name], shorthands, explorePoints, aliases].map(code),
    ).filter(([, ...others]) => others.some(Boolean)),
    ...Object.entries(CLIENT_EXPLORE_POINTS).map(([name, points]) => [code([name]), '', code(points), '']),
  ],
}

test('docs/faults.md is current', () => {
  const page = Object.entries(FAULT_TABLES)
    .reduce((text, [marker, rows]) => withTable(text, marker, rows), read('faults.md'))
    .replace(/(<!-- faults -->\n\n).*?(?=^## )/ms, (_all, start) => start + FAULTS.map(faultSection).join(''))
  return expect(page).toMatchFileSnapshot(pathOf('faults.md'))
})

test('the reference for figures lists every picture', () => {
  const table = read('exercise-reference.md').split('| Picture |')[1]!.split('\n\n')[0]!
  expect([...table.matchAll(/^\| `([\w-]+)`/gm)].map(([, name]) => name).sort()).toEqual(PICTURE_NAMES.toSorted())
})
