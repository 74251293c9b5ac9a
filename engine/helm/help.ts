/**
 * Generates help output from the command definitions. The descriptions are kubefold's own; usage lines, commands and
 * flags match upstream.
 *
 * Upstream: github.com/spf13/cobra
 */
import type { Flag, Flags } from '../kubectl/flags.ts'
import type { HelmCommand } from './context.ts'

const TYPES: Readonly<Record<Flag['kind'], string>> = {
  string: 'string',
  bool: '',
  int: 'int',
  int32: 'int32',
  int64: 'int',
  duration: 'duration',
  stringSlice: 'strings',
  stringArray: 'stringArray',
  pairs: 'stringToString',
}

function flagsText(flags: Flags): string {
  const visible = Object.keys(flags)
    .filter((name) => !flags[name]!.deprecated && !flags[name]!.notModelled)
    .sort()
  const left = visible.map((name) => {
    const { short, kind } = flags[name]!
    return `  ${short ? `-${short}, ` : '    '}--${name}${TYPES[kind] && ` ${TYPES[kind]}`}`
  })
  const width = Math.max(...left.map((text) => text.length)) + 3
  const lines = visible.map((name, at) => {
    const { help, default: defaultValue } = flags[name]!
    return `${left[at]!.padEnd(width)}${help}${defaultValue ? ` (default ${defaultValue})` : ''}\n`
  })
  return lines.join('')
}

function commandsText(commands: readonly HelmCommand[]): string {
  const width = Math.max(...commands.map(({ name }) => name.length), 11)
  return commands.map(({ name, short }) => `  ${name.padEnd(width)} ${short}\n`).join('')
}

export function helpText(path: string, command: HelmCommand, globalFlags: Flags): string {
  const { name, aliases = [], usage, short, flags, commands } = command
  const own: Flags = { ...flags, help: { kind: 'bool', short: 'h', help: `help for ${name}` } }
  const line = commands ? `${path} [command]` : `${path}${usage && ` ${usage}`} [flags]`
  return [
    `${short}\n\nUsage:\n  ${line}\n`,
    aliases.length > 0 ? `\nAliases:\n  ${[name, ...aliases].join(', ')}\n` : '',
    commands ? `\nAvailable Commands:\n${commandsText(commands)}` : '',
    `\nFlags:\n${flagsText(own)}`,
    `\nGlobal Flags:\n${flagsText(globalFlags)}`,
    commands ? `\nUse "${path} [command] --help" for more information about a command.\n` : '',
  ].join('')
}
