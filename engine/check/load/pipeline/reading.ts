/** The state of reading one pipeline file, with the scripts and Makefiles that it calls. */

import type { Stack } from '../../../shell/limits.ts'
import type { Node } from '../../../shell/syntax.ts'
import type { ImageBuild } from '../../model/applications/built-program.ts'
import type { CreatedObject, RemoteInstall, SourceCommand } from '../../model/files/pipeline.ts'
import type { NamedSetFlag } from '../../model/files/set-flags.ts'
import type { Doubt, Reach } from '../../model/findings/doubt.ts'
import type { Place } from '../../model/findings/finding.ts'
import { startOf } from '../files/positions.ts'
import { type Origin, type Repository, treePath } from './repository.ts'
import { unknown } from './unknowns.ts'

/** A source as a command names it. Its texts may have unknowns, and its paths have not been looked up. */
export interface NamedSource {
  readonly place: Place
  readonly name: string
  readonly type: SourceCommand['type']
  readonly origin: Origin
  readonly path: string
  readonly isRecursive?: boolean | undefined
  readonly isDryRun?: boolean | undefined
  readonly isEdited?: boolean | undefined
  readonly isGuess?: boolean | undefined
  readonly doubts?: readonly Doubt[] | undefined
  readonly namespace?: string | undefined
  readonly requiresNamespace?: boolean | undefined
  readonly release?: string | undefined
  readonly values?: readonly string[] | undefined
  readonly set?: readonly NamedSetFlag[] | undefined
  readonly hasUnknownValues?: boolean | undefined
  readonly variables?: Readonly<Record<string, string>> | undefined
}

/** A part of what a command writes to a pipe or a file. A `file` is the text of a file, and a `render` the output of Helm or kustomize. */
export type Output =
  | { readonly type: 'text'; readonly text: string }
  | { readonly type: 'file' | 'render'; readonly source: NamedSource }
  | { readonly type: 'object'; readonly object: CreatedObject }
  | { readonly type: 'download' }

/** One of the states that a shell may be in. A variable that it lacks is unknown. */
export interface Shell {
  readonly variables: Map<string, string>
  folder: string
}

/** A place in a pipeline file. */
export interface Position {
  readonly file: string
  readonly line: number
}

/** What has happened so far in one checkout; see `jobs.ts`. */
interface Job {
  /** The number of commands that were recorded before it. */
  readonly firstCommand: number
  /** The files and folders that may have been changed, in order. */
  readonly changes: { readonly path: string; readonly doubt: Doubt }[]
}

/** A command whose words have been expanded. */
export interface Call extends Position {
  readonly reading: Reading
  readonly job: Job
  /** The reasons to doubt any deploy command in this place, such as the branch that it is on. */
  readonly doubtReasons: readonly string[]
  readonly shell: Shell
  /** The program and its arguments. */
  readonly words: readonly string[]
  readonly input: readonly Output[]
}

interface ShellFunction extends Position {
  readonly body: Node
  isCalled: boolean
}

/** Commands run other commands, scripts and Makefiles. They reach their readers through this, because those import the commands. */
export interface Readers {
  readonly command: (call: Call) => readonly Output[]
  /** Reads shell code in the call's shell. `line` is that of its first line. */
  readonly script: (call: Call, text: string) => readonly Output[]
  readonly make: (call: Call) => void
}

export interface Reading {
  /** The path in the `FileTree` of the file with which it began. */
  readonly file: string
  readonly repository: Repository
  readonly readers: Readers
  readonly commands: SourceCommand[]
  /** The positions in `commands` of those to which a `make` command has led. */
  readonly calledByMake: Set<number>
  readonly createdObjects: CreatedObject[]
  readonly remoteInstalls: RemoteInstall[]
  /** Set if the file is read for the images that it builds. */
  readonly builds?: ImageBuild[] | undefined
  /** What commands have written: by the absolute path of a file, or by the unknown that stands for the output of `$(…)`. */
  readonly written: Map<string, readonly Output[]>
  /** The paths that a program edits in place, with what it can change in each. */
  readonly edited: Map<string, Reach | undefined>
  readonly functions: Map<string, ShellFunction>
  /** The files that were read as a part of another, by `source` or `include`. */
  readonly included: Set<string>
  /** The functions, scripts and targets that are being read. A recursive call is skipped. */
  readonly active: Set<string>
  /** For each script, how often a call of it has led to nothing. All readings of a repository share this. */
  readonly fruitlessCalls: Map<string, number>
  readonly stack: Stack
  readonly unknowns: { count: number }
}

export const placeOf = ({ reading, file, line }: Call): Place => startOf(treePath(reading.repository, file), line)

export const doubtAt = (call: Call, reason: string, reach?: Reach): Doubt => ({
  about: 'content',
  reason,
  place: placeOf(call),
  ...(reach && { reach }),
})

/** After this many doubts, the next one applies to all findings, so that a long script takes linear time. */
const MAX_DOUBTS = 50

/** Adds a doubt to a source or a command, unless it has one for the same reason that reaches as far. */
export function withDoubt<Subject extends Pick<NamedSource, 'doubts'>>(subject: Subject, doubt: Doubt): Subject {
  const { doubts = [] } = subject
  const covers = ({ reason, reach }: Doubt): boolean =>
    reason === doubt.reason && (!reach || JSON.stringify(reach) === JSON.stringify(doubt.reach))
  if (doubts.length > MAX_DOUBTS || doubts.some(covers)) return subject
  return { ...subject, doubts: [...doubts, doubts.length < MAX_DOUBTS ? doubt : { ...doubt, reach: undefined }] }
}

/** The surroundings of commands that are all in doubt for this reason. */
export function doubting<Around extends Pick<Call, 'doubtReasons'>>(around: Around, reason: string): Around {
  const { doubtReasons } = around
  return doubtReasons.includes(reason) ? around : { ...around, doubtReasons: [...doubtReasons, reason] }
}

export const UNKNOWN_ARGUMENT = 'an argument of the command is not understood'

export const ON_UNKNOWN_BRANCH = 'the command is on a branch whose condition is not known'

export const IN_UNCALLED_FUNCTION = 'the command is in a function whose caller is not known'

export const KNOWN_BY_INPUTS = 'the step is known only by the names of its inputs'

export const REPLACES_IMAGES = 'Skaffold replaces the images that it builds'

/** A test applies invalid manifests on purpose. Its name does not show that, but it must survive the failure. */
export const MAY_BE_MEANT_TO_FAIL = 'the pipeline goes on if the command fails, so it may be meant to fail'

export const originOf = ({ shell, file }: Call): Origin => ({ folder: shell.folder, file })

export const copyOf = ({ variables, folder }: Shell): Shell => ({ variables: new Map(variables), folder })

/** An unknown that differs from all others. */
export const newUnknown = (reading: Reading): string => unknown(String(++reading.unknowns.count).padStart(6, '0'))

export const textOutput = (text: string): readonly Output[] => [{ type: 'text', text }]

/** Deeper calls are not followed. The called file is still read on its own. */
export const MAX_CALL_DEPTH = 12

/** Runs `read`, unless that would be a recursion. */
export function unlessActive<Result>({ active }: Reading, key: string, read: () => Result): Result | undefined {
  if (active.has(key) || active.size >= MAX_CALL_DEPTH) return undefined
  active.add(key)
  const result = read()
  active.delete(key)
  return result
}

/** Gives the commands that `read` records the name of a tool, such as Skaffold, whose settings were read as `kubectl` and `helm` commands. */
export function namedAs({ commands }: Reading, name: string, read: () => void): void {
  const start = commands.length
  read()
  for (let at = start; at < commands.length; at++) commands[at] = { ...commands[at]!, name }
}
