/** One attempt at a drill in the terminal: it answers the `drill` commands and knows the outcome. */

import { hintTexts, nextHintCause } from '#shared/drill-hints.ts'
import { withoutInternet } from '../../engine/cluster/internet.ts'
import type { HelpCounts } from '../../engine/cluster/terminal/help-state.ts'
import { terminalOf, type World } from '../../engine/cluster/world.ts'
import { checkNow, type GradeResult } from '../../engine/grading/grade.ts'
import type { Locale } from '../../engine/grading/messages.ts'
import { settleAndGrade } from '../../engine/grading/settle.ts'
import { getOwn } from '../../engine/std/own.ts'
import { type Drill, fixedCauses } from '../../exercises/drills/index.ts'
import type { HostCommands } from '../shell/host-commands.ts'
import { TERMINAL } from '../shell/printed.ts'
import { briefingText, commandList, postMortemText, rulesText, statusText } from './report.ts'
import { type DrillAction, STRINGS } from './strings.ts'

interface State {
  readonly drill: Drill
  readonly initial: World
  readonly locale: Locale
  /** A script cannot act on a suggestion, and gets the post-mortem at its end. */
  readonly isInteractive: boolean
  /** The cause of each hint so far. */
  readonly hints: number[]
  /** The causes that were the first unfixed one when the learner asked why. Each counts as one hint. */
  readonly explained: Set<number>
  /** The uses of `why` and `hint` that have been answered. */
  helpCounts: HelpCounts
  /** The first outcome stands, whatever happens to the cluster afterwards. */
  outcome: 'solved' | 'gaveUp' | undefined
  hasSeenPostMortem: boolean
}

function grade(state: State, world: World): GradeResult {
  const graded = settleAndGrade(state.drill.exercise, state.initial, world)
  if (graded.done) state.outcome ??= 'solved'
  return graded
}

/** The task that needs the others is left out of `unmetNow`, because it is a trial of a later moment in any case. */
function checklist(state: State, world: World): string {
  const { drill, initial, locale } = state
  // The checks cache their last result without regard to the clock, so the grading must not find one from the display.
  const graded = grade(state, world)
  const unmetNow = drill.exercise.tasks
    .filter(({ needs, check }) => needs.length === 0 && checkNow(world, initial, check))
    .map(({ id }) => id)
  return statusText(drill, graded, unmetNow, locale)
}

function status(state: State, world: World): string {
  const text = checklist(state, world)
  const isUnread = state.outcome === 'solved' && !state.hasSeenPostMortem
  return isUnread && state.isInteractive ? `${text}\n${STRINGS[state.locale].readPostMortem}` : text
}

function hint({ drill, initial, locale, hints, explained }: State, world: World): string {
  const strings = STRINGS[locale]
  const { causes } = drill.text[locale]
  const next = nextHintCause(causes, fixedCauses(drill, initial, world), hints)
  if (typeof next === 'string') return strings[next]
  hints.push(next)
  return `${strings.hint} ${hints.length + explained.size}${strings.colon}${hintTexts(causes, hints).at(-1)}`
}

function countWhy({ drill, initial, locale, explained, outcome }: State, world: World): string {
  const cause = outcome ? -1 : fixedCauses(drill, initial, world).indexOf(false)
  if (cause < 0 || explained.has(cause)) return ''
  explained.add(cause)
  return `\n${STRINGS[locale].whyCounted}\n`
}

function answerHelp(state: State, world: World): string {
  const before = state.helpCounts
  const counts = terminalOf(world, TERMINAL).helpRequests?.counts ?? before
  state.helpCounts = counts
  const afterWhy = counts.why > before.why ? countWhy(state, withoutInternet(world)) : ''
  return afterWhy + (counts.hint > before.hint ? `${hint(state, withoutInternet(world))}\n` : '')
}

function postMortem(state: State, world: World): string {
  if (!state.outcome) grade(state, world)
  if (!state.outcome) return STRINGS[state.locale].tooEarly
  state.hasSeenPostMortem = true
  return postMortemText(state.drill, state.locale)
}

/** A drill that is already solved counts as solved. */
function giveUp(state: State, world: World): string {
  if (!state.outcome) grade(state, world)
  state.outcome ??= 'gaveUp'
  return `${STRINGS[state.locale][state.outcome]}\n\n${postMortem(state, world)}`
}

const ACTIONS: Readonly<Record<DrillAction, (state: State, world: World) => string>> = {
  status,
  hint,
  briefing: ({ drill, initial, locale }) => briefingText(drill, initial, locale),
  rules: ({ drill, locale }) => rulesText(drill, locale),
  'give-up': giveUp,
  'post-mortem': postMortem,
}

function answer(state: State, line: string, world: World): string | undefined {
  const [command, ...words] = line.replace(/\s#.*/s, '').trim().split(/\s+/)
  if (command !== 'drill') return undefined
  const action = getOwn(ACTIONS, words.join(' '))
  const help = `${STRINGS[state.locale].ownLine}\n${commandList(state.locale)}`
  return `${action ? action(state, withoutInternet(world)) : help}\n`
}

export interface Ending {
  readonly isSolved: boolean
  readonly text: string
}

function end(state: State, world: World): Ending {
  const { drill, locale } = state
  const lastStatus = state.outcome ? [] : [checklist(state, world)]
  const isSolved = state.outcome === 'solved'
  const unread = isSolved && !state.hasSeenPostMortem ? [postMortemText(drill, locale)] : []
  return { isSolved, text: [...lastStatus, ...unread, STRINGS[locale].again(drill.code)].join('\n\n') }
}

export interface Attempt extends HostCommands {
  /** Grades the final cluster, unless the drill is already over. */
  readonly end: (world: World) => Ending
}

export function newAttempt(drill: Drill, initial: World, locale: Locale, isInteractive: boolean): Attempt {
  const state: State = {
    drill,
    initial,
    locale,
    isInteractive,
    hints: [],
    explained: new Set(),
    helpCounts: { why: 0, hint: 0 },
    outcome: undefined,
    hasSeenPostMortem: false,
  }
  return {
    lines: Object.keys(ACTIONS).map((name) => `drill ${name}`),
    answer: (line, world) => answer(state, line, world),
    helpSettings: { help: 'hints', ...(locale === 'zh-cn' && { language: locale }) },
    answerHelp: (world) => answerHelp(state, world),
    end: (world) => end(state, withoutInternet(world)),
  }
}
