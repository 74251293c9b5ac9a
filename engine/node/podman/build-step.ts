/**
 * Runs the command of a RUN instruction, and tries the command of a finished image.
 *
 * A build fails only for what kubefold knows. It skips a command that it cannot run, such as a compiler. From then on the
 * image is *incomplete*: the real one may have files, programs and users that this one lacks, so their absence proves nothing.
 *
 * - A plausible base without a model is a stand-in with a shell.
 * - RUN fails if it names a program that plain alpine, busybox, debian or ubuntu lacks. If it fails after a skipped command, or for
 *   lack of a file in a directory such as /etc, it is assumed to succeed, unless it fails in any image, as `exit 1` does.
 * - COPY of a missing file copies a placeholder if a skipped command or a tool that the user typed, such as `mvn`, may have made the
 *   file, or if it is a .jar or .war. It fails for a misspelt or ignored name, and for source code or configuration.
 */

import type { Files } from '../../images/file-tree.ts'
import { type ImageContent, resolveCommandLine } from '../../images/registry/image-content.ts'
import { imageFiles } from '../../images/registry/image-files.ts'
import { isToolOfRealImage } from '../../images/stand-in/command-results.ts'
import { plainlyFails } from '../../images/stand-in/failing-command.ts'
import { type Notice, withoutNotices } from '../../std/notice.ts'
import { type Millis, minutes, seconds } from '../../std/time.ts'
import { execInContainer } from '../kubelet/kuberuntime/container-process.ts'
import { allChunks, type OutputChunk, outputText } from '../runtime/output.ts'
import { BUILD_STEP } from '../runtime/unmodelled-commands.ts'
import {
  containerRecordOf,
  filesIn,
  machineFor,
  mainProcessOf,
  newSandbox,
  type RunContext,
  runUntil,
  startMainProcess,
} from './run-container.ts'

export const isIncomplete = ({ otherwise }: ImageContent): boolean => otherwise !== undefined

export const asIncomplete = (content: ImageContent): ImageContent => ({ ...content, otherwise: 'stand-in' })

export interface ImageInBuild {
  readonly content: ImageContent
  /** It is a bare distribution to which no package was added, so kubefold knows the names of all its programs and users. */
  readonly isBareDistribution: boolean
}

/** The model of an image has only the best-known files in these directories. */
const SYSTEM_PATH = /(?<![\w.])\/(?:bin|etc|lib|opt|sbin|usr|var)\//

function mayHaveProgram({ content, isBareDistribution }: ImageInBuild, name: string): boolean {
  if (isIncomplete(content)) return true
  if (!content.shell || (name.includes('/') && !SYSTEM_PATH.test(name))) return false
  // Releases of Debian and Ubuntu differ in tools such as adduser, which BusyBox always has.
  return !isBareDistribution || isToolOfRealImage(content, name) || isToolOfRealImage({ shell: true }, name)
}

export interface Step {
  readonly id: string
  readonly argv: readonly string[]
  readonly environment: Readonly<Record<string, string>>
}

export interface StepResult {
  readonly printed: readonly OutputChunk[]
  readonly notices: readonly Notice[]
  /** Undefined if the command never exits. */
  readonly code: number | undefined
  readonly files: Files
  readonly duration: Millis
  /** The command lines that kubefold did not run. */
  readonly skipped: readonly string[]
}

/** A command that runs longer is considered never to exit. */
const MAX_RUN_TIME: Millis = minutes(10)

/** Interpreters and compilers are in an image only by name. */
const NAMED_ONLY = ['interpreter', 'stand-in']

/** With `skips`, a command that the container lacks succeeds, and is listed. */
function execute(content: ImageContent, step: Step, at: RunContext, skips: boolean): StepResult | string {
  const { id, argv, environment } = step
  const executables = (content.executables ?? []).filter(({ program }) => !NAMED_ONLY.includes(program))
  const image = skips ? { ...content, executables, tree: imageFiles(content), otherwise: 'shell' } : content
  const sandbox = newSandbox(id, image, { environment, ...(skips && { name: BUILD_STEP }) }, at.now)
  const ctx = machineFor(sandbox, at)
  const record = execInContainer(
    ctx,
    sandbox.record,
    containerRecordOf(sandbox),
    id,
    { kind: 'session', session: id },
    argv,
  )
  if ('problem' in record) return record.problem
  const done = runUntil(ctx, { ...sandbox, record }, at.now + MAX_RUN_TIME)
  const { exitCode, output, notices = [] } = mainProcessOf(done)!
  const skipped = (ctx.machine.unmodelledCommands ?? []).map(({ command }) => command)
  return {
    printed: allChunks(output),
    notices,
    code: exitCode,
    files: filesIn(done),
    duration: done.ranAt - at.now,
    skipped,
  }
}

const MISSING = /no such file|nonexistent/i

const lacksSystemFile = (output: string): boolean =>
  output.split('\n').some((line) => MISSING.test(line) && SYSTEM_PATH.test(line))

export interface JudgedStep extends StepResult {
  /** The real step may have made files that this one has not. */
  readonly isIncomplete?: true
}

/** Returns runc's error if the command cannot be executed. */
export function runStep(image: ImageInBuild, step: Step, at: RunContext): JudgedStep | string {
  const { content } = image
  const result = execute(content, step, at, true)
  if (typeof result === 'string') return result
  const output = result.printed.map(({ text }) => text).join('')
  const hasNotice = result.notices.length > 0
  const [firstSkipped] = result.skipped
  if (firstSkipped !== undefined && !hasNotice && !mayHaveProgram(image, firstSkipped.split(' ')[0]!))
    return execute(content, step, at, false)
  const isPartial = hasNotice || firstSkipped !== undefined
  if (result.code === 0) return isPartial ? { ...result, isIncomplete: true } : result
  const isInDoubt = isPartial || isIncomplete(content) || lacksSystemFile(output)
  if (!isInDoubt || plainlyFails(step.argv, true)) return result
  const skipped = [step.argv[1] === '-c' ? step.argv[2]! : step.argv.join(' ')]
  return { ...result, printed: [], notices: [], code: 0, skipped, isIncomplete: true }
}

export const commandOf = (content: ImageContent): readonly string[] =>
  resolveCommandLine(content, content.command ?? [])

/** Long enough for a script to reach the program that it starts. */
const TRIAL_TIME: Millis = seconds(30)

const NOT_FOUND = /exec: "([^"]+)"|(\S+): (?:command )?not found/

/** The exit codes of a shell that cannot execute a command. */
const NOT_EXECUTED = [126, 127]

/** Starts the image's command in a container, to see whether kubefold can run it. A real mistake is left to fail later. */
export function needsStandIn(image: ImageInBuild, id: string, at: RunContext): boolean {
  const { isStandIn: _, ...content } = image.content
  if (commandOf(content).length === 0) return false
  const sandbox = newSandbox(id, content, {}, at.now)
  const ctx = machineFor(sandbox, at)
  const started = withoutNotices(() => startMainProcess(ctx, sandbox))
  const mayExist = (error: string): boolean => {
    const [, inRuntime, inShell] = NOT_FOUND.exec(error) ?? []
    const name = inRuntime ?? inShell
    return name === undefined ? isIncomplete(content) : mayHaveProgram(image, name)
  }
  if (typeof started === 'string') return mayExist(started)
  const { exitCode, output, notices = [] } = mainProcessOf(runUntil(ctx, started, at.now + TRIAL_TIME))!
  const text = outputText(output)
  if (exitCode === undefined) return notices.some(({ kind }) => kind === 'stand-in')
  return notices.length > 0 || (NOT_EXECUTED.includes(exitCode) && mayExist(text))
}
