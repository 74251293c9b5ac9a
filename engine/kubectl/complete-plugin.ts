/**
 * Shell completion for plugins. Arguments are completed by a companion executable: `kubectl_complete-shop` for
 * `kubectl-shop`.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/cmd/plugin/plugin_completion.go
 */
import type { Client } from './client.ts'
import type { Command, ProgramResult } from './command.ts'
import { type Completion, completionOutcome, NO_FILES } from './completion.ts'
import { commandNamed } from './find-command.ts'
import type { Outcome, RunningCommand } from './outcome.ts'
import { baseName } from './paths.ts'

export const withDescription = (name: string, description: string): string => `${name}\t${description}`

/** Plugins do not inherit the global flags. */
export const CLEARED_FLAGS_MESSAGE = '[Debug] Cleared global flags for plugin completion\n'

/** The command path of each plugin: `kubectl-deep-er_and` is `deep er-and`. */
const pluginPaths = ({ programs }: Client): readonly (readonly string[])[] =>
  (programs?.() ?? [])
    .map(baseName)
    .filter((name) => name.startsWith('kubectl-'))
    .map((name) => name.split('-').slice(1))
    .map((words) => words.map((word) => word.replaceAll('_', '-')))

/** The distinct subcommands that plugins add under a command path. */
export function pluginCommands(
  { commands = [] }: Command,
  path: readonly string[],
  client: Client,
): readonly { readonly name: string; readonly short: string }[] {
  const children = pluginPaths(client).filter((words) => path.every((word, index) => words[index] === word))
  const names = new Set(children.flatMap((words) => words[path.length] ?? []))
  return [...names]
    .filter((name) => path.length > 0 || !commandNamed(commands, name))
    .map((name) => ({ name, short: `The command ${name} is a plugin installed by the user` }))
}

/** The number of leading words that name a plugin. */
function pluginDepth(root: Command, words: readonly string[], client: Client): number {
  const isNamed = (depth: number): boolean =>
    pluginCommands(root, words.slice(0, depth), client).some(({ name }) => name === words[depth])
  let depth = 0
  while (depth < words.length && isNamed(depth)) depth++
  return depth
}

/** Completes a line that starts with a plugin's name. Returns undefined for other lines. */
export function completePluginLine(
  root: Command,
  words: readonly string[],
  client: Client,
  withDescriptions: boolean,
): Outcome | undefined {
  const before = words.slice(0, -1)
  const prefix = words.at(-1) ?? ''
  const depth = pluginDepth(root, before, client)
  if (depth === 0) return undefined
  const children = depth < before.length ? [] : pluginCommands(root, before, client)
  const candidates = children
    .filter(({ name }) => name.startsWith(prefix))
    .map(({ name, short }) => withDescription(name, short))
  const name = before
    .slice(0, depth)
    .map((word) => word.replaceAll('-', '_'))
    .join('-')
  const helper = `kubectl_complete-${name}`
  const err = `${CLEARED_FLAGS_MESSAGE}[Debug] About to look for: ${helper}\n`
  const program = client.programs?.().find((path) => baseName(path) === helper)
  if (program === undefined) {
    const missing = `[Debug] Plugin kubectl-${name} does not provide a matching completion executable\n`
    return completionOutcome({ candidates, directive: 0 }, err + missing, withDescriptions)
  }
  const args = words.slice(depth)
  return {
    out: '',
    err: `${err}[Debug] About to call: ${program} ${args.join(' ')}\n`,
    running: {
      argv: [withDescriptions ? '__complete' : '__completeNoDesc', ...words],
      progress: { candidates },
      resumeAfter: 0,
      runs: [program, ...args],
    },
  }
}

/** Parses the completion executable's output. The last line can be a directive. */
function parseCompletionOutput({ code, output }: ProgramResult): Completion {
  const lines = code === 0 ? output.split('\n').filter((line) => line !== '') : []
  const directiveMatch = /^:(\d+)$/.exec(lines.at(-1) ?? '')
  return directiveMatch
    ? { candidates: lines.slice(0, -1), directive: Number(directiveMatch[1]) }
    : { candidates: lines, directive: 0 }
}

export function finishPluginCompletion({ argv, progress }: RunningCommand, ended: ProgramResult | undefined): Outcome {
  const { candidates: words, directive } = ended
    ? parseCompletionOutput(ended)
    : { candidates: [], directive: NO_FILES }
  const { candidates } = progress as { readonly candidates: readonly string[] }
  return completionOutcome({ candidates: [...candidates, ...words], directive }, '', argv[0] === '__complete')
}
