/**
 * A second shell on the user's workstation, which is created at its first input. Both shells share one file system,
 * which is stored in the main terminal. The second terminal gets the files only while it handles an input.
 */
import { emptySorted, getSorted } from '../../std/sorted.ts'
import { terminalOf, type World, withTerminal } from '../world.ts'
import { newTerminal, type Terminal } from './terminal.ts'

export const SECOND_TERMINAL = 'second'

/** The second terminal, with the workstation's files. */
export const secondTerminalOf = (world: World): Terminal => ({
  ...(getSorted(world.terminals, SECOND_TERMINAL) ?? newTerminal()),
  files: terminalOf(world, 'main').files,
})

/** Runs `handle` while the second terminal holds the files, and then moves them back. */
export function inSecondTerminal(world: World, handle: (world: World) => World): World {
  const after = handle(withTerminal(world, SECOND_TERMINAL, secondTerminalOf(world)))
  const second = terminalOf(after, SECOND_TERMINAL)
  const stored = withTerminal(after, 'main', { ...terminalOf(after, 'main'), files: second.files })
  return withTerminal(stored, SECOND_TERMINAL, { ...second, files: emptySorted() })
}
