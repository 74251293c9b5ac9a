/** Words where a lesson runs. What it needs is read from its scene and commands, and what was tested from the results of the replay. */
import { commandOf } from '../../../transcript.ts'
import type { Language } from '../../platform/language.ts'
import { type Need, needsOfCommand, needsOfScene, setupCommands } from './needs.ts'
import { NOTE_STRINGS } from './note-strings.ts'
import { allFilesOf, type Procedure } from './procedures.ts'
import { hasRun, INTERRUPTIONS, outcomesOf, type Results } from './results.ts'

/** Sentences, with code between backticks. */
export function noteOn(lesson: Procedure, results: Results, language: Language): readonly string[] {
  const strings = NOTE_STRINGS[language]
  const { exercise, steps } = lesson
  const files = allFilesOf(lesson)
  const commands = steps.flatMap((step) => commandOf(step) ?? [])
  const commandNeeds = commands.map((command) => needsOfCommand(command, files))
  const needs = [...needsOfScene(exercise, files), ...commandNeeds.flat()]
  const outcomes = outcomesOf(lesson, results)

  const list = (items: readonly string[]): string => new Intl.ListFormat(strings.locale).format(new Set(items))
  const namesOf = (kind: Need['kind']): string =>
    list(needs.filter((need) => need.kind === kind).map(({ name }) => `\`${name}\``))
  const requirements = list(needs.flatMap(({ kind, name = '' }) => strings.requirement[kind]?.(name) ?? []))
  const isConfirmed = outcomes.every((outcome, at) =>
    hasRun(outcome) ? outcome !== 'other exit code' : commandNeeds[at]!.some(({ kind }) => kind === 'observer'),
  )
  const { length: ran } = outcomes.filter(hasRun)
  const { length: agreed } = outcomes.filter((outcome) => outcome === 'agreed')
  const { length: otherCodes } = outcomes.filter((outcome) => outcome === 'other exit code')
  const wasInterrupted = Object.values(INTERRUPTIONS).some((reason) => outcomes.some((one) => one.includes(reason)))

  function place(): readonly string[] {
    if (namesOf('simulator')) return [strings.onlyHere(namesOf('simulator'))]
    const confirmed = agreed === ran ? strings.anyCluster : strings.otherOutput
    const withoutRequirements = isConfirmed ? confirmed : strings.unconfirmed
    const setup = list(setupCommands(exercise).map((command) => `\`${command}\``))
    const hasHiddenSetup = exercise.command !== '' || exercise.elapsedDays || Object.keys(exercise.onNodes).length > 0
    return [
      requirements ? strings.needs(requirements) : withoutRequirements,
      strings.nodes(exercise.nodes),
      hasHiddenSetup ? strings.hiddenSetup : setup && strings.setup(setup),
      namesOf('observer') && strings.leaveOut(namesOf('observer')),
    ]
  }

  return [
    ...place(),
    ran === 0 ? strings.untested : strings.tested(outcomes.length, ran, agreed),
    otherCodes > 0 ? strings.otherCodes(otherCodes) : '',
    wasInterrupted ? strings.interrupted : '',
  ].filter((sentence) => sentence !== '')
}
