/**
 * Loads kuberc preferences and applies their flag defaults and command aliases to the arguments.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/kuberc
 * Left out: the credential plugin policy and allowlist.
 */
import { goQuote } from '../std/go-text.ts'
import { isList, isMap, type Tree, type TreeMap } from '../std/tree.ts'
import { parseYaml, splitYaml } from '../std/yaml.ts'
import type { Client } from './client.ts'
import type { Command } from './command.ts'
import { commandNamed, findCommand } from './find-command.ts'
import { parseFlags } from './flags.ts'

export interface PreferredOption {
  readonly name: string
  readonly default: string
}

export interface PreferredDefaults {
  readonly command: string
  readonly options?: readonly PreferredOption[]
}

export interface Alias extends PreferredDefaults {
  readonly name: string
  readonly prependArgs?: readonly string[]
  readonly appendArgs?: readonly string[]
}

export interface Preferences {
  readonly defaults: readonly PreferredDefaults[]
  readonly aliases: readonly Alias[]
}

const NO_PREFERENCES: Preferences = { defaults: [], aliases: [] }

export const ownFile = ({ env }: Client): string => `${env.HOME ?? ''}/.kube/kuberc`

/** The field names in each API version. */
const VERSIONS: Readonly<Record<string, { readonly defaults: string; readonly options: string }>> = {
  'kubectl.config.k8s.io/v1alpha1': { defaults: 'overrides', options: 'flags' },
  'kubectl.config.k8s.io/v1beta1': { defaults: 'defaults', options: 'options' },
}

/** The parsed preferences and the paths of unknown fields. */
interface Said {
  readonly said: Preferences
  readonly unknown: readonly string[]
}

const strangeIn = (map: TreeMap, known: readonly string[], path = ''): readonly string[] =>
  Object.keys(map)
    .filter((field) => !known.includes(field))
    .map((field) => path + field)

function saidBy(document: Tree): Said | undefined {
  const names = isMap(document) && document.kind === 'Preference' ? VERSIONS[String(document.apiVersion)] : undefined
  if (!names || !isMap(document)) return undefined
  const parts = [document[names.defaults] ?? [], document.aliases ?? []]
  if (!parts.every((part) => isList(part) && part.every(isMap))) return undefined
  const [defaults = [], aliases = []] = parts as readonly (readonly TreeMap[])[]
  const entry = (map: TreeMap): unknown => ({ ...map, options: map[names.options] ?? [] })
  const ofDefault = ['command', names.options]
  const ofAlias = [...ofDefault, 'name', 'prependArgs', 'appendArgs']
  const ofAll = ['apiVersion', 'kind', names.defaults, 'aliases', 'credentialPluginPolicy', 'credentialPluginAllowlist']
  return {
    said: { defaults: defaults.map(entry) as PreferredDefaults[], aliases: aliases.map(entry) as Alias[] },
    unknown: [
      ...strangeIn(document, ofAll),
      ...defaults.flatMap((one, index) => strangeIn(one, ofDefault, `${names.defaults}[${index}].`)),
      ...aliases.flatMap((one, index) => strangeIn(one, ofAlias, `aliases[${index}].`)),
    ],
  }
}

/** Returns the first document that is a Preference. An empty file is valid and has no preferences. */
export function readPreferences(text: string): Said | undefined {
  const documents = splitYaml(text)
    .filter((part) => part.text.trim() !== '')
    .map((part) => parseYaml(part.text))
  const found = documents.map((parsed) => (parsed.ok ? saidBy(parsed.value) : undefined)).find(Boolean)
  return found ?? (documents.length === 0 ? { said: NO_PREFERENCES, unknown: [] } : undefined)
}

interface Problem {
  readonly problem: string
}

/** The value of --kuberc, or an empty string if the flag is absent. */
function namedFile(argv: readonly string[]): string | Problem {
  const end = argv.indexOf('--')
  const words = end < 0 ? argv : argv.slice(0, end)
  const at = words.findIndex((word) => word === '--kuberc' || word.startsWith('--kuberc='))
  if (at < 0) return ''
  const value = words[at] === '--kuberc' ? argv[at + 1] : words[at]!.slice('--kuberc='.length) || undefined
  return value ?? { problem: 'kuberc file is not found' }
}

interface Loaded {
  readonly said: Preferences
  readonly warnings: string
}

const NOTHING: Loaded = { said: NO_PREFERENCES, warnings: '' }

/** An explicitly named file must exist and be valid. An invalid default file produces only a warning. */
function load(client: Client, named: string): Loaded | Problem {
  const { env, files } = client
  if (env.KUBERC === 'off')
    return named
      ? { problem: 'kuberc error disabling kuberc via KUBERC=off and passing kuberc flag are mutually exclusive' }
      : NOTHING
  const chosen = named || env.KUBERC
  const file = chosen || ownFile(client)
  const text = files.read(file)
  if (text === undefined && !chosen) return NOTHING
  if (text === undefined) return { problem: `kuberc error kuberc: open ${file}: no such file or directory` }
  const read = readPreferences(String(text))
  const useless = `no valid preferences found in ${file}, use --v=5 to see details`
  if (!read && chosen) return { problem: `kuberc error kuberc: ${useless}` }
  if (!read) return { said: NO_PREFERENCES, warnings: `kuberc: no preferences loaded from ${file}: ${useless}` }
  const mistakes = read.unknown.map((field) => `unknown field "${field}"`).join(', ')
  const strict = `kuberc: ignoring strict decoding error in ${file}: strict decoding error: ${mistakes}`
  return { said: read.said, warnings: mistakes && strict }
}

function mistakeIn({ aliases, defaults }: Preferences): string | undefined {
  const names = aliases.map(({ name }) => name)
  if (names.some((name) => !/^[a-zA-Z]+$/.test(name)))
    return 'invalid alias name, can only include alphabetical characters'
  const dashed = [...aliases, ...defaults]
    .flatMap(({ options = [] }) => options)
    .find(({ name }) => name.startsWith('-'))
  if (dashed) return `flag name ${dashed.name} should be in long form without dashes`
  const twice = names.find((name, index) => names.indexOf(name) !== index)
  return twice === undefined ? undefined : `duplicate alias name ${twice}`
}

/** Inserts flags before `--`. */
function withFlags(argv: readonly string[], flags: readonly string[]): readonly string[] {
  const end = argv.indexOf('--')
  return end < 0 ? [...argv, ...flags] : [...argv.slice(0, end), ...flags, ...argv.slice(end)]
}

/** The default options of a command or alias, with their error messages. */
interface Wish {
  readonly options: readonly PreferredOption[]
  readonly unknown: (flag: string) => string
  readonly refused: (option: PreferredOption) => string
}

/** Adds the default flags that the arguments do not set. */
function preferring(root: Command, argv: readonly string[], wish: Wish): readonly string[] | Problem {
  const { flags, words } = findCommand(argv, root)
  const line = parseFlags(flags, words)
  const given = 'problem' in line ? [] : line.given
  const open = wish.options.filter(({ name }) => !given.includes(name))
  for (const option of open) {
    if (!Object.hasOwn(flags, option.name)) return { problem: wish.unknown(option.name) }
    const tried = parseFlags(flags, [`--${option.name}=${option.default}`])
    if ('problem' in tried) return { problem: `${wish.refused(option)} err: ${tried.problem}` }
  }
  return withFlags(
    argv,
    open.map(({ name, default: value }) => `--${name}=${value}`),
  )
}

/** Expands an alias. During completion, only the command and prependArgs are substituted. */
function unaliased(
  root: Command,
  argv: readonly string[],
  alias: Alias,
  isUnfinished: boolean,
): readonly string[] | Problem {
  const { command, name, prependArgs = [], appendArgs = [], options = [] } = alias
  const words = command.split(' ')
  if (!commandNamed(root.commands!, words[0]!))
    return { problem: `command ${goQuote(command)} not found to set alias ${goQuote(name)}: [${command}]` }
  const begun = [...words, ...prependArgs, ...argv.slice(1)]
  if (isUnfinished) return begun
  return preferring(root, [...begun, ...appendArgs], {
    options,
    unknown: (flag) => `invalid alias flag ${flag} in alias ${root.name}`,
    refused: (option) => `could not apply value ${option.default} to flag ${option.name} in alias ${root.name}`,
  })
}

/** Applies the flag defaults of the command, which is matched by the last word of its path. */
function withDefaults(
  root: Command,
  argv: readonly string[],
  defaults: readonly PreferredDefaults[],
): readonly string[] | Problem {
  const { command: meant } = findCommand(argv, root)
  let line = argv
  for (const { command, options = [] } of defaults) {
    if (findCommand(command.split(' '), root).command.name !== meant.name) continue
    const next = preferring(root, line, {
      options,
      unknown: (flag) => `invalid flag ${flag} for command ${command}`,
      refused: (option) =>
        `could not apply override value ${option.default} to flag ${option.name} in command ${command}`,
    })
    if ('problem' in next) return next
    line = next
  }
  return line
}

export interface Preferred {
  readonly argv: readonly string[]
  /** Printed before any other output. */
  readonly warnings: string
  /** A fatal error. */
  readonly problem?: string
}

/** Applies the user's preferences to the arguments. */
export function preferred(root: Command, argv: readonly string[], client: Client, isUnfinished: boolean): Preferred {
  const failed = (problem: string): Preferred => ({
    argv,
    warnings: '',
    problem: `error occurred while applying preferences ${problem}\n`,
  })
  if (client.env.KUBECTL_KUBERC === 'false' || argv.length === 0) return { argv, warnings: '' }
  const named = namedFile(argv)
  const loaded = typeof named === 'string' ? load(client, named) : named
  if ('problem' in loaded) return failed(loaded.problem)
  const { said, warnings } = loaded
  const mistake = mistakeIn(said)
  if (mistake) return failed(mistake)
  const alias = commandNamed(root.commands!, argv[0]!) ? undefined : said.aliases.find(({ name }) => name === argv[0])
  const isLost = ({ command }: PreferredDefaults): boolean => findCommand(command.split(' '), root).command === root
  const lost = said.defaults.filter(isLost)
  const line = alias
    ? unaliased(root, argv, alias, isUnfinished)
    : isUnfinished
      ? argv
      : withDefaults(root, argv, said.defaults)
  if ('problem' in line) return failed(line.problem)
  const missing = lost.map(({ command }) => `Warning: command "${command}" not found to set kuberc override\n`)
  return { argv: line, warnings: warnings + missing.join('') }
}
