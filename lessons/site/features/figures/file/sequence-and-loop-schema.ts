/** The schemas of the diagrams `sequence` and `control-loop`. docs/exercise-reference.md describes each field. */
import { z } from 'zod'
import { conditions, identifier, reading, text } from './common-schema.ts'

const occurrenceType = z.enum([
  'created',
  'changed',
  'deleted',
  'removed',
  'started',
  'exited',
  'preStop',
  'SIGTERM',
  'SIGKILL',
  'startupPassed',
  'startupFailed',
  'livenessPassed',
  'livenessFailed',
  'readinessPassed',
  'readinessFailed',
  'heartbeat',
  'rulesChanged',
  'ruleRemoved',
  'served',
  'failed',
])

const trigger = z.strictObject({
  on: occurrenceType.optional(),
  object: reading.prefault({}),
  container: z.string().optional(),
  client: identifier.optional(),
  when: conditions.optional(),
  only: conditions.default({}),
  bad: z.boolean().default(false),
})

const hasCause = ({ on, when }: Trigger): boolean => on !== undefined || when !== undefined

const NO_CAUSE = 'needs "on" or "when"'

const actor = z.strictObject({ name: identifier, label: text, note: text.optional(), downIf: conditions.optional() })

const message = trigger
  .extend({ from: identifier, to: identifier, text, name: identifier.optional(), after: identifier.optional() })
  .refine(hasCause, NO_CAUSE)
  .refine(({ name, after }) => after === undefined || after !== name, 'must name another message in "after"')

export const sequenceSchema = z.strictObject({
  actors: z
    .array(actor)
    .min(2)
    .max(5)
    .refine((actors) => new Set(actors.map(({ name }) => name)).size === actors.length, 'must have different names'),
  messages: z.array(message).min(1).max(16),
})

const state = z.strictObject({ label: text, value: text, badIf: conditions.optional() })

const rule = trigger.extend({ if: text, action: text }).refine(hasCause, NO_CAUSE)

export const loopSchema = z.strictObject({
  controller: text,
  downIf: conditions.optional(),
  desired: state,
  actual: state,
  rules: z.array(rule).min(1).max(8),
})

export type OccurrenceType = z.output<typeof occurrenceType>
export type Trigger = z.output<typeof trigger>
export type Message = z.output<typeof message>
