/**
 * A second shell on the user's workstation. It exists from its first input on. The workstation's files are stored once,
 * in the main terminal, and the second one holds them only while it handles a fact.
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
