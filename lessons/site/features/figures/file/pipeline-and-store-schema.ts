/** The schemas of the diagrams `pipeline` and `store`. docs/exercise-reference.md describes each field. */
import { z } from 'zod'
import { conditions, identifier, text } from './common-schema.ts'

/** A text, or alternatives of which the first one whose conditions hold is shown. */
function cases<const State extends string>(states: readonly [State, ...State[]]) {
  const full = z.strictObject({ when: conditions.optional(), is: z.enum(states).optional(), text: text.optional() })
  // Of two forms with equally many mistakes, an error message explains the first.
  const one = z.union([full, text.transform((written): z.output<typeof full> => ({ text: written }))])
  return z.union([z.array(one).max(8), one.transform((only) => [only])]).default([])
}

const note = cases(['good', 'bad'])

/** Each command runs for every frame. */
const MAX_VALUES = 6

const values = z
  .record(identifier, z.string())
  .refine((commands) => Object.keys(commands).length <= MAX_VALUES, `must have at most ${MAX_VALUES} commands`)
  .default({})

const gate = z.strictObject({
  label: text,
  note,
  within: text.optional(),
  only: conditions.default({}),
  shape: z.enum(['gate', 'pod', 'service', 'disk', 'node']).default('gate'),
})

const request = z.strictObject({
  label: text,
  note,
  only: conditions.default({}),
  at: z.array(cases(['pass', 'stop', 'wait', 'skip', 'end', 'unreached'])),
  result: note,
})

export const pipelineSchema = z
  .strictObject({ values, gates: z.array(gate).min(1).max(6), requests: z.array(request).min(1).max(4) })
  .refine(
    ({ gates, requests }) => requests.every(({ at }) => at.length === gates.length),
    'must have one entry for each gate in the "at" of each request',
  )

const key = z.strictObject({ label: text, value: note, outside: z.boolean().default(false) })

const reader = z.strictObject({ label: text, asks: note, through: note, gets: note })

export const storeSchema = z
  .strictObject({
    values,
    label: text,
    keys: z.array(key).min(1).max(5),
    heading: note,
    next: note,
    revisions: identifier.optional(),
    copy: z.strictObject({ label: text, values: z.array(note).max(5).optional() }).optional(),
    readers: z.array(reader).max(3).default([]),
  })
  .refine(
    ({ keys, copy }) => (copy?.values ?? keys).length === keys.length,
    'must have one value for each key in "copy"',
  )
  .refine(({ keys }) => keys.some(({ outside }) => !outside), 'must have a key that is not "outside"')
  .refine(
    (store) => store.revisions === undefined || Object.hasOwn(store.values, store.revisions),
    'must name one of its "values" in "revisions"',
  )

export type PipelineDefinition = z.output<typeof pipelineSchema>
export type StoreDefinition = z.output<typeof storeSchema>
