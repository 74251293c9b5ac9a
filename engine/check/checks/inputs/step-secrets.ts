/**
 * Finds the values that the shell scripts of a Check's steps give to Secrets, without running the scripts, because a report also prints a
 * step that failed or never ran. It starts where a command takes the data of a Secret, and follows variables, substitutions, pipes and
 * files back to the text that the user wrote.
 */
import { parseScript } from '../../../shell/parse.ts'
import type { Word } from '../../../shell/syntax.ts'
import { isList, isMap, type JsonValue } from '../../../std/json-value.ts'
import { splitYaml } from '../../../std/yaml.ts'
import { secretsInDocument } from '../../load/secrets/broken-input.ts'
import { credentialsIn } from '../../load/secrets/credentials.ts'
import { collectionsIn, scalarsIn } from '../../load/secrets/scalars.ts'
import {
  CREATES_SECRET,
  entriesOfConfigFile,
  entriesOfEnvFile,
  entryOfScalar,
  holdsSecret,
  looseValuesIn,
  type SecretEntry,
  withDecoded,
} from '../../load/secrets/secret-data.ts'
import {
  type Command,
  commandsIn,
  commandsInParsed,
  type SimpleCommand,
  UNKNOWN_PART,
  wordText,
} from './script-commands.ts'

const redirected = ({ redirects }: SimpleCommand, kinds: RegExp): readonly Word[] =>
  redirects.filter(({ kind }) => kinds.test(kind)).map(({ target }) => target)

const hereTextsOf = (command: SimpleCommand): readonly Word[] => redirected(command, /^<<<?$/)

/** An option of `echo`, or a format of `printf` that has no text of its own. */
const OPTION_OR_FORMAT = /^(?:-[neE]+|(?:%[sb]|\\n|\W)*)$/

/** The words that a command may pass on to its output. */
function printedBy(command: SimpleCommand): readonly Word[] {
  const [name = [], ...args] = command.words
  const printed = /^(?:echo|printf)$/.test(wordText(name)) ? args : []
  const hasContent = (word: Word): boolean =>
    wordText(word).includes(UNKNOWN_PART) || !OPTION_OR_FORMAT.test(wordText(word))
  return [...printed.filter(hasContent), ...hereTextsOf(command)]
}

/** The values that the scripts assign to a variable, each as the word `NAME=value`. */
function assignmentsTo(name: string, commands: readonly Command[]): readonly Word[] {
  const start = { kind: 'text', text: `${name}=`, quoted: false } as const
  return commands.flatMap(({ assignments, words }) => [
    ...assignments.filter((assignment) => assignment.name === name).map(({ value }) => [start, ...value]),
    ...words.filter(
      (word) =>
        /^(?:export|local|declare|readonly)$/.test(wordText(words[0]!)) && wordText(word).startsWith(start.text),
    ),
  ])
}

/** What the scripts write to the files that one of the words names. */
function writtenToFiles(words: readonly Word[], commands: readonly Command[]): readonly Word[] {
  const isNamed = (file: Word): boolean => words.some((word) => `=${wordText(word)}`.endsWith(`=${wordText(file)}`))
  const writers = commands.filter((command) => redirected(command, /^>[>|]?$/).some(isNamed))
  return writers.flatMap((writer) => [...writer.upstream, writer]).flatMap(printedBy)
}

/** The words from which the expansions of a word take their text. */
const expandedFrom = (word: Word, commands: readonly Command[]): readonly Word[] =>
  word.flatMap((part) => {
    if (part.kind === 'parameter')
      return [...assignmentsTo(part.name, commands), ...(part.operation ? [part.operation.word] : [])]
    if (part.kind !== 'substitution') return []
    return commandsIn(part.script).flatMap((inner) => [...printedBy(inner), ...writtenToFiles(inner.words, commands)])
  })

/** The texts of the sources, and of all words that flow into them or into the `targets`. */
function textsFlowingInto(
  targets: readonly Word[],
  sources: readonly Word[],
  commands: readonly Command[],
): readonly string[] {
  const found = new Map<string, Word>()
  const add = (word: Word): void => void found.set(JSON.stringify(word), word)
  for (const word of [...sources, ...targets.flatMap((target) => expandedFrom(target, commands))]) add(word)
  // The loop also visits the words that it adds, each once.
  for (const word of found.values()) for (const source of expandedFrom(word, commands)) add(source)
  return Array.from(found.values(), wordText)
}

/** The fields of a patch that say what is changed, and hold no data. */
const NOT_DATA = /^(?:metadata|apiVersion|kind|type|op|path|from)$/

function dataOfPatch(patch: JsonValue): readonly SecretEntry[] {
  if (isList(patch)) return patch.flatMap(dataOfPatch)
  if (isMap(patch) && String(patch.path).startsWith('/metadata')) return []
  return scalarsIn(patch)
    .filter(({ path: [field = ''] }) => !NOT_DATA.test(field))
    .map(entryOfScalar)
}

function valuesOfPatch(text: string): readonly SecretEntry[] {
  const patches = collectionsIn(text)
  return (patches.length > 0 ? patches.flatMap(dataOfPatch) : looseValuesIn(text)).flatMap(withDecoded)
}

/** A command that patches a Secret. Its verb may be misspelt. */
export const PATCHES_SECRET = /\ssecrets?[\s/](?:.*\s)?(?:-p|--patch)/is

/** A flag of kubectl that takes the data of a Secret, or a file of it. */
const DATA_FLAG = /^(?:--(?:from-[\w-]+|docker-password|key|patch(?:-file)?)\b|-p)=?/

/** The words that are such a flag with its value, or that follow one. */
const dataWordsOf = ({ words }: SimpleCommand): readonly Word[] =>
  words.filter((word, index) => {
    const previous = wordText(words[index - 1] ?? [])
    return DATA_FLAG.test(wordText(word)) || DATA_FLAG.exec(previous)?.[0] === previous
  })

/** A text that reaches a Secret indirectly may be a value, a line of an env file, a patch or a manifest. */
const valuesOfText = (text: string): readonly SecretEntry[] =>
  holdsSecret(text) ? valuesOfManifests(text) : [...entriesOfEnvFile(text), ...collectionsIn(text).flatMap(dataOfPatch)]

const valuesOfManifests = (text: string): readonly SecretEntry[] =>
  splitYaml(text).flatMap((document) => secretsInDocument(document.text))

function dataOfCommand(command: Command, commands: readonly Command[]): readonly SecretEntry[] {
  const line = command.words.map(wordText).join(' ')
  const isPatch = PATCHES_SECRET.test(line)
  if (!isPatch && !CREATES_SECRET.test(line)) return []
  const words = dataWordsOf(command)
  const written = words.map((word) => wordText(word).replace(DATA_FLAG, ''))
  const files = [...words, ...redirected(command, /^<$/), ...command.upstream.flatMap((before) => before.words)]
  const sources = [...command.upstream.flatMap(printedBy), ...hereTextsOf(command), ...writtenToFiles(files, commands)]
  return [
    ...(isPatch ? written.flatMap(valuesOfPatch) : []),
    ...textsFlowingInto(words, sources, commands).flatMap(valuesOfText),
  ]
}

/** `.data.key = "value"` of jq or yq. The groups are the key and the value. */
const FILTER_ASSIGNMENT = /([\w-]+)["\]]*\s*\|?=\s*\(?"((?:[^"\\]|\\.)*)"/g

/** `s/old/new/` of sed. The second group is the new text. */
const SUBSTITUTION = /^s([/|#,])(?:(?!\1).)*\1((?:(?!\1).)*)\1/

/** What a filter writes to a Secret on its way through a pipeline, as in `kubectl get secret db -o json | jq … | kubectl apply -f -`. */
function dataOfFilter({ words, upstream }: Command, commands: readonly Command[]): readonly SecretEntry[] {
  const linesBefore = upstream.map((before) => before.words.map(wordText).join(' '))
  if (!linesBefore.some((line) => /\bget\s+secrets?\b/.test(line))) return []
  const written = words.filter((word) => SUBSTITUTION.test(wordText(word)) || wordText(word).match(FILTER_ASSIGNMENT))
  const entries = written
    .map(wordText)
    .flatMap((text) => [
      ...Array.from(text.matchAll(FILTER_ASSIGNMENT), ([, key, value]) => ({ key: key!, text: value! })),
      ...entriesOfConfigFile(SUBSTITUTION.exec(text)?.[2] ?? ''),
    ])
  return [...entries.flatMap(withDecoded), ...textsFlowingInto(written, [], commands).flatMap(valuesOfText)]
}

/** The Secrets and the credentials in a manifest or a patch that a script spells out, as in a here-document. */
function dataOfDocuments(word: Word, commands: readonly Command[]): readonly SecretEntry[] {
  const text = wordText(word)
  if (!text.includes(':')) return []
  const credentials = collectionsIn(text.replace(DATA_FLAG, ''))
    .flatMap((document) => (isList(document) ? document : [document]))
    .filter(isMap)
    .flatMap(credentialsIn)
    .map((credential) => ({ key: '', text: credential }))
  if (!holdsSecret(text)) return credentials
  return [...credentials, ...valuesOfManifests(text), ...textsFlowingInto([word], [], commands).flatMap(valuesOfText)]
}

/** @param scripts All scripts of a Check, which share one shell. */
export function secretsOfScripts(scripts: readonly string[]): readonly SecretEntry[] {
  const parsed = scripts.map((text) => ({ text, tree: parseScript(text) }))
  const commands = parsed.flatMap(({ tree }) => commandsInParsed(tree))
  const unparsed = parsed.filter(
    ({ text, tree }) => !('script' in tree) && (PATCHES_SECRET.test(text) || holdsSecret(text)),
  )
  const entries = [
    ...commands.flatMap((command) => [...dataOfCommand(command, commands), ...dataOfFilter(command, commands)]),
    ...commands
      .flatMap((command) => [...command.words, ...hereTextsOf(command)])
      .flatMap((word) => dataOfDocuments(word, commands)),
    ...unparsed.flatMap(({ text }) => looseValuesIn(text)),
  ]
  return entries.flatMap(({ key, text }) =>
    text.split(UNKNOWN_PART).flatMap((part) => (part.trim() ? { key, text: part } : [])),
  )
}
