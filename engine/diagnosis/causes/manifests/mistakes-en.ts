/** Mistakes in a manifest, in English. */

import { YAML_FIXES, type YamlMistake } from '../../../std/yaml/explain.ts'
import { code, type Wording } from '../../text/cause-text.ts'
import type { Mistake, ValueForm } from './mistakes.ts'

export type MistakeOf<Type> = Mistake & { readonly type: Type }

export type MistakeTexts = {
  readonly [Type in Mistake['type']]: (mistake: MistakeOf<Type>, line: number) => Required<Wording>
}

export const isContainer = (field: string): boolean => /[cC]ontainers\[\d+\]$/.test(field)

/** The list that a field is an item of. */
export const listOf = (field: string): string | undefined => /^(.*)\[\d+\]$/.exec(field)?.[1]

export const isNeedlesslyQuoted = ({ found, expected, value = '' }: MistakeOf<'wrong-value'>): boolean =>
  found === 'string' &&
  (expected === 'boolean'
    ? /^(?:true|false)$/.test(value)
    : ['integer', 'number'].includes(expected) && /^-?\d+$/.test(value))

/** The type that YAML gives the value is not what is wrong with it. */
export const hasWrongFormat = ({ found, expected }: MistakeOf<'wrong-value'>): boolean =>
  ['quantity', 'base64', 'time'].includes(expected) || (expected === 'integer' && found === 'number')

const FORMS: Readonly<Record<ValueForm, string>> = {
  string: 'a string',
  number: 'a number',
  integer: 'a whole number',
  boolean: 'a boolean (`true` or `false`)',
  list: 'a list',
  mapping: 'a mapping of keys to values',
  quantity: 'a quantity, such as `250m` or `128Mi`',
  base64: 'text encoded in base64',
  time: 'a time, such as `2026-01-31T12:00:00Z`',
}

const spacesText = (count: number): string => (count === 1 ? '1 space' : `${count} spaces`)

const keyOrLine = (key: string | undefined): string => (key === undefined ? 'This line' : code(key))

const parentText = (field: string): string => (field === '' ? 'the object itself' : code(field))

function belongsText(field: string): string {
  if (field === '') return 'at the top level'
  if (isContainer(field)) return 'to the container above'
  const list = listOf(field)
  return list === undefined ? `under ${code(field)}` : `to the item of ${code(list)} above`
}

function indentation(mistake: MistakeOf<'indentation'>, line: number): Required<Wording> {
  const { key, isItem, readUnder, belongsUnder, spaces, rightSpaces, lastLine } = mistake
  const subject = isItem ? 'This list item' : keyOrLine(key)
  const amount = `is indented ${spaces > rightSpaces ? 'too far' : 'too little'}`
  const state = readUnder === undefined || isItem ? amount : `is indented as a field of ${parentText(readUnder)}`
  const others = lastLine > line ? `, and move the lines up to line ${lastLine} with it` : ''
  return {
    statement: `${subject} ${state}; it belongs ${belongsText(belongsUnder)}.`,
    fix: `Start line ${line} with ${spacesText(rightSpaces)} instead of ${spaces}${others}.`,
  }
}

function valueFix(mistake: MistakeOf<'wrong-value'>): string {
  const { found, expected, value, exampleKey } = mistake
  const isScalar = found !== 'list' && found !== 'mapping'
  if (expected === 'base64') return 'Encode the value with `base64`. In a Secret, plain text can go under `stringData`.'
  if (expected === 'string' && isScalar) return `Put the value in quotes${value ? `: ${code(`"${value}"`)}` : ''}.`
  if (expected === 'string' && found === 'mapping') return 'Write one value. If it contains `: `, put it in quotes.'
  if (isNeedlesslyQuoted(mistake)) return 'Write the value without quotes.'
  if (expected === 'list') return 'Write each item on a line of its own that starts with `- `.'
  if (expected === 'mapping') return `Write it as lines of the form ${code(`${exampleKey ?? 'key'}: value`)}.`
  return `Write ${FORMS[expected]}.`
}

function wrongValue(mistake: MistakeOf<'wrong-value'>): Required<Wording> {
  const { field, found, expected, value } = mistake
  const read = value === undefined ? `its value is ${FORMS[found]}` : `YAML reads ${code(value)} as ${FORMS[found]}`
  const problem = hasWrongFormat(mistake) ? `${value === undefined ? 'its value' : code(value)} is not` : read
  return { statement: `${code(field)} must be ${FORMS[expected]}, but ${problem}.`, fix: valueFix(mistake) }
}

const syntaxMistake =
  (statement: string) =>
  ({ type }: { readonly type: YamlMistake }): Required<Wording> => ({ statement, fix: YAML_FIXES[type] })

export const MISTAKES_EN: MistakeTexts = {
  tab: syntaxMistake('This line is indented with a tab, and YAML allows only spaces there.'),
  'unusual-space': syntaxMistake('This line has a no-break or full-width space, which YAML reads as part of a word.'),
  'full-width-colon': syntaxMistake(
    'The key is followed by a full-width colon (`：`), which YAML does not read as a colon.',
  ),
  'no-space-after-colon': syntaxMistake(
    'There is no space after the colon, so YAML reads the key and its value as one word.',
  ),
  'no-space-after-dash': syntaxMistake('There is no space after the dash, so the line does not start a list item.'),
  'missing-colon': syntaxMistake('The key on this line has no colon after it.'),
  'unclosed-quote': syntaxMistake('A quote on this line is not closed.'),
  'unclosed-bracket': syntaxMistake('A bracket on this line is not closed.'),
  'colon-in-value': syntaxMistake(
    'The value contains a colon, which YAML reads as the end of a second key on the same line.',
  ),
  'special-first-character': syntaxMistake('The value starts with a character that has a special meaning in YAML.'),
  indentation,
  'missing-dash': ({ key, list }) => ({
    statement: `${keyOrLine(key)} starts an item of the list ${code(list)}, but has no dash before it.`,
    fix: 'Start the item with `- `, and line up its other fields with the first one.',
  }),
  'extra-dash': ({ key, belongsUnder }) => ({
    statement: `The dash starts a new list item, but ${key === undefined ? 'this line' : code(key)} belongs ${belongsText(belongsUnder)}.`,
    fix: 'Remove the dash, and line up the key with the other fields of its level.',
  }),
  'missing-separator': ({ key }, line) => ({
    statement: `${code(key)} starts a second object, but no \`---\` separates it from the first.`,
    fix: `Add a line with only \`---\` before line ${line}.`,
  }),
  'code-fence': syntaxMistake('This line of three backticks marks a code block in Markdown, and is not YAML.'),
  template: syntaxMistake('This line has a template placeholder (`{{ … }}`), and kubectl does not fill in templates.'),
  unreadable: ({ message, likely }) => ({
    statement: `The text is not valid YAML here, and kubefold does not know what was meant. The parser reports ${code(message)}.`,
    fix: YAML_FIXES[likely],
  }),
  'not-an-object': () => ({
    statement: 'This document is not a Kubernetes object, because it does not consist of `key: value` lines.',
    fix: 'Start it with `apiVersion`, `kind` and `metadata`, without dashes or indentation.',
  }),
  'missing-header': ({ key, meant }) => ({
    statement: `The document has no ${code(key)}, which every Kubernetes object needs.`,
    fix: meant
      ? `Add the line ${code(`${key}: ${meant}`)}.`
      : `Add ${code(key)}. \`kubectl api-resources\` lists the values.`,
  }),
  'misspelt-kind': ({ kind, meant }) => ({
    statement: `There is no kind ${code(kind)}; the name of the kind is ${code(meant)}.`,
    fix: `Write ${code(`kind: ${meant}`)}, with exactly these capital letters.`,
  }),
  'wrong-api-version': ({ kind, apiVersion, meant }) => ({
    statement: `The cluster has the kind ${code(kind)} in the API version ${code(meant)}, and not in ${code(apiVersion)}.`,
    fix: `Write ${code(`apiVersion: ${meant}`)}.`,
  }),
  'unknown-kind': ({ kind, apiVersion, mayBeCustom }) => ({
    statement: `The cluster has no kind ${code(kind)} in the API version ${code(apiVersion)}.`,
    fix: `${mayBeCustom ? 'If it is a custom resource, apply its CustomResourceDefinition first. ' : ''}\`kubectl api-resources\` lists the kinds.`,
  }),
  'duplicate-key': ({ key, earlierLine }) => ({
    statement: `${code(key)} is already set on line ${earlierLine}, and a key can have only one value.`,
    fix: 'Merge the two, or remove one of them.',
  }),
  'unknown-field': ({ key, parent }) => ({
    statement: `There is no field ${code(key)} in ${parentText(parent)}.`,
    fix: 'Check its spelling and its indentation. `kubectl explain` lists the fields.',
  }),
  'misspelt-field': ({ key, parent, meant }) => ({
    statement: `There is no field ${code(key)} in ${parentText(parent)}; there is one named ${code(meant)}.`,
    fix: `Write ${code(meant)}${key.toLowerCase() === meant.toLowerCase() ? ', with exactly these capital and small letters' : ''}.`,
  }),
  'misplaced-field': ({ key, parent, meant }) => ({
    statement: `${code(key)} is not a field of ${parentText(parent)}; it belongs under ${code(meant)}.`,
    fix: `Move ${code(key)}, with the lines nested in it, under ${code(meant)}.`,
  }),
  'misspelt-value': ({ key, value, meant }) => ({
    statement: `${code(value)} is not a value of ${code(key)}; there is one named ${code(meant)}.`,
    fix: `Write ${code(meant)}.`,
  }),
  'env-not-list': () => ({
    statement: 'Unlike in Compose, `env` is a list in which each variable has the fields `name` and `value`.',
    fix: 'Write each variable as two lines: `- name: …` and, lined up with `name`, `value: …`.',
  }),
  'selector-form': ({ kind, needsMatchLabels }) =>
    needsMatchLabels
      ? {
          statement: `This selector of the ${kind} takes its labels under \`matchLabels\`, and not directly.`,
          fix: 'Add the line `matchLabels:` above the labels, and indent them under it.',
        }
      : {
          statement: `The \`selector\` of a ${kind} takes its labels directly, and has no \`matchLabels\`.`,
          fix: 'Remove the line `matchLabels:`, and put the labels directly under `selector`.',
        },
  'wrong-value': wrongValue,
}
