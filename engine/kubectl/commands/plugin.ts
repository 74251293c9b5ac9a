/**
 * `kubectl plugin list`: lists the executables on the PATH whose names start with `kubectl-`.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/cmd/plugin
 */
import { goQuote } from '../../std/go-text.ts'
import type { Command, CommandResult, Invocation } from '../command.ts'
import { kubectlError } from '../errors.ts'
import { baseName } from '../paths.ts'
import { writeStderr, writeStdout } from '../session.ts'
import { BUILT_IN_COMMAND_NAMES } from './names.ts'

const ALLOWS_SUBCOMMAND_PLUGINS = ['create']

/** Returns a warning if a built-in command shadows the plugin, which then never runs. */
function shadowWarning(path: string): string | undefined {
  const [, ...segments] = baseName(path).split('-')
  const isShadowed =
    BUILT_IN_COMMAND_NAMES.includes(segments[0]!) &&
    (segments.length === 1 || ALLOWS_SUBCOMMAND_PLUGINS.includes(segments[0]!))
  return isShadowed
    ? `warning: ${baseName(path)} overwrites existing command: ${goQuote(`kubectl ${segments[0]}`)}`
    : undefined
}

function run({ flags, session }: Invocation): CommandResult {
  const plugins = (session.client.programs?.() ?? []).filter((path) => baseName(path).startsWith('kubectl-'))
  if (plugins.length === 0) return kubectlError('error: unable to find any kubectl plugins in your PATH\n')
  writeStdout(session, 'The following compatible plugins are available:\n\n')
  let warnings = 0
  for (const path of plugins) {
    writeStdout(session, `${flags.on('name-only') ? baseName(path) : path}\n`)
    const warning = shadowWarning(path)
    if (warning === undefined) continue
    warnings++
    writeStderr(session, `  - ${warning}\n`)
  }
  if (warnings === 0) return undefined
  return kubectlError(
    warnings === 1 ? 'error: one plugin warning was found\n' : `error: ${warnings} plugin warnings were found\n`,
  )
}

const list: Command = {
  name: 'list',
  usage: '[flags]',
  short: "List all visible plugin executables on a user's PATH",
  examples: ['kubectl plugin list', 'kubectl plugin list --name-only'],
  flags: { 'name-only': { kind: 'bool', help: 'Print only the names, without paths.' } },
  run,
}

export const pluginCommand: Command = {
  name: 'plugin',
  usage: '[flags]',
  short: 'Provides utilities for interacting with plugins',
  group: 'Other Commands',
  help: 'A plugin is any program called kubectl-NAME on the PATH; it runs as `kubectl NAME`.',
  examples: ['kubectl plugin list'],
  flags: {},
  commands: [list],
}
