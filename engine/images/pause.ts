/** The pause container: holds a pod's network namespace open and waits to be told to go. Every pod has one. With `-v` it only tells its version. */
import type { Program } from './program.ts'

export const pause: Program<null> = {
  ignoresEnvironment: true,
  run: (_state, input, { argv }) => [null, input.type === 'signal' || argv[1] ? { exit: 0 } : {}],
}
