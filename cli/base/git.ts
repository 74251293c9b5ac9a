/** Runs git's read-only commands in the checked repository, without any program or download that its settings ask for. */
import { spawnSync } from 'node:child_process'
import { devNull } from 'node:os'
import { dirname, join } from 'node:path'
import { toPlatformPath } from '../../engine/check/load/files/read-gate.ts'
import { shellWord } from '../../engine/std/shell-word.ts'
import { UsageError } from '../arguments/command.ts'

/** The output, or the reason that git gave for failing. */
export type GitResult = { readonly output: Buffer } | { readonly failure: string }

const MAX_OUTPUT = 1024 ** 3

/** Variables that select another repository, as they do in a hook. */
const DROPPED = /^GIT_(DIR|WORK_TREE|INDEX_FILE|COMMON_DIR|PREFIX|NAMESPACE|SHALLOW_FILE|\w*OBJECT_DIR\w*|TRACE\w*)$/

const environment = (): NodeJS.ProcessEnv => ({
  ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !DROPPED.test(name))),
  // A partial clone would download the objects that it lacks. Older versions of git know only the second variable.
  GIT_NO_LAZY_FETCH: '1',
  GIT_ALLOW_PROTOCOL: '',
  GIT_NO_REPLACE_OBJECTS: '1',
  GIT_OPTIONAL_LOCKS: '0',
  LC_ALL: 'C',
})

/** A temporary folder that replaces the work tree and holds its own index, so that git writes nothing to the repository. */
export interface ScratchCheckout {
  readonly gitFolder: string
  readonly folder: string
}

/** Git would write the shared part of a split index to its own folder. */
const SCRATCH_SETTINGS = ['core.splitIndex=false', 'core.sparseCheckout=false']

const scratchVariables = ({ gitFolder, folder }: ScratchCheckout): NodeJS.ProcessEnv => ({
  GIT_DIR: gitFolder,
  GIT_WORK_TREE: folder,
  GIT_INDEX_FILE: join(folder, '.index'),
})

/** `root` is the real path of a work tree. */
export function tryGit(root: string, args: readonly string[], input = '', scratch?: ScratchCheckout): GitResult {
  const settings = ['core.fsmonitor=', `core.hooksPath=${devNull}`, 'safe.bareRepository=explicit']
  if (scratch) settings.push(...SCRATCH_SETTINGS)
  const env = { ...environment(), ...(scratch && scratchVariables(scratch)) }
  const { error, status, stdout, stderr } = spawnSync(
    'git',
    ['-C', scratch?.folder ?? toPlatformPath(root), ...settings.flatMap((setting) => ['-c', setting]), ...args],
    // Windows looks for a program in the working directory first, where the repository could have put one.
    { cwd: dirname(process.execPath), env, input, maxBuffer: MAX_OUTPUT, windowsHide: true },
  )
  if ((error as NodeJS.ErrnoException | undefined)?.code === 'ENOENT')
    throw new UsageError('--base with a git ref needs git, which is not on the PATH. Install it, or name a folder')
  if (status === 0) return { output: stdout }
  const reason = /^(?:fatal|error): (.*)/m.exec(String(stderr))?.[1] ?? error?.message ?? 'it gave no reason'
  if (/dubious ownership|unsafe repository/.test(reason))
    throw new UsageError(
      `--base: git refuses to read ${toPlatformPath(root)}, because another user owns it. If you trust it, run:\n  git config --global --add safe.directory ${shellWord(toPlatformPath(root))}`,
    )
  return { failure: reason }
}

export function runGit(root: string, args: readonly string[], input = '', scratch?: ScratchCheckout): Buffer {
  const result = tryGit(root, args, input, scratch)
  if ('output' in result) return result.output
  throw new UsageError(`--base: \`git ${args[0]}\` failed in ${toPlatformPath(root)}: ${result.failure}`)
}

/** The trimmed output, or undefined if the command fails. */
export function gitAnswer(root: string, args: readonly string[]): string | undefined {
  const result = tryGit(root, args)
  return 'output' in result ? String(result.output).trim() : undefined
}

/** To compare or convert a file, git runs its filter driver, which is a program that the repository chooses. */
export interface GitWithoutDrivers {
  /** The names of the drivers that are turned off. */
  readonly drivers: ReadonlySet<string>
  /** Undefined if the command fails, or a driver cannot be turned off. */
  readonly run: (args: readonly string[], input?: string, scratch?: ScratchCheckout) => Buffer | undefined
}

export function gitWithoutDrivers(root: string): GitWithoutDrivers {
  const keys = gitAnswer(root, ['config', '--name-only', '--get-regexp', '^filter\\.'])?.split('\n') ?? []
  const canTurnOff = keys.every((key) => /^[\w.-]+$/.test(key))
  const flags = keys.flatMap((key) => ['-c', `${key}=`])
  return {
    drivers: new Set(keys.map((key) => key.slice('filter.'.length, key.lastIndexOf('.')))),
    run(args, input, scratch) {
      const result = canTurnOff ? tryGit(root, [...flags, ...args], input, scratch) : undefined
      return result && 'output' in result ? result.output : undefined
    },
  }
}

/** The path that ends a record of `git ls-files`, and the fields before it. */
export const splitAtTab = (record: string): readonly [path: string, fields: string] => [
  record.slice(record.indexOf('\t') + 1),
  record.slice(0, record.indexOf('\t')),
]

export const recordsOf = (output: Buffer, separator = '\0'): readonly string[] =>
  String(output)
    .split(separator)
    .filter((record) => record !== '')

/** A command for the user, on a line of its own. It works in the current working directory. */
export function commandLine(root: string, isHere: boolean, args: readonly string[]): string {
  const argv = ['git', ...(isHere ? [] : ['-C', toPlatformPath(root)]), ...args]
  return `\n  ${argv.map(shellWord).join(' ')}`
}
