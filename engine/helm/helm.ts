/**
 * The helm entry point: parses the command line and runs the command against a `Client`. It shares kubectl's kubeconfig
 * handling and REST client.
 *
 * If an interrupted command starts to roll its release back, the rollback runs to the end, even under `timeout -k`. A
 * shell that is killed while it runs Helm exits only after Helm has finished.
 *
 * Upstream: helm.sh/helm/v4/cmd/helm, pkg/cmd/root.go
 * Left out: plugins, provenance signatures, OCI registries and shell completion.
 */

import type { Client } from '../kubectl/client.ts'
import type { Progress } from '../kubectl/command.ts'
import { findCommand, firstPositionalIndex } from '../kubectl/find-command.ts'
import { type FlagValues, parseFlags } from '../kubectl/flags.ts'
import type { CaughtSignal, Outcome, RunningCommand } from '../kubectl/outcome.ts'
import { emptyOutput, writeStdout } from '../kubectl/session.ts'
import { suggestions } from '../kubectl/suggest.ts'
import { catchTemplateError, catchTemplateOrLimitError, fail, isTemplateError } from '../lang/go-template/errors.ts'
import { optionError, subcommandError } from '../shell/options/not-modelled.ts'
import { goQuote } from '../std/go-text.ts'
import { raiseRefusal } from '../std/notice.ts'
import { getOwn } from '../std/own.ts'
import type { ActionState } from './action.ts'
import { CHART_COMMANDS } from './commands/charts.ts'
import { INSPECT_COMMANDS } from './commands/inspect.ts'
import { RELEASE_COMMANDS } from './commands/releases.ts'
import type { HelmCommand, HelmContext, HelmContinuation } from './context.ts'
import { CONNECTION_NAMES, GLOBAL_FLAGS } from './flags.ts'
import { helpText } from './help.ts'
import { HELM_VERSION, KUBE_CLIENT_VERSION } from './version.ts'

const version = ({ flags, session }: HelmContext): void =>
  writeStdout(
    session,
    flags.on('short')
      ? `${HELM_VERSION}\n`
      : `version.BuildInfo{Version:"${HELM_VERSION}", GitCommit:"", GitTreeState:"clean", GoVersion:"go1.26.3", KubeClientVersion:"${KUBE_CLIENT_VERSION}"}\n`,
  )

function environment({ args, session, flags }: HelmContext): void {
  const home = session.client.env.HOME ?? ''
  const lines = {
    HELM_BIN: 'helm',
    HELM_CACHE_HOME: `${home}/.cache/helm`,
    HELM_CONFIG_HOME: `${home}/.config/helm`,
    HELM_DATA_HOME: `${home}/.local/share/helm`,
    HELM_NAMESPACE: flags.text('namespace') || 'default',
    HELM_REPOSITORY_CONFIG: `${home}/.config/helm/repositories.yaml`,
  }
  const [name] = args
  const all = Object.entries(lines).map(([key, value]) => `${key}="${value}"\n`)
  writeStdout(session, name === undefined ? all.join('') : `${getOwn<string>(lines, name) ?? ''}\n`)
}

const COMMANDS: readonly HelmCommand[] = [
  ...CHART_COMMANDS,
  ...INSPECT_COMMANDS,
  ...RELEASE_COMMANDS,
  {
    name: 'env',
    usage: '',
    short: 'helm client environment information',
    argCount: [0, 1],
    flags: {},
    run: environment,
  },
  {
    name: 'version',
    usage: '',
    short: 'print the helm version information',
    argCount: [0, 0],
    flags: { short: { kind: 'bool', help: 'print only the version number' } },
    run: version,
  },
]

export const ROOT: HelmCommand = {
  name: 'helm',
  usage: '',
  short: 'The Kubernetes package manager',
  argCount: [0, 0],
  flags: {},
  commands: [...COMMANDS].sort((a, b) => (a.name < b.name ? -1 : 1)),
}

const formatArgCount = (count: number): string => `${count} argument${count === 1 ? '' : 's'}`

function validateArgCount([min, max]: HelmCommand['argCount'], count: number): string | undefined {
  if (count >= min && count <= max) return undefined
  if (max === 0) return 'accepts no arguments'
  if (min === max) return `requires ${formatArgCount(min)}`
  return count < min ? `requires at least ${formatArgCount(min)}` : `accepts at most ${formatArgCount(max)}`
}

export const usageLine = (path: string, { usage }: HelmCommand): string => `${path}${usage && ` ${usage}`} [flags]`

function checkArguments(path: string, command: HelmCommand, args: readonly string[]): void {
  if (command === ROOT && args.length > 0) {
    const similar = suggestions(
      args[0]!,
      COMMANDS.map(({ name }) => name),
    )
    const hint = similar.length > 0 ? `\n\nDid you mean this?\n${similar.map((name) => `\t${name}\n`).join('')}` : ''
    fail(`unknown command ${goQuote(args[0]!)} for "helm"${hint}\nRun 'helm --help' for usage.`)
  }
  const error = validateArgCount(command.argCount, args.length)
  if (error) fail(`${goQuote(path)} ${error}\n\nUsage:  ${usageLine(path, command)}`)
}

/** Adapts Helm's flags to the names that kubectl's connection code reads. */
function connectionFlags(flags: FlagValues): FlagValues {
  const helmNameOf = (name: string): string | undefined => CONNECTION_NAMES[name]
  const defaults: Readonly<Record<string, string>> = { 'cache-dir': '$HOME/.kube/cache', 'request-timeout': '0' }
  return {
    ...flags,
    text: (name) => (helmNameOf(name) ? flags.text(helmNameOf(name)!) : (defaults[name] ?? '')),
    list: (name) => (helmNameOf(name) ? flags.list(helmNameOf(name)!) : []),
    isSet: () => false,
    on: () => false,
  }
}

function prepareCommand(argv: readonly string[], client: Client): readonly [HelmCommand, string, HelmContext] | string {
  const { command, path, args: words, flags } = findCommand(argv, ROOT, 'helm', GLOBAL_FLAGS)
  const line = parseFlags(flags, words)
  const subcommand = command.commands && words[firstPositionalIndex(flags, words)]
  const missing = subcommand === undefined ? '' : subcommandError(path, subcommand, '')
  if (missing) return fail(missing)
  if ('problem' in line) return fail(line.unknown ? optionError(path, line.unknown, line.problem) : line.problem)
  if (line.help || (command.commands && (command !== ROOT || line.args.length === 0)))
    return helpText(path, command, GLOBAL_FLAGS)
  checkArguments(path, command, line.args)
  const unsupported = line.provided.find((name) => flags[name]?.notModelled)
  if (unsupported) fail(raiseRefusal(`--${unsupported} is not modelled: ${flags[unsupported]!.notModelled}`))
  const session = {
    client,
    commandPath: path,
    flags: connectionFlags(line.values),
    output: emptyOutput(),
    state: {},
    agent: `Helm/${HELM_VERSION.slice(1)}`,
  }
  for (const name of line.provided.filter((given) => flags[given]?.deprecated))
    session.output.err += `Flag --${name} has been deprecated, ${flags[name]!.deprecated}\n`
  return [command, path, { session, args: line.args, flags: line.values }]
}

function outcomeOf(ctx: HelmContext, argv: readonly string[], run: () => unknown): Outcome {
  const result = catchTemplateOrLimitError(() => [run()] as const)
  const { out, err, errorsFirst } = ctx.session.output
  const first = errorsFirst ? ({ errorsFirst: true } as const) : {}
  if (isTemplateError(result)) return { out, err: `${err}Error: ${result.message}\n`, code: 1, ...first }
  const continuation = result[0] as HelmContinuation | undefined
  if (!continuation) return { out, err, code: 0, ...first }
  return {
    out,
    err,
    ...first,
    running: { argv, progress: continuation.progress, resumeAfter: continuation.resumeAfter },
  }
}

function start(argv: readonly string[], client: Client, progress?: Progress): Outcome {
  const prepared = catchTemplateError(() => ({ result: prepareCommand(argv, client) }))
  if (isTemplateError(prepared)) return { out: '', err: `Error: ${prepared.message}\n`, code: 1 }
  if (typeof prepared.result === 'string') return { out: prepared.result, err: '', code: 0 }
  const [command, , ctx] = prepared.result
  if (progress) ctx.session.output.err = ''
  return outcomeOf(ctx, argv, () => (progress ? command.resume?.(ctx, progress) : command.run?.(ctx)))
}

/** Runs one command line, without the word `helm`. */
export const helm = (argv: readonly string[], client: Client): Outcome => start(argv, client)

/** Resumes a running command. */
export const resumeHelm = (running: RunningCommand, client: Client): Outcome =>
  start(running.argv, client, running.progress)

/**
 * Delivers SIGINT or SIGTERM. Only `helm install` and `helm upgrade` catch them. Returns undefined for the other
 * commands, which end at once and leave their release as it is, such as `pending-rollback`.
 */
export function signalHelm(running: RunningCommand): CaughtSignal | undefined {
  const action = running.progress as Partial<ActionState>
  const catches =
    action.actionType === 'install' || action.actionType === 'upgrade' || action.rollbackCause !== undefined
  if (!catches) return undefined
  const out = action.isCancelled ? '' : `Release ${action.name} has been cancelled.\n`
  return { out, running: { ...running, progress: { ...action, isCancelled: true } } }
}
