/** Finds the files and folders that the shell scripts in the steps of a Check name, without running the scripts. */

import { parseScript } from '../../../shell/parse.ts'
import type { Node, Redirect, Word } from '../../../shell/syntax.ts'
import { isWithin } from '../../../std/paths.ts'
import { clean, join } from '../../model/files/paths.ts'
import type { CheckFile, CommandStep } from '../file/check-file.ts'

/** The arguments of `helm install` or `helm upgrade` that decide what is rendered. */
export interface ReleaseArguments {
  readonly name: string | undefined
  readonly namespace: string | undefined
  readonly values: readonly string[]
}

interface PathArgument {
  readonly path: string
  /** `manifests`: kubectl reads the path. `chart`: the path is used only if it is a Helm chart. */
  readonly use: 'manifests' | 'chart' | 'any'
  /** The command fails without it. */
  readonly isRequired: boolean
  readonly release?: ReleaseArguments
}

/** `path` is relative to the folder of the Check. */
export interface NamedPath extends PathArgument {
  readonly step: CommandStep
}

const optionalPath = (path: string): PathArgument => ({ path, use: 'any', isRequired: false })

/** Stands for a part of a word whose value is known only when the step runs. */
const UNKNOWN_WORD_PART = '*'

const shellWordText = (word: Word): string =>
  word.map((part) => (part.kind === 'text' ? part.text : UNKNOWN_WORD_PART)).join('')

/** The values of flags that are written as `-f x`, `-fx`, `-f=x`, `--values x` or `--values=x`. */
const flagValues = (args: readonly string[], ...names: readonly string[]): readonly string[] =>
  args.flatMap((argument, index) => {
    if (names.includes(argument)) return args[index + 1] ?? []
    const name = names.find((flag) => argument.startsWith(flag.length === 2 ? flag : `${flag}=`))
    return name ? argument.slice(name.length).replace(/^=/, '') : []
  })

const splitCommas = (values: readonly string[]): readonly string[] => values.flatMap((value) => value.split(','))

/** The path in `key=path`, as in `--from-file`. */
const withoutKey = (value: string): string => value.slice(value.indexOf('=') + 1)

const requiredPaths = (paths: readonly string[], use: PathArgument['use'] = 'any'): readonly PathArgument[] =>
  paths.map((path) => ({ path, use, isRequired: true }))

function kubectlArguments(all: readonly string[]): readonly PathArgument[] {
  const args = all.includes('--') ? all.slice(0, all.indexOf('--')) : all
  // In `kubectl logs -f web`, the flag means --follow.
  if (args.includes('logs')) return []
  if (args.includes('cp')) return args.slice(args.indexOf('cp') + 1).map(optionalPath)
  const kustomized = args[0] === 'kustomize' ? [args[1] ?? '.'] : []
  return [
    ...requiredPaths(
      [...splitCommas(flagValues(args, '-f', '--filename')), ...flagValues(args, '-k', '--kustomize'), ...kustomized],
      'manifests',
    ),
    ...requiredPaths(splitCommas(flagValues(args, '--from-file', '--from-env-file')).map(withoutKey)),
    ...requiredPaths(flagValues(args, '--patch-file', '--cert', '--key')),
  ]
}

const READS_CHART = /^(install|upgrade|template|lint|package|show|inspect|dep|dependency|dependencies)$/

/** The common flags of helm whose value may be the next argument, which is then neither a release nor a chart. */
const TAKES_VALUE = /^(-[fno]|--(values|namespace|output|set(-\w+)?|timeout|version|repo|description))$/

function helmArguments(args: readonly string[]): readonly PathArgument[] {
  const command = args.findIndex((argument) => READS_CHART.test(argument))
  if (command < 0) return []
  const values = splitCommas(flagValues(args, '-f', '--values'))
  const operands = args.filter(
    (argument, index) => index > command && !argument.startsWith('-') && !TAKES_VALUE.test(args[index - 1]!),
  )
  const namespace = flagValues(args, '-n', '--namespace').at(-1)
  const deploys = /^(install|upgrade)$/.test(args[command]!)
  const charts = operands.map((path, index): PathArgument => {
    const release = deploys && { release: { name: operands[index - 1], namespace, values } }
    // Anything else may be the name of a release, or of a chart in a repository.
    return { path, use: 'chart', isRequired: deploys && /^\.\.?\/|^[^=]*\.tgz$/.test(path), ...release }
  })
  return [...charts, ...requiredPaths([...values, ...splitCommas(flagValues(args, '--set-file')).map(withoutKey)])]
}

/** Commands that neither read nor create a file, except through a redirection. */
const WITHOUT_FILES = /^(echo|printf|sleep|true|false|set|exit|wait|export|read|seq|date)$/

function pathArgumentsOf([name = '', ...args]: readonly string[]): readonly PathArgument[] {
  if (name === 'kubectl' || name === 'k') return kubectlArguments(args)
  if (name === 'helm') return helmArguments(args)
  if (WITHOUT_FILES.test(name) || name === 'cd') return []
  // As in `timeout 60 kubectl apply -f web.yaml`.
  const wrapped = args.findIndex((argument) => /^(kubectl|helm)$/.test(argument))
  if (wrapped >= 0) return pathArgumentsOf(args.slice(wrapped)).map((argument) => ({ ...argument, isRequired: false }))
  // A lone dot is more often the program of jq than the whole folder.
  return [...(name.includes('/') ? [name] : []), ...args]
    .filter((argument) => !/^\.*$/.test(argument))
    .map(withoutKey)
    .map(optionalPath)
}

/** After such a command, as in `helm create web && helm install web ./web`, a missing path is no error. */
function mayCreateFiles([name = '', ...args]: readonly string[]): boolean {
  if (name === 'kubectl' || name === 'k') return args.some((argument) => /^(cp|config|dump)$/.test(argument))
  if (name === 'helm') return args.some((argument) => /^(create|package|pull|fetch|--output-dir.*)$/.test(argument))
  return !(name === '' || WITHOUT_FILES.test(name) || /^(cat|grep|head|tail|wc|jq|test|\[|ls|diff)$/.test(name))
}

/** All nodes of a syntax tree in source order, also those inside substitutions. */
function nodesIn(value: unknown): readonly Node[] {
  if (typeof value !== 'object' || value === null) return []
  return [...('redirects' in value ? [value as Node] : []), ...Object.values(value).flatMap(nodesIn)]
}

/** What the commands so far have done to the shell, which all steps share. */
interface ShellState {
  /** Every folder that may be the working directory. */
  readonly folders: Set<string>
  /** The targets of output redirections. */
  readonly written: Set<string>
  /** A command may have created files whose names are unknown, so from then on no path is required. */
  mayHaveFiles: boolean
}

const MAX_FOLDERS = 20

const redirectTargets = (redirects: readonly Redirect[], kinds: RegExp): readonly string[] =>
  redirects.filter(({ kind }) => kinds.test(kind)).map(({ target }) => shellWordText(target))

function argumentsIn(node: Node, argv: readonly string[]): readonly PathArgument[] {
  const inputs = 'redirects' in node ? redirectTargets(node.redirects, /^<$/) : []
  const assigned = node.kind === 'simple' ? node.assignments.map(({ value }) => shellWordText(value)) : []
  const looped = node.kind === 'for' ? (node.words ?? []).map(shellWordText) : []
  return [...pathArgumentsOf(argv), ...requiredPaths(inputs), ...[...assigned, ...looped].map(optionalPath)]
}

/**
 * Replaces a path that has a glob or a variable with the folder before it. Returns undefined for what is not a relative
 * path of the user.
 */
function withKnownPath(argument: PathArgument): PathArgument | undefined {
  const { path } = argument
  // Standard input, a flag, a path in the terminal or of an add-on, a URL, or several lines of text.
  if (/^$|^[-~/]|^add-ons\/|:\/\/|\n/.test(path)) return undefined
  if (!/[*?[{]/.test(path)) return argument
  const folder = /^[^*?[{]*\//.exec(path)?.[0] ?? (/\.(ya?ml|json)$/.test(path) ? '.' : undefined)
  return folder === undefined
    ? undefined
    : { path: folder, use: argument.use === 'chart' ? 'any' : argument.use, isRequired: false }
}

/** `mustSucceed`: the command always runs, and the step fails if it does. */
function pathsOfNode(node: Node, mustSucceed: boolean, shell: ShellState): readonly PathArgument[] {
  const argv = node.kind === 'simple' ? node.words.map(shellWordText) : []
  const folders = [...shell.folders]
  const found = argumentsIn(node, argv)
    .flatMap((argument) => withKnownPath(argument) ?? [])
    .flatMap((argument) =>
      folders.map((folder) => {
        const path = join(folder, argument.path)
        const isWritten = [...shell.written].some((output) => path === '.' || isWithin(output, path))
        return {
          ...argument,
          path,
          isRequired: argument.isRequired && mustSucceed && !shell.mayHaveFiles && !isWritten,
        }
      }),
    )
  const outputs = 'redirects' in node ? redirectTargets(node.redirects, /^>[>|]?$/) : []
  for (const output of outputs) shell.written.add(clean(output))
  // It is not known which file `> $name` or `> ~/web.yaml` writes, relative to the working directory.
  shell.mayHaveFiles ||= mayCreateFiles(argv) || outputs.some((output) => /[*~]|^\/home/.test(output))
  // A `cd` to a literal relative path may or may not run, so the earlier folders remain possible.
  if (argv[0] === 'cd' && /^[^-~/*][^*]*$/.test(argv[1] ?? '') && folders.length < MAX_FOLDERS)
    for (const folder of folders) shell.folders.add(join(folder, argv[1]!))
  return found
}

/** Finds manifests also where the syntax tree has only a string, as in `sh -c '...'`. */
const MANIFEST_FILE = /(?<![\w./-])[\w.][\w./-]*\.(?:ya?ml|json)\b/g

function pathsOfStep(step: CommandStep, shell: ShellState): readonly PathArgument[] {
  const parsed = parseScript(step.run)
  const script = 'script' in parsed ? parsed.script : []
  const unconditional = new Set(
    script
      .filter(({ pipelines }) => pipelines.every(({ after, pipeline }) => after !== '||' && !pipeline.negated))
      .flatMap(({ pipelines }) => pipelines.flatMap(({ pipeline }) => pipeline.commands)),
  )
  const mentioned = (step.run.match(MANIFEST_FILE) ?? []).flatMap(
    (path) => withKnownPath(optionalPath(clean(path))) ?? [],
  )
  return [
    ...nodesIn(script).flatMap((node) => pathsOfNode(node, !step.mayFail && unconditional.has(node), shell)),
    ...mentioned,
  ]
}

export const commandsOf = ({ steps }: Pick<CheckFile, 'steps'>): readonly CommandStep[] =>
  steps.filter((step) => 'run' in step)

/** Add-ons are in every home directory already, and so are left out. */
export function pathsInSteps(check: Pick<CheckFile, 'steps'>): readonly NamedPath[] {
  const shell: ShellState = { folders: new Set(['.']), written: new Set(), mayHaveFiles: false }
  return commandsOf(check).flatMap((step) => pathsOfStep(step, shell).map((argument) => ({ ...argument, step })))
}

/** The commands of all steps, as one text. */
export const scriptOf = (check: CheckFile): string =>
  commandsOf(check)
    .map(({ run }) => run)
    .join('\n')
