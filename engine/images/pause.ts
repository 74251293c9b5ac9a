/**
 * The pause container, which holds a Pod's network namespace open until it is signaled. Given an argument such as `-v`,
 * it exits at once.
 */
import type { Program } from './program.ts'

export const pause: Program<null> = {
  ignoresEnvironment: true,
  run: (_state, input, { argv }) => [null, input.type === 'signal' || argv[1] ? { exit: 0 } : {}],
}
