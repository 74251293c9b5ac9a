/**
 * `kubectl kuberc`: views and edits the kuberc preferences file.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/cmd/kuberc
 */
import { goJsonOf } from '../../std/go-value.ts'
import type { TreeMap } from '../../std/tree.ts'
import { formatYaml } from '../../std/yaml.ts'
import type { Command, Ending, Invocation } from '../command.ts'
import type { Flags } from '../flags.ts'
import { type Alias, ownFile, type Preferences, type PreferredDefaults, readPreferences } from '../preferences.ts'
import { PRINT_FLAGS } from '../printers/output.ts'
import { type Refusal, refuse } from '../refusal.ts'
import { say } from '../session.ts'

const FILE: Flags = { kuberc: { kind: 'string', help: 'The file with the preferences.' } }

const fileOf = ({ flags, session }: Invocation): string =>
  flags.text('kuberc') || session.client.env.KUBERC || ownFile(session.client)

function stored(invocation: Invocation): Preferences | undefined {
  const text = invocation.session.client.files.read(fileOf(invocation))
  return text === undefined ? undefined : readPreferences(String(text))?.said
}

/** Serializes options in Go's field order and omits an empty list. */
const written = ({ options = [] }: PreferredDefaults) =>
  options.length > 0 && { options: options.map(({ name, default: value }) => ({ name, default: value })) }

function documentOf({ defaults, aliases }: Preferences, none: null | readonly [] = null): TreeMap {
  const alias = ({ name, command, prependArgs, appendArgs, options }: Alias) => ({
    name,
    command,
    ...(prependArgs?.length && { prependArgs }),
    ...(appendArgs?.length && { appendArgs }),
    ...written({ command, options: options ?? [] }),
  })
  return {
    kind: 'Preference',
    apiVersion: 'kubectl.config.k8s.io/v1beta1',
    defaults: defaults.length > 0 ? defaults.map((one) => ({ command: one.command, ...written(one) })) : none,
    aliases: aliases.length > 0 ? aliases.map(alias) : none,
  }
}

const GENERATE = 'Would you like to generate a default kuberc file with recommended options? (y/N): '

function view(invocation: Invocation): Ending {
  const { flags, session } = invocation
  const said = stored(invocation)
  if (!said) say(session, `kuberc file not found at ${fileOf(invocation)}\n${GENERATE}`)
  else if (flags.text('output') === 'json')
    say(session, `${goJsonOf(documentOf(said, []), { indent: '    ', keepOrder: true })}\n`)
  else say(session, formatYaml(documentOf(said, [])))
  return undefined
}

const SECTIONS = ['defaults', 'aliases', 'credentialplugin']

function problemWith({ flags }: Invocation): Refusal | undefined {
  const section = flags.text('section')
  if (!SECTIONS.includes(section))
    return refuse(`--section must be "defaults", "aliases", or "credentialplugin", got: ${section}`)
  if (section === 'credentialplugin') return refuse('programs that fetch credentials are not modelled')
  if (!flags.text('command')) return refuse('--command is required when --section=aliases or --section=defaults')
  if (section === 'aliases' && !flags.text('name')) return refuse('--name is required when --section=aliases')
  const odd = flags.list('option').find((text) => !text.includes('='))
  return odd === undefined ? undefined : refuse(`invalid option format "${odd}", expected flag=value`)
}

const optionsOf = ({ flags }: Invocation): PreferredDefaults['options'] =>
  flags.list('option').map((text) => {
    const at = text.indexOf('=')
    return { name: text.slice(0, at), default: text.slice(at + 1) }
  })

/** Replaces the matching entry, or appends the entry if none matches. */
const placed = <T>(list: readonly T[], entry: T, isSame: (other: T) => boolean): readonly T[] =>
  list.some(isSame) ? list.map((other) => (isSame(other) ? entry : other)) : [...list, entry]

function changed(invocation: Invocation, { defaults, aliases }: Preferences): Preferences | Refusal {
  const { flags } = invocation
  const entry: PreferredDefaults = { command: flags.text('command'), options: optionsOf(invocation)! }
  if (flags.text('section') === 'defaults') {
    const isSame = ({ command }: PreferredDefaults): boolean => command === entry.command
    return defaults.some(isSame) && !flags.on('overwrite')
      ? refuse(`defaults for command "${entry.command}" already exist, use --overwrite to replace`)
      : { defaults: placed(defaults, entry, isSame), aliases }
  }
  const name = flags.text('name')
  const alias = { ...entry, name, prependArgs: flags.list('prependarg'), appendArgs: flags.list('appendarg') }
  const isSame = (other: Alias): boolean => other.name === name
  return aliases.some(isSame) && !flags.on('overwrite')
    ? refuse(`alias "${name}" already exists, use --overwrite to replace`)
    : { defaults, aliases: placed(aliases, alias, isSame) }
}

function set(invocation: Invocation): Ending {
  const problem = problemWith(invocation)
  if (problem) return problem
  const after = changed(invocation, stored(invocation) ?? { defaults: [], aliases: [] })
  if ('refused' in after) return after
  const file = fileOf(invocation)
  invocation.session.client.files.write(file, formatYaml(documentOf(after)))
  say(invocation.session, `Updated ${file}\n`)
  return undefined
}

const viewCommand: Command = {
  name: 'view',
  usage: '',
  short: 'Display the current kuberc configuration',
  flags: {
    ...PRINT_FLAGS,
    ...FILE,
    output: { kind: 'string', short: 'o', default: 'yaml', help: 'Output format.' },
  },
  run: view,
}

const setCommand: Command = {
  name: 'set',
  usage: '--section (defaults|aliases) --command COMMAND',
  short: 'Set values in the kuberc configuration',
  flags: {
    'allowlist-entry': { kind: 'stringArray', help: 'Programs that may fetch credentials.' },
    appendarg: { kind: 'stringArray', help: 'Arguments to append.' },
    command: { kind: 'string', help: 'The command to configure.' },
    ...FILE,
    name: { kind: 'string', help: 'The name of an alias.' },
    option: { kind: 'stringArray', help: 'A flag with its value.' },
    overwrite: { kind: 'bool', help: 'Replace an existing entry.' },
    policy: { kind: 'string', help: 'Which programs may fetch credentials.' },
    prependarg: { kind: 'stringArray', help: 'Arguments to prepend.' },
    section: { kind: 'string', required: true, help: 'defaults or aliases.' },
  },
  run: set,
}

export const kubercCommand: Command = {
  name: 'kuberc',
  usage: 'SUBCOMMAND',
  short: 'Manage kuberc configuration files',
  group: 'Other Commands',
  help: 'Preferences of kubectl itself: defaults of flags, and aliases.',
  flags: {},
  commands: [setCommand, viewCommand],
}
