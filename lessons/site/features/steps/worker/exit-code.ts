/** Finds the exit code of one of the reader's commands. A terminal keeps only the latest, so an earlier one needs an earlier world. */
import type { History, UserAction } from '#engine/cluster/history.ts'
import { withoutInternet } from '#engine/cluster/internet.ts'
import { foregroundPrompt, lastExitCode } from '#engine/cluster/terminal/terminal.ts'
import type { World } from '#engine/cluster/world.ts'
import { isIdle } from '#engine/shell/state.ts'
import { weakCache } from '#engine/std/cache.ts'
import type { TerminalName } from '../../../session/messages.ts'
import { terminalIn } from '../../../session/worker/session.ts'
import { type Entry, outputSince, rehearse, worldBefore } from './rehearsal.ts'

/** A shell on a node or in a container has to be asked. */
function codeIn(world: World | undefined, name: TerminalName): number | undefined {
  if (!world) return undefined
  const terminal = terminalIn(world, name)
  if (isIdle(terminal.shell)) return lastExitCode(terminal)
  const asked = foregroundPrompt(terminal) && rehearse(withoutInternet(world), name, 'echo $?')
  const code = asked && /^\d+/.exec(outputSince(world, asked, name))?.[0]
  return code ? Number(code) : undefined
}

/** The next line may have been typed before the command ended. */
function rehearsedCode(history: History, { action, terminal, typed }: Entry): number | undefined {
  const before = worldBefore(history, action)
  return codeIn(before && rehearse(before, terminal, typed), terminal)
}

const CODES = weakCache<UserAction, { readonly code: number | undefined }>()

/** The command must have ended. Undefined if the session no longer has that time. */
export function exitCodeOf(history: History, entry: Entry): number | undefined {
  const { action, terminal, typed } = entry
  const inputs = history.actions.flatMap(({ fact }, index) =>
    index >= action && (fact.type === 'line/entered' || fact.type === 'key/pressed') && fact.terminal === terminal
      ? index
      : [],
  )
  const next = inputs[typed.split('\n').length]
  const known = CODES.get(history.actions[action]!)
  if (known && next !== undefined) return known.code
  const code =
    codeIn(next === undefined ? history.world : worldBefore(history, next), terminal) ?? rehearsedCode(history, entry)
  CODES.set(history.actions[action]!, { code })
  return code
}
