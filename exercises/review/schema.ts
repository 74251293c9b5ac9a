/** The schema of a lesson's review tasks: `exercises/review/CHAPTER/LESSON.yaml`. README.md in this folder describes the fields. */
import { z } from 'zod'

const text = z.strictObject({ en: z.string().min(1), 'zh-cn': z.string().min(1) })
const scalar = z.union([z.string(), z.number().int()]).transform(String)
const fields = z.record(z.string(), z.unknown())

const vary = z
  .record(z.string(), z.array(scalar).min(2))
  .refine((words) => Object.keys(words).length > 0, 'needs a word')

/** `world`, `scene`, `check` and `keep` are validated as parts of an exercise. */
const common = {
  placement: z.boolean().default(false),
  world: fields.default({}),
  manifests: z.string().optional(),
  files: z.record(z.string(), z.string()).default({}),
  scene: fields.default({}),
  prompt: text,
  explanation: text,
}

const action = z.strictObject({
  ...common,
  kind: z.enum(['do', 'fix']),
  vary,
  check: fields,
  keep: z.array(fields).optional(),
  mode: z.enum(['level', 'edge', 'eventually', 'throughout']).optional(),
  when: z.string().optional(),
  within: z.number().optional(),
  messages: z.record(z.string(), text).default({}),
  solution: z.string(),
  alternatives: z.array(z.string()).default([]),
  mistakes: z.array(z.string()).default([]),
})

const option = z.union([scalar.transform((output) => ({ output })), text.extend({ output: scalar })])

/** `exit` is the code with which the last line of `run` fails. The other fields are the values of placeholders. */
const predictionCase = z.object({ answer: scalar, exit: scalar.optional() }).catchall(z.union([scalar, text]))

const prediction = z.strictObject({
  ...common,
  kind: z.literal('predict'),
  vary: vary.optional(),
  run: z.string(),
  options: z.array(option).min(3).max(5),
  cases: z.array(predictionCase).min(2),
})

export const reviewFile = z.strictObject({
  lesson: z.string().regex(/^[a-z0-9-]+\/[a-z0-9-]+$/, 'must be the page id of a lesson, such as pods/probes'),
  tasks: z.record(z.string().regex(/^[a-z0-9]+(-[a-z0-9]+)*$/), z.discriminatedUnion('kind', [action, prediction])),
})

export type WrittenAction = z.infer<typeof action>
export type WrittenPrediction = z.infer<typeof prediction>
export type WrittenCase = z.infer<typeof predictionCase>
