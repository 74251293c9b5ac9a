/** What a container may take of memory: whoever takes more is killed. */
import { amountOf } from '../api/quantity-units.ts'
import type { ProgramHost } from './program.ts'

/** In bytes; zero without a limit. */
export const memoryLimitOf = (host: ProgramHost): number =>
  amountOf(host.container.resources?.limits?.memory as string | undefined)
