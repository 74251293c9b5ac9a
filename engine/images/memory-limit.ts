/** A container's memory limit. A process that exceeds it is OOM-killed. */
import { amountOf } from '../api/quantity-units.ts'
import type { ProgramHost } from './program.ts'

/** In bytes; zero without a limit. */
export const memoryLimitOf = (host: ProgramHost): number =>
  amountOf(host.container.resources?.limits?.memory as string | undefined)
