/** A command is read once for each way that leads to it. This keeps only the readings that say something of their own. */
import { groupBy } from '../../../std/group-by.ts'
import type { SourceCommand } from '../../model/files/pipeline.ts'
import type { Reading } from './reading.ts'

/** What a reading knows of the settings of a command. */
const factsOf = ({ namespace, release, values, set, variables, ...command }: SourceCommand): readonly string[] =>
  [
    ...[namespace && ['namespace', namespace], release && ['release', release], ...values, ...set],
    ...Object.entries(variables),
    ...(['isDryRun', 'isGuess', 'hasUnknownValues'] as const).map((name) => !command[name] && ['not', name]),
    command.isEdited && ['isEdited'],
  ].flatMap((fact) => (fact ? JSON.stringify(fact) : []))

/** Beyond this, readings are not compared in pairs. */
const MAX_COMPARED = 100

/** Drops each reading of which another knows all, and more: a script that was read on its own, and again with its caller's variables. */
function mostInformed(readings: readonly SourceCommand[]): readonly SourceCommand[] {
  if (readings.length === 1 || readings.length > MAX_COMPARED) return readings
  const facts = readings.map((command) => new Set(factsOf(command)))
  const isCovered = (own: ReadonlySet<string>, at: number): boolean =>
    readings.some(
      (other, index) =>
        facts[index]!.size > own.size &&
        (readings[at]!.hasUnknownValues || other.values.length === readings[at]!.values.length) &&
        [...own].every((fact) => facts[index]!.has(fact)),
    )
  return readings.filter((_, at) => !isCovered(facts[at]!, at))
}

interface ReadCommand {
  readonly command: SourceCommand
  /** Another file, or a `make` command, has led to it. */
  readonly isCalled: boolean
}

/** Of the readings with the same settings, one that is understood is enough. But on its own, a script or a target does not show what its callers do first. */
function bestUnderstood(same: readonly ReadCommand[]): SourceCommand {
  const called = same.filter(({ isCalled }) => isCalled)
  const commands = (called.length > 0 ? called : same).map(({ command }) => command)
  return commands.find(({ doubts }) => !doubts) ?? commands[0]!
}

export function distinctCommands(readings: readonly Reading[]): readonly SourceCommand[] {
  const all = readings.flatMap(({ file, commands, calledByMake }) =>
    commands.map(
      (command, at): ReadCommand => ({ command, isCalled: command.place.file !== file || calledByMake.has(at) }),
    ),
  )
  const settingsOf = ({ command: { doubts, missingValues, ...settings } }: ReadCommand): string =>
    JSON.stringify(settings)
  const distinct = [...groupBy(all, settingsOf).values()].map(bestUnderstood)
  const groups = groupBy(distinct, ({ place, type, paths }) => JSON.stringify([place, type, paths]))
  return [...groups.values()].flatMap(mostInformed)
}
