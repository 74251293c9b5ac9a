/** The schemas of the diagrams `pipeline` and `store`. */
import { z } from 'zod'
import { BOX_SHAPES } from '#shared/box-shapes.ts'
import { conditions, identifier, text } from './common-schema.ts'

/** A text, or alternatives of which the first one whose conditions hold is shown. */
function cases<const State extends string>(states: readonly [State, ...State[]]) {
  const full = z.strictObject({ when: conditions.optional(), is: z.enum(states).optional(), text: text.optional() })
  // Of two forms with equally many mistakes, an error message explains the first.
  const one = z.union([full, text.transform((written): z.output<typeof full> => ({ text: written }))])
  return z.union([z.array(one).max(8), one.transform((only) => [only])]).default([])
}

/** A text or a list of cases, in which `is: good` is green and `is: bad` is red. */
const note = cases(['good', 'bad'])

/** Each command runs for every frame. */
const MAX_VALUES = 6

/**
 * Further measures for this diagram, each from a shell command, such as `uid: kubectl exec web -- id -u`. The commands
 * run on a copy of the cluster whenever the diagram is updated. A value is empty unless its command succeeds within a
 * second, and only its first 1,000 characters are kept.
 */
const values = z
  .record(identifier, z.string())
  .refine((commands) => Object.keys(commands).length <= MAX_VALUES, `must have at most ${MAX_VALUES} commands`)
  .default({})

/**
 * What a box stands for: `record` (an object in the API server), `pod`, `service`, `node`, `disk`, `program`, or one of the actors
 * `user`, `controller`, `scheduler` and `kubelet`. Leave it out for a question or a step.
 */
const shape = z.enum(BOX_SHAPES)

const gate = z.strictObject({
  label: text,
  note,
  /** Neighbours with the same text here share a frame with that caption. */
  within: text.optional(),
  /** The shape of that frame, on the first gate in it. */
  withinShape: shape.extract(['record', 'pod', 'node', 'program']).optional(),
  /** The gate is hidden unless these conditions hold. */
  only: conditions.default({}),
  /** `gate` is a plain box. */
  shape: z.enum(['gate', ...BOX_SHAPES]).default('gate'),
})

const request = z.strictObject({
  label: text,
  note,
  shape: shape.optional(),
  /** The request is hidden unless these conditions hold. */
  only: conditions.default({}),
  /**
   * One case, or a list of cases, for each gate. If no case holds, the request passes. The diagram does not work out
   * why a request failed, so the conditions must tell the causes apart. `is` says what the request does:
   * - `pass`, the default: It goes through the gate.
   * - `stop`, `wait`: It is refused here, or waits here.
   * - `skip`: It goes on without meeting this gate.
   * - `end`: It is dealt with here, and need not go further.
   * - `unreached`: It has not arrived yet.
   */
  at: z.array(cases(['pass', 'stop', 'wait', 'skip', 'end', 'unreached'])),
  /**
   * The text at the end of its track. The measure `picture.results` gives the `is` of each, such as `good/none`, with
   * which a claim can tell the expected refusal from an unrelated error at the same gate.
   */
  result: note,
})

/**
 * Shows how far each request gets through a row of checks or stages, which are called gates. A request is a track that
 * runs through open gates, and ends at a closed one. The measure `picture.passed` says how many gates each request has
 * left behind, such as `2/0`.
 */
export const pipelineSchema = z
  .strictObject({ values, gates: z.array(gate).min(1).max(6), requests: z.array(request).min(1).max(4) })
  .refine(
    ({ gates, requests }) => requests.every(({ at }) => at.length === gates.length),
    'must have one entry for each gate in the "at" of each request',
  )

/**
 * A row of a store. An empty `value` means that the key does not exist. `outside` draws the row above the cylinder, for
 * example for a client's own copy.
 */
const key = z.strictObject({ label: text, value: note, outside: z.boolean().default(false) })

/**
 * The end of an arrow from the store. `gets` is what it receives, `asks` is a text on the arrow, and `through` is a box
 * on it, such as the API server.
 */
const reader = z.strictObject({ label: text, shape: shape.optional(), asks: note, through: note, gets: note })

/**
 * Draws a cylinder with a row for each key. Whenever a value differs from the previous frame, it adds a column, and
 * marks what has changed. It shows the latest five columns, or as many as fit. The measure `picture.revisions` counts
 * them, up to five.
 */
export const storeSchema = z
  .strictObject({
    values,
    label: text,
    /** `disk` is a cylinder. `records` is for objects in the API server, and draws each value as a card. */
    shape: z.enum(['disk', 'records']).default('disk'),
    keys: z.array(key).min(1).max(5),
    /** The caption of a column. It keeps the text that it had when the column was added. */
    heading: note,
    /** The text of a dashed column after the last one, which can say what will be written next. */
    next: note,
    /**
     * The name of one of the `values`, for a store that lists its own history, as Helm does. Each line of that value is
     * a column: its heading and one value for each key, separated by vertical bars.
     */
    revisions: identifier.optional(),
    /** A file beside the store, such as a snapshot. It holds the first revision, unless it has `values`. */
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
