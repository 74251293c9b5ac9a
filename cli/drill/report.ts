/**
 * The briefing, status and post-mortem of a drill as text. Commands are indented, because a line that starts with a
 * prompt would run when the transcript is used as a script.
 */

import { DEFAULT_PAGE } from '../../engine/check/checks/link.ts'
import type { World } from '../../engine/cluster/world.ts'
import type { GradeResult } from '../../engine/grading/grade.ts'
import { formatCheckMessage, type Locale } from '../../engine/grading/messages.ts'
import { alertDetail, type Drill } from '../../exercises/drills/index.ts'
import { TOPIC_NAMES } from '../../exercises/drills/topics.ts'
import { columns, type Rows } from '../arguments/command.ts'
import { STRINGS } from './strings.ts'

const indent = (text: string, by = '  '): string => text.replace(/^(?=.)/gm, by)

const section = (heading: string, lines: readonly string[]): string =>
  [heading, ...lines.map((line) => indent(line))].join('\n')

const bullets = (lines: readonly string[]): readonly string[] => lines.map((line) => `- ${line}`)

export const commandRows = (locale: Locale): Rows =>
  Object.entries(STRINGS[locale].commands).map(([name, help]) => [`drill ${name}`, help])

export const commandList = (locale: Locale): string => columns(commandRows(locale))

export function briefingText(drill: Drill, initial: World, locale: Locale): string {
  const strings = STRINGS[locale]
  const { page, briefing } = drill.text[locale]
  return [
    strings.title(drill.code, drill.level),
    section(strings.alert, [page, alertDetail(drill, initial)[locale]]),
    section(strings.briefing, bullets(briefing)),
    commandList(locale),
  ].join('\n\n')
}

export function rulesText({ exercise, text }: Drill, locale: Locale): string {
  const strings = STRINGS[locale]
  const { rules, tasks } = text[locale]
  const criteria = exercise.tasks.map(({ id }) => tasks[id]!)
  return [section(strings.rules, bullets(rules)), section(strings.criteria, bullets(criteria))].join('\n\n')
}

/** `graded` is the result in a copy of the cluster that has settled. `unmetNow` has the tasks that fail in the cluster itself. */
export function statusText({ text }: Drill, graded: GradeResult, unmetNow: readonly string[], locale: Locale): string {
  const { tasks, messages } = text[locale]
  const lines = graded.tasks.flatMap(({ id, state, unmet }) => [
    `[${state === 'met' ? 'x' : ' '}] ${tasks[id]}`,
    ...(unmet ? [indent(formatCheckMessage(unmet.says, unmet.facts, locale, messages), '    ')] : []),
    ...(state === 'met' && unmetNow.includes(id) ? [indent(STRINGS[locale].onlyLater, '    ')] : []),
  ])
  return [...lines.map((line) => indent(line)), STRINGS[locale][graded.done ? 'solved' : 'unsolved']].join('\n')
}

const lessonUrl = (lesson: string, locale: Locale): string =>
  new URL(`/${locale === 'en' ? '' : `${locale}/`}${lesson}/`, DEFAULT_PAGE).href

function causeText({ causes, text }: Drill, at: number, locale: Locale): string {
  const strings = STRINGS[locale]
  const { colon } = strings
  const { topic, diagnosis, fix, lesson, source } = causes[at]!
  const { title, explanation, prevention } = text[locale].causes[at]!
  const steps = diagnosis.flatMap(({ command, shows }) => [command, indent(strings.shows + colon + shows)])
  return section(`${strings.cause(at + 1, causes.length)} · ${TOPIC_NAMES[topic][locale]}${colon}${title}`, [
    explanation,
    section(strings.diagnosis, steps),
    section(strings.fix, fix),
    section(strings.prevention, [prevention]),
    strings.lesson + colon + lessonUrl(lesson, locale),
    `${strings.source}${colon}${source.title} <${source.url}>`,
  ])
}

export function postMortemText(drill: Drill, locale: Locale): string {
  const strings = STRINGS[locale]
  const { oddities } = drill.text[locale]
  return [
    strings.postMortem,
    ...drill.causes.map((_, at) => causeText(drill, at, locale)),
    ...(oddities.length > 0 ? [section(strings.oddities, bullets(oddities))] : []),
    strings.lessonsAt,
  ].join('\n\n')
}
