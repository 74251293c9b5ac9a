/** Validates a fault point that a user gives to repeat its run. */
import * as z from 'zod'
import type { FaultPoint } from '../../../engine/library/process-types.ts'
import { CLIENT_FAULT_KINDS, CLIENT_FAULTS } from '../../../engine/search/faults/client-faults.ts'
import { UsageError } from '../../arguments/command.ts'
import { START } from './run-state.ts'
import type { Exploration } from './spec.ts'

export function readPoint(value: unknown, { steps }: Pick<Exploration, 'steps'>, subject: string): FaultPoint {
  const names = steps.map(({ name }) => name)
  const step = z.enum(names)
  const text = z.string().min(1)
  const write = { verb: text, resource: text, object: text, occurrence: z.int().min(1) }
  const onWrite = z.enum(CLIENT_FAULT_KINDS.filter((kind) => CLIENT_FAULTS[kind].hitsWrite))
  const stale = { cacheStep: step, cacheFrom: z.enum(['start', 'first write']) }
  const { data } = z
    .union([
      z.strictObject({ fault: onWrite, step: z.enum([START, ...names]), ...write }),
      z
        .strictObject({ fault: z.enum(['ControllerCrash', 'WatchDrop']), step, untilStep: step })
        .refine((point) => names.indexOf(point.step) <= names.indexOf(point.untilStep)),
      z.strictObject({ fault: z.enum(['WatchDelay', 'WatchDrop']), step, resource: text }),
      z.strictObject({ fault: z.literal('StaleControllerRestart'), step, ...stale }),
    ])
    .safeParse(value)
  if (data) return data
  throw new UsageError(
    `${subject} is not a fault point of this Exploration, whose steps are "${names.join('", "')}". Copy it from the report of a failure.`,
  )
}
