/** Validates the plans and the sources that come from a link or from the browser's storage. */

import * as z from 'zod'
import { readShared } from '../../../cluster/history.ts'
import { RELEASES } from '../../../images/registry/releases.ts'
import { FAULT_KINDS } from '../../../search/faults/kinds.ts'
import { sum } from '../../../std/lists.ts'
import { hours } from '../../../std/time.ts'
import type { CheckSource, RunPlan } from '../../model/runs/run-plan.ts'

const MAX_PLANNED_FAULTS = 100
const MAX_TITLES = 100
const MAX_SOURCE_NODES = 1000
const MAX_SOURCE_FILES = 1000
const MAX_SOURCE_LENGTH = 5_000_000

const shortText = z.string().max(1000)

/** The longest duration that a Check can have. */
const time = z.number().min(0).max(hours(744))

const plannedFault = z.object({
  fault: z.enum(FAULT_KINDS),
  target: shortText,
  at: time,
  duration: time,
  all: z.boolean().optional(),
  container: shortText.optional(),
  delay: time.optional(),
  notice: time.optional(),
  isOff: z.boolean().optional(),
  mayBeLate: z.literal(true).optional(),
})

export const runPlanSchema = z.object({
  seed: z.int(),
  faults: z.array(plannedFault).max(MAX_PLANNED_FAULTS),
  startups: z.record(shortText, time).optional(),
  values: z.array(shortText).max(3).optional(),
  expectation: z.int().min(0).optional(),
}) as z.ZodType<RunPlan>

const sourceFiles = z
  .record(shortText, z.string())
  .refine((files) => Object.keys(files).length <= MAX_SOURCE_FILES, `more than ${MAX_SOURCE_FILES} files`)
  .refine(
    (files) => sum(Object.values(files).map(({ length }) => length)) <= MAX_SOURCE_LENGTH,
    `more than ${MAX_SOURCE_LENGTH} characters`,
  )

/** An older recording is migrated. Its facts are validated when it is replayed. */
const recording = z
  .unknown()
  .transform((value) => readShared(JSON.stringify(value)))
  .refine((read) => typeof read !== 'string', 'not the recording of a session')

export const checkSourceSchema = z.object({
  files: sourceFiles,
  path: shortText,
  name: shortText.optional(),
  start: recording.optional(),
  kubernetesVersion: z
    .string()
    .refine((version) => RELEASES.includes(version), 'not a known version of Kubernetes')
    .optional(),
  titles: z
    .array(z.object({ en: shortText, 'zh-cn': shortText }))
    .max(MAX_TITLES)
    .optional(),
  namespace: shortText.optional(),
  nodeCount: z.int().min(1).max(MAX_SOURCE_NODES).optional(),
  timeout: time.optional(),
}) as z.ZodType<CheckSource>
