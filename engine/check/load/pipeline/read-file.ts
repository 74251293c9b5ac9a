/** Reads one pipeline file with the reader for its type, as if it were started with no arguments and variables known. */

import { isLimitError, type Limit, newBudget, spend } from '../../../std/budget.ts'
import { parentOf } from '../../model/files/paths.ts'
import type { SourceCommand } from '../../model/files/pipeline.ts'
import { GITHUB_ENV, GITHUB_OUTPUT, readCiFile } from './ci-file.ts'
import { isShellScript, readCommand } from './commands.ts'
import type { PipelineFileType } from './file-types.ts'
import { limitedTo } from './jobs.ts'
import { makeFolderOf, readMakeCommand, readMakefile } from './makefile.ts'
import { readProgramSource } from './program-source.ts'
import { type Call, type Readers, type Reading, type Shell, withDoubt } from './reading.ts'
import { CHECKOUT, expandGlob, foldersAbove, type Repository, treePath } from './repository.ts'
import { readScript, readUncalledFunctions } from './shell-script.ts'
import { readSkaffold } from './skaffold.ts'
import { recordUnreadable } from './sources.ts'
import { readJenkinsfile, readJustfile, readPackageScripts, readWindowsScript } from './task-runners.ts'
import { readTerraform } from './terraform.ts'
import { readTiltfile } from './tiltfile.ts'

const FILE_STEPS: Limit = { what: 'steps to read one script, Makefile or workflow', max: 100_000 }

export interface PipelineFile {
  readonly path: string
  readonly type: PipelineFileType
  readonly text: string
}

function readShellScript(call: Call, text: string): void {
  if (!isShellScript(call.file, text)) return
  call.shell.variables.set('0', call.file)
  readScript(call, text)
  readUncalledFunctions(call)
}

const FILE_READERS: Readonly<Record<PipelineFileType, (call: Call, text: string) => void>> = {
  shell: readShellScript,
  'windows-script': readWindowsScript,
  make: readMakefile,
  just: readJustfile,
  package: readPackageScripts,
  ci: readCiFile,
  jenkins: readJenkinsfile,
  skaffold: readSkaffold,
  tilt: readTiltfile,
  terraform: readTerraform,
  program: readProgramSource,
}

/** Of these languages, only the strings and calls that look like commands are read. */
const PARTLY_READ: readonly PipelineFileType[] = ['windows-script', 'jenkins', 'tilt', 'terraform', 'program']

const READERS: Readers = { command: readCommand, script: readScript, make: readMakeCommand }

/** The variables in which CI systems give the path of the checkout. */
const CHECKOUT_VARIABLES = [
  ...['GITHUB_WORKSPACE', 'github.workspace', 'CI_PROJECT_DIR', 'WORKSPACE', 'BITBUCKET_CLONE_DIR'],
  ...['System.DefaultWorkingDirectory', 'Build.SourcesDirectory'],
]

/** A script in a folder of scripts is usually started from the folder above. */
function startFolderOf({ path, type }: PipelineFile): string {
  const folder = parentOf(path)
  if (type === 'make') return makeFolderOf(path)
  if (type === 'jenkins' || (type === 'ci' && !/taskfile[^/]*$/i.test(path))) return CHECKOUT
  return /^(?:shell|windows-script)$/.test(type) && /\/\.?(?:scripts?|hack|bin|ci)$/.test(folder)
    ? parentOf(folder)
    : folder
}

function shellFor(file: PipelineFile): Shell {
  const variables = new Map(CHECKOUT_VARIABLES.map((name) => [name, CHECKOUT]))
  variables.set('GITHUB_ENV', GITHUB_ENV).set('GITHUB_OUTPUT', GITHUB_OUTPUT)
  return { variables, folder: startFolderOf(file) }
}

/** Marks the commands that name a file which some command edits in place. Targets and jobs run in any order, so the order is ignored. */
function withEdits({ repository, edited, commands }: Reading): readonly SourceCommand[] {
  const inTree = (path: string): string => treePath(repository, path)
  const edits = [...edited].map(([pattern, reach]) => {
    const paths = expandGlob(repository, pattern).filter((path) => !path.endsWith('/Chart.yaml'))
    return { reach, paths: paths.map(inTree), within: new Set([...paths, ...paths.flatMap(foldersAbove)].map(inTree)) }
  })
  spend(repository.budget, (edits.length * commands.length) / 64)
  const reason = 'another command of the pipeline edits the files'
  const withEdit = (command: SourceCommand, { reach, paths, within }: (typeof edits)[number]): SourceCommand => {
    const { type, place } = command
    if (![...command.paths, ...command.values].some((path) => within.has(path))) return command
    const doubt = limitedTo(paths, type, { about: 'content', reason, place, reach })
    return withDoubt({ ...command, isEdited: true, hasUnknownValues: type === 'helm' }, doubt)
  }
  return commands.map((command) => edits.reduce(withEdit, command))
}

/** A file that reaches a limit may deploy anything. With `isSkipped`, it is treated so at once. */
export function readPipelineFile(
  repository: Repository,
  file: PipelineFile,
  { isSkipped, fruitlessCalls, builds }: Pick<Reading, 'fruitlessCalls' | 'builds'> & { readonly isSkipped: boolean },
): Reading {
  const reading: Reading = {
    repository: { ...repository, budget: newBudget(FILE_STEPS) },
    readers: READERS,
    commands: [],
    calledByMake: new Set(),
    createdObjects: [],
    remoteInstalls: [],
    builds,
    written: new Map(),
    edited: new Map(),
    functions: new Map(),
    included: new Set(),
    file: treePath(repository, file.path),
    active: new Set([file.path]),
    fruitlessCalls,
    stack: { depth: 0 },
    unknowns: { count: 0 },
  }
  const call: Call = {
    reading,
    job: { firstCommand: 0, changes: [] },
    doubtReasons: PARTLY_READ.includes(file.type) ? ['the code around the command is not understood'] : [],
    shell: shellFor(file),
    file: file.path,
    line: 1,
    words: [],
    input: [],
  }
  try {
    if (!isSkipped) {
      FILE_READERS[file.type](call, file.text)
      return { ...reading, commands: [...withEdits(reading)] }
    }
  } catch (thrown) {
    if (!isLimitError(thrown)) throw thrown
  }
  recordUnreadable(call, file.text)
  return reading
}
