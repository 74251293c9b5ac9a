/** Generates docs/library-reference.md from the library's declarations and their doc comments. */
import { wrapText } from '../../engine/std/wrap-text.ts'
import { ENTRIES, type Entry, SECTIONS } from './contents.ts'
import type { Documented, Member } from './declarations.ts'

const INTRODUCTION = `# Library reference

<!-- Generated from the doc comments in engine/library. To update it, run: npx vitest run tests/library-reference/library-docs.long.test.ts --update -->

This page describes every function, method and option of the library. Your editor shows the same descriptions. If you have not used the library
before, start with [the guide](library.md).

An example that begins with \`import\` runs as it stands. The shorter examples assume that you have imported the functions from \`kubefold\`, and have
taken the methods from a cluster, as in \`const { run, get } = cluster()\`. In them, \`base\` is a cluster, and \`operator\` is a controller of your own.
The example of an option shows it as you would write it inside the object of options. A \`?\` after a name means that the field is optional.`

const WIDTH = 160

/** A longer type is a list of fields, which the description and the example explain better. */
const MAX_TYPE_LENGTH = 120

/** `AnyFact` is exported under another name, and the others are internal names for simple types. */
const withPublicNames = (text: string): string =>
  text
    .replace(/\bAnyFact\b/g, 'Fact')
    .replace(/\bMillis\b/g, 'number')
    .replace(/\bTime\b(?! )/g, 'Duration')
    .replace(/\bUserCode\b/g, "Pick<ClusterOptions, 'controllers' | 'images'>")

const code = (text: string): string => (text.includes('`') ? `\`\` ${text} \`\`` : `\`${text}\``)

const block = (text: string): string => `\`\`\`ts\n${text}\n\`\`\``

/** The further lines of a list item are indented. */
function wrapped(line: string): string {
  const label = line.startsWith('- ') ? '- ' : ''
  return wrapText(line.slice(label.length), WIDTH, label).trimEnd()
}

const prose = (description: string): string =>
  description.replace(/(?<!\n)\n(?!\n|- ) */g, ' ').replace(/docs\/(([\w-]+\.md)(?:#[\w-]+)?)/g, '[$2]($1)')

const paragraphs = (description: string): string => prose(description).replace(/.+/g, wrapped)

function listItems(member: Member, parent = ''): string[] {
  const { name, type, description, defaultValue, example, isOptional, fields } = member
  const shownType = type.length > MAX_TYPE_LENGTH || type.includes('\n') ? '' : ` (${code(withPublicNames(type))})`
  const sentences = [
    `- **${code(`${parent}${name}${isOptional ? '?' : ''}`)}**${shownType}: ${prose(description)}`,
    defaultValue && `The default is ${code(defaultValue)}.`,
    example && `Example: ${code(example)}`,
  ]
  return [wrapped(sentences.filter(Boolean).join(' ')), ...fields.flatMap((one) => listItems(one, `${name}.`))]
}

function valueParts({ name, type, description, example }: Documented): string[] {
  const signatures = withPublicNames(type)
    .split('\n')
    .filter(Boolean)
    .map((one) => (/^[(<]/.test(one) ? name + one.replace(/\) => (?!.*\) => )/, '): ') : `${name}: ${one}`))
  const signature = signatures.length > 0 ? [`\`\`\`text\n${signatures.join('\n')}\n\`\`\``] : []
  return [`### ${name}`, ...signature, paragraphs(description), block(example ?? '')]
}

function entryParts(entry: Entry): string[] {
  const { name, kind, style, type, description, bases, members } = entry
  if (kind === 'value') return valueParts(entry)
  const inherited = bases.filter((base) => ENTRIES.some((other) => other.name === base))
  const links = inherited.map((base) => `[${code(base)}](#${anchorOf(base)})`).join(' and ')
  const text = paragraphs(links ? `${description} ${code(name)} also has the members of ${links}.` : description)
  if (style === 'methods') return [text, ...members.flatMap(valueParts)]
  const body = kind === 'alias' ? type && block(type) : members.flatMap((member) => listItems(member)).join('\n')
  return [`### ${withPublicNames(name)}`, text, body].filter(Boolean)
}

const slugOf = (title: string): string => title.toLowerCase().replace(/,/g, '').replaceAll(' ', '-')

/** An interface of methods has no heading of its own. */
function anchorOf(name: string): string {
  const isIt = (entry: Entry): boolean => entry.name === name && entry.style === 'methods'
  return slugOf(SECTIONS.find(({ entries }) => entries.some(isIt))?.title ?? name)
}

export function referencePage(): string {
  const contents = SECTIONS.map(({ title }) => `- [${title}](#${slugOf(title)})`).join('\n')
  const sections = SECTIONS.flatMap(({ title, entries }) => [`## ${title}`, ...entries.flatMap(entryParts)])
  return `${[INTRODUCTION, contents, ...sections].join('\n\n')}\n`
}
