/** Finds the user's latest command and the World before it, so that a picture can show what the command did. */
import type { Fact } from '#engine/cluster/fact.ts'
import type { History, UserAction } from '#engine/cluster/history.ts'
import type { World } from '#engine/cluster/world.ts'
import { worldBefore } from './replay.ts'

export type EnteredLine = Extract<Fact, { type: 'line/entered' }>

export interface EnteredCommand {
  readonly fact: EnteredLine
  /** The cluster in which the command was entered. */
  readonly world: World
}

const commands = new WeakMap<UserAction, EnteredCommand>()

/** The same object for as long as the command is the latest. */
export function latestCommand(world: World, history: History): EnteredCommand | undefined {
  const action = history.actions.findLast(
    ({ fact, factCount }) => fact.type === 'line/entered' && factCount < world.factCount,
  )
  if (!action) return undefined
  if (!commands.has(action))
    commands.set(action, { fact: action.fact as EnteredLine, world: worldBefore(history, action) })
  return commands.get(action)
}

/** `world` itself if there has been no command. */
export const worldBeforeCommand = (world: World, history: History): World =>
  latestCommand(world, history)?.world ?? world
