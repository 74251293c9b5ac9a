/**
 * How the Chinese site shows the output of a command, in a terminal and in an essay. What kubefold says to the reader is replaced by its
 * translation. Text that came through a pipe, or from a log or an object, is data: it stays, and its translation follows as a note.
 *
 * A pipe or a file receives the English text. The output of kubectl and other real programs stays in English, as on a
 * real cluster, and so do the tables of `cloud`, which stands for a provider's tool. A line that runs both a command of
 * kubefold and another program is treated like a pipe. Of `kubefold check` and `kubefold risks`, only the kinds of
 * sentence that occur in the lessons, and in the exercises of the core path, are translated.
 */
import { type Notice, quotesNotice } from '#engine/std/notice.ts'
import { textWidth } from '#engine/std/wrap-text.ts'
import { translateCheck } from './check.ts'
import { translateClusterCommand } from './cluster-commands.ts'
import { translateHelp } from './help.ts'
import { translateNotice } from './notices.ts'
import { isOwnProgram, programsIn } from './own-commands.ts'
import type { Translate } from './phrasebook.ts'
import { translateRequestFailure } from './requests.ts'
import { translateRisks } from './risks.ts'
import { translateTrace } from './trace.ts'

const atCommandStart = (names: string): RegExp =>
  new RegExp(`(?:^|[;&(]|\\b(?:do|then|time|sudo|watch) )\\s*(?:${names})(?![\\w=./-])`, 'm')

const OWN_COMMANDS: readonly (readonly [RegExp, Translate])[] = [
  [atCommandStart('trace'), translateTrace],
  [atCommandStart('help'), translateHelp],
  [atCommandStart('kubefold +risks'), translateRisks],
  [atCommandStart('kubefold'), translateCheck],
  [
    atCommandStart('traffic|explain-scheduling|weigh|cloud|answer|poweroff|poweron|disconnect|reconnect'),
    translateClusterCommand,
  ],
]

const PIPE = /(?<!\|)\|(?!\|)/

/** Like kubefold's own programs, these print nothing that belongs to Kubernetes or to the user. */
const PRINTS_NO_DATA = /^(?:help|sleep|cd|clear|for|done|fi|time|sudo|watch)$/

/** The text of a column, and the gap after it. A sentence is a single column. */
const CELL = /(\S+(?: \S+)*)( *)/g

/** A notice inside other text ends with its line, or with the quotes of a structured log. */
const EMBEDDED_NOTICE = /(?:This is a stand-in for |\bkubefold[ ':])(?:[^"]|"[^"]*"){1,1000}/

/** A report quotes the line of a file behind its number. */
const QUOTED_SOURCE = /^ +\d+ \| /

const translateCells = (line: string, translators: readonly Translate[]): string =>
  QUOTED_SOURCE.test(line)
    ? line
    : line.replace(CELL, (whole, cell: string, gap: string) => {
        const chinese = translators.map((translate) => translate(cell)).find((text) => text !== cell)
        return chinese ? chinese + (gap && ' '.repeat(Math.max(2, textWidth(whole) - textWidth(chinese)))) : whole
      })

const translateRaised = (line: string, notices: readonly Notice[]): string =>
  notices
    .flatMap((notice) => notice.text.split('\n').filter((text) => quotesNotice(line, { ...notice, text })))
    .reduce((shown, text) => {
      const quoted = shown.includes(text) ? text : JSON.stringify(text).slice(1, -1)
      return shown.replace(quoted, () => translateNotice(text))
    }, line)

export interface Printed {
  /** The command line that printed the text. */
  readonly command: string
  readonly text: string
  /** The notices that the command line raised. */
  readonly notices?: readonly Notice[] | undefined
  /** The text is not standard output, so no pipe has read it. */
  readonly isDiagnostic?: boolean
}

export interface ChineseOutput {
  /** It has as many lines as the English text. */
  readonly text: string
  readonly notes: readonly string[]
}

export function inChinese({ command, text, notices = [], isDiagnostic }: Printed): ChineseOutput {
  const translators = OWN_COMMANDS.flatMap(([pattern, translate]) => (pattern.test(command) ? translate : []))
  const isPiped = !isDiagnostic && PIPE.test(command)
  const isMixed =
    translators.length > 0 && programsIn(command).some((name) => !isOwnProgram(name) && !PRINTS_NO_DATA.test(name))
  const notes = new Set<string>()
  const shown = text.replace(/.+/g, (line) => {
    const withNotices = translateRaised(line, notices)
    const chinese = translateCells(withNotices, translators)
    const mayBeData = isPiped || (isMixed && chinese !== withNotices)
    if (chinese !== line && !mayBeData) return chinese
    const embedded = EMBEDDED_NOTICE.exec(line)?.[0].replaceAll('\\"', '"') ?? ''
    if (chinese !== line) notes.add(chinese.trim())
    else if (translateRequestFailure(line) !== line) notes.add(translateRequestFailure(line))
    else if (!command.includes(embedded) && translateNotice(embedded) !== embedded) notes.add(translateNotice(embedded))
    return line
  })
  return { text: shown, notes: [...notes].map((note, at) => (at === 0 ? `译文：${note}` : note)) }
}
