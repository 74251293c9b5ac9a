/** `docs/commands.md` is generated from the definitions of the commands. Update it with `vitest run commands-doc --update`. */

import { readFileSync } from 'node:fs'
import { isDeepStrictEqual } from 'node:util'
import { expect, test } from 'vitest'
import { getOwn } from '../engine/std/own.ts'
import { shellWord } from '../engine/std/shell-word.ts'
import { wrapText } from '../engine/std/wrap-text.ts'
import type { Block, Flag, Subcommand } from './arguments/command.ts'
import { GROUPS } from './command-line.ts'
import { examplesText, flagDescription, flagGroupsOf, flagSyntax } from './help/text.ts'
import { tableOf } from './subcommands/help.ts'

type NamedFlag = readonly [name: string, flag: Flag]

const commands = await Promise.all(Object.values(tableOf(GROUPS)).map(([, load]) => load()))

const MARKER = '<!-- commands -->\n'

/** A code span, a flag, or a character that Markdown would interpret. */
const MARKUP = /`[^`]*`|--[a-z][a-z-]*|[*<]/g

/** Converts help text to Markdown. Flags become code, so that their dashes are not typeset as one. */
const toMarkdown = (help: string): string =>
  help.replace(MARKUP, (match) => {
    if (match.startsWith('`')) return match
    return match.startsWith('--') ? `\`${match}\`` : `\\${match}`
  })

const wrapped = (text: string, label = ''): string => wrapText(text, 160, label).trimEnd()

const fenced = (language: string, code: string): string => `\`\`\`${language}\n${code}\n\`\`\``

const item = (term: string, text: string): string => wrapped(`\`${term}\`: ${text}`, '- ')

const linkTo = (name: string): string => `[\`kubefold ${name}\`](#kubefold-${name})`

function blockText(block: Block): string {
  if (typeof block === 'string') return wrapped(toMarkdown(block))
  if ('code' in block) return fenced('text', block.code)
  return `${toMarkdown(block.title)}:\n\n${block.rows.map(([term, text]) => item(term, toMarkdown(text))).join('\n')}`
}

/** A list needs no quotes. */
const quoted = (value: string): string => (/^[\w,.=-]+$/.test(value) ? value : shellWord(value))

function flagItem([name, flag]: NamedFlag): string {
  const sentences = [toMarkdown(flagDescription(flag))]
  if (flag.default) sentences.push(`The default is \`${flag.default}\`.`)
  if (flag.example) sentences.push(`Example: \`--${name} ${quoted(flag.example)}\`.`)
  return item(flagSyntax(name, flag), sentences.join(' '))
}

const ownerOf = ([name, flag]: NamedFlag): Subcommand =>
  commands.find((command) => isDeepStrictEqual(getOwn(command.flags, name), flag))!

const referenceTo = (owner: Subcommand, flags: readonly NamedFlag[]): string =>
  `${flags.map(([name]) => `\`--${name}\``).join(', ')} ${flags.length > 1 ? 'work' : 'works'} as in ${linkTo(owner.name)}.`

/** A flag that several commands define alike is described under the first of them, and the others link to that. */
function flagParagraphs(command: Subcommand): string[] {
  return flagGroupsOf(command).flatMap(({ task, flags }) => {
    const byOwner = Map.groupBy(
      flags.filter(([name]) => name !== 'help'),
      ownerOf,
    )
    const items = byOwner.get(command)?.map(flagItem) ?? []
    for (const [owner, shared] of byOwner) if (owner !== command) items.push(wrapped(referenceTo(owner, shared), '- '))
    return items.length === 0 ? [] : [task ? `### Flags to ${task}` : 'Flags:', items.join('\n')]
  })
}

function section(command: Subcommand): string {
  const { name, usage, summary, details = [], examples, exitCodes, pages } = command
  return [
    `## kubefold ${name}`,
    fenced('text', `kubefold ${name} ${usage}`),
    ...[summary, ...details].map(blockText),
    ...(examples ? [fenced('sh', examplesText(examples))] : []),
    ...(exitCodes ? [blockText({ title: 'Exit codes', rows: Object.entries(exitCodes) })] : []),
    ...(pages ? [wrapped(`Read more in ${pages.map((page) => `[${page}](${page})`).join(', ')}.`)] : []),
    ...flagParagraphs(command),
  ].join('\n\n')
}

const contents = Object.entries(GROUPS).flatMap(([title, table]) => [
  `**${title}**`,
  Object.entries(table)
    .map(([name, [summary]]) => `- ${linkTo(name)}: ${summary}`)
    .join('\n'),
])

test('docs/commands.md is current', async () => {
  const [introduction] = readFileSync(new URL('../docs/commands.md', import.meta.url), 'utf8').split(MARKER)
  const parts = [...contents, ...commands.map(section)]
  await expect(`${introduction}${MARKER}\n${parts.join('\n\n')}\n`).toMatchFileSnapshot('../docs/commands.md')
})
