/**
 * The arguments, environment, working directory and filesystem of a container's process. Each is computed lazily,
 * because most inputs, such as probes, need none of them.
 */

import type { Container } from '../../../api/types.generated.ts'
import { OS_LABEL } from '../../../api/well-known-names.ts'
import { type FileTree, normalizePath } from '../../../images/file-tree.ts'
import { type ImageContent, isServerArgument, resolveCommandLine } from '../../../images/registry/image-content.ts'
import { installedCommands } from '../../../images/registry/image-files.ts'
import { runsPlausibleImages, type StandIn } from '../../../images/registry/image-settings.ts'
import { commandRuleFor, involvesRule } from '../../../images/stand-in/command-results.ts'
import { isCommandLine, plainlyFails } from '../../../images/stand-in/failing-command.ts'
import { ignoredSetting } from '../../../images/stand-in/ignored-settings.ts'
import { memoize, weakCache } from '../../../std/cache.ts'
import type { NodeContext } from '../../node-context.ts'
import type { ContainerTree } from '../../runtime/container-tree.ts'
import { type ContainerRecord, processById, readySandbox } from '../../runtime/cri.ts'
import { imageOf } from '../../runtime/image-store.ts'
import { NO_OUTPUT } from '../../runtime/output.ts'
import type { Environment, InitialEnvironment, Process } from '../../runtime/process.ts'
import { containerEnvironment, expand, processEnvironment, variablesOf } from '../envvars/environment.ts'
import { isMissing } from '../envvars/missing-reference.ts'
import { linkedServices } from '../envvars/service-environment.ts'
import { hostnameOf } from '../network/pod-dns.ts'
import type { PodRecord } from '../pod-record.ts'
import { fieldContextFor } from '../volumes/volume-content.ts'
import { containerTree, persistFiles } from './container-files.ts'
import { isSidecar } from './container-kind.ts'
import { homeOf } from './container-user.ts'
import { type Executable, executableFor, executableNamed } from './executable.ts'
import { isUnmodelledCommand } from './unmodelled-command.ts'

export interface ContainerContext {
  readonly ctx: NodeContext
  readonly record: PodRecord
  readonly container: Container
  readonly running: ContainerRecord
  readonly content: ImageContent
  /** This and the following fields are lazily computed caches. */
  initialEnvironment: InitialEnvironment | undefined
  variables: ReadonlyMap<string, string> | undefined
  files: ContainerTree | undefined
}

const EMPTY_IMAGE: ImageContent = { shell: false }

const contentOf = ({ machine }: NodeContext, container: ContainerRecord): ImageContent =>
  imageOf(machine.images, container.imageDigest)?.content ?? EMPTY_IMAGE

/** Creates the context for one step of a container's process. */
export const contextOf = (
  ctx: NodeContext,
  record: PodRecord,
  container: Container,
  running: ContainerRecord,
): ContainerContext => ({
  ctx,
  record,
  container,
  running,
  content: contentOf(ctx, running),
  initialEnvironment: undefined,
  variables: undefined,
  files: undefined,
})

const NO_ENVIRONMENT: Environment = []

/** Containers without variables of their own share one initial environment per Service list. */
const ofServicesOnly = memoize(
  (services: InitialEnvironment['services']): InitialEnvironment => ({ fromSpec: NO_ENVIRONMENT, services }),
)

function computeInitialEnvironment({ ctx, record, container, running }: ContainerContext): InitialEnvironment {
  const stored = processById(record.processes, running.id)?.initialEnvironment
  if (stored) return stored
  const services = linkedServices(ctx, record.pod)
  if (!container.env && !container.envFrom) return ofServicesOnly(services)
  const podIp = readySandbox(record.runtime)?.ip || ctx.machine.identity.address
  const specEnvironment = containerEnvironment(ctx, container, fieldContextFor(ctx, record.pod, podIp))
  return isMissing(specEnvironment) ? ofServicesOnly(services) : { fromSpec: [...specEnvironment], services }
}

/** The initial environment from the spec and the Services, fixed when the container started. */
export const initialEnvironmentOf = (context: ContainerContext): InitialEnvironment =>
  (context.initialEnvironment ??= computeInitialEnvironment(context))

const variablesIn = (context: ContainerContext): ReadonlyMap<string, string> =>
  (context.variables ??= variablesOf(initialEnvironmentOf(context)))

const findFiles = (context: ContainerContext): ContainerTree =>
  containerTree(context.ctx, context.record, context.container, context.running, variablesIn(context))

/** The container's filesystem, with all its mounts. */
export const treeOf = (context: ContainerContext): FileTree => (context.files ??= findFiles(context)).tree

/** Stores any filesystem changes in the record. */
export const persistChanges = ({ ctx, files }: ContainerContext, record: PodRecord): PodRecord =>
  files ? persistFiles(ctx, record, files) : record

/** Makes the filesystem that a process is using show what other processes have stored in the meantime. */
export function reloadFiles(context: ContainerContext, record: PodRecord): void {
  const tree = treeOf(context)
  const stored = findFiles({ ...context, record }).tree.mounts
  for (const mount of tree.mounts)
    if (mount.source !== '' && !mount.readOnly)
      mount.files = stored.find(({ at, source }) => at === mount.at && source === mount.source)?.files ?? mount.files
  context.files = { tree, before: tree.mounts.map(({ readOnly, files }) => (readOnly ? undefined : files)) }
}

export const hostnameIn = ({ record, ctx }: ContainerContext): string => hostnameOf(record.pod, ctx.machine.name)

export const environmentIn = (context: ContainerContext, isAtTerminal: boolean | undefined): Environment =>
  processEnvironment(
    context.content.environment ?? [],
    hostnameIn(context),
    variablesIn(context),
    homeOf(context.running.uid, context.content),
    isAtTerminal,
  )

/** Avoids computing the environment for commands that reference no variable. */
const mentionsVariable = (text: string): boolean => text.includes('$')

const argumentsByImage = weakCache<ImageContent, readonly string[]>()

/** The image's default command line, shared by all its containers. */
function imageArguments(content: ImageContent): readonly string[] {
  let argv = argumentsByImage.get(content)
  if (!argv) {
    argv = resolveCommandLine(content, content.command ?? [])
    argumentsByImage.set(content, argv)
  }
  return argv
}

/** `kubectl run -it IMAGE -- sh` for an image whose real entrypoint is unknown. Its stand-in would never answer. */
function asksStandInForShell({ container, content, ctx }: ContainerContext, args: readonly string[]): boolean {
  const hasUnknownEntrypoint = content.otherwise === 'stand-in' && content.entrypoint?.[0] === '/entrypoint'
  if (!container.stdin || !hasUnknownEntrypoint) return false
  return (
    /^(?:\/bin\/)?(?:ba)?sh$/.test(args.join(' ')) && !ctx.env.cluster?.().isReplayingWith('stand-ins-without-shell')
  )
}

/** `kubectl run -it IMAGE` for an unknown image, which is then most likely a toolbox that starts a shell. */
const opensShell = ({ container, content, ctx }: ContainerContext): boolean =>
  container.stdin === true &&
  !container.ports &&
  !content.exposes &&
  content.entrypoint?.[0] === '/entrypoint' &&
  runsPlausibleImages(ctx.machine)

/** An unknown image such as `acme/curl` has the tool of its name as its entrypoint, unless the arguments name a program. */
function toolEntrypoint(
  { container, content, ctx }: ContainerContext,
  [first = '']: readonly string[],
): string | undefined {
  if (content.entrypoint?.[0] !== '/entrypoint' || !runsPlausibleImages(ctx.machine)) return undefined
  const namesProgram = first.startsWith('/') || installedCommands(content).includes(first)
  return namesProgram ? undefined : /\/(curl|kubectl|wget)(?:[:@]|$)/.exec(container.image ?? '')?.[1]
}

/** Whether the model of the image would ignore a setting that decides where the real program listens. */
const ignoresSetting = ({ container, content, ctx }: ContainerContext): boolean =>
  runsPlausibleImages(ctx.machine) &&
  !container.command &&
  ignoredSetting(content.executables?.[0]?.program.split(' ')[0] ?? '', container) !== undefined

/** In an earlier session, the command of polinux/stress was its entrypoint. */
const hasStressEntrypoint = ({ content, ctx }: ContainerContext): boolean =>
  content.command?.[0] === '/usr/local/bin/stress' && ctx.env.cluster?.().isReplayingWith('stress-entrypoint') === true

/** The command line of the container's main process. */
export function argumentsOf(context: ContainerContext): readonly string[] {
  const { container, content } = context
  if (!container.command && !container.args) return opensShell(context) ? ['bash'] : imageArguments(content)
  const expandAll = (list: readonly string[] | undefined) =>
    list?.map((text) => (mentionsVariable(text) ? expand(text, variablesIn(context)) : text))
  const command = expandAll(container.command)
  const args = expandAll(container.args)
  if (command) return [...command, ...(args ?? [])]
  const tool = args && toolEntrypoint(context, args)
  if (tool) return [tool, ...args]
  if (args && hasStressEntrypoint(context)) return [...content.command!, ...args]
  if (args && content.handsOver && !isServerArgument(content, args[0] ?? '')) return args
  if (args && asksStandInForShell(context, args)) return args
  return [...(content.entrypoint ?? []), ...(args ?? content.command ?? [])]
}

function standInProgram({ rule }: StandIn, argv: readonly string[], purpose: Process['purpose']['kind']): string {
  if (purpose === 'main' || !rule?.commands || !involvesRule(rule.commands, argv)) return `stand-in-${purpose}`
  return purpose === 'probe' ? 'stand-in-script-probe' : 'shell'
}

/** Whether an image rule gives the command a result, or the real image may have a command that the container lacks. */
function isAssumedBySession(context: ContainerContext, argv: readonly string[]): boolean {
  const { record, running, content } = context
  const [name = ''] = argv
  if (commandRuleFor(running.standIn?.rule?.commands ?? [], argv)) return true
  if (!isUnmodelledCommand(record.pod, running, content, name)) return false
  const found = executableNamed(name, content, () => treeOf(context))
  return 'problem' in found && !found.problem.endsWith('permission denied')
}

/** No Linux image has an executable that is named like a whole command line. */
function hasUnsplitCommand({ ctx, record, container }: ContainerContext): boolean {
  const { os, nodeSelector } = record.pod.spec
  if ((os?.name ?? nodeSelector?.[OS_LABEL]) === 'windows') return false
  return (
    isCommandLine(container.command?.[0] ?? '') && !ctx.env.cluster?.().isReplayingWith('stand-ins-run-any-command')
  )
}

/** A stand-in must not hide that the container's own command fails. */
function hasFailingCommand({ ctx, record, container, running }: ContainerContext): boolean {
  const { command, args = [] } = container
  if (!command) return false
  const mustComplete = running.kind === 'init' ? !isSidecar(container) : record.pod.spec.restartPolicy !== 'Always'
  if (mustComplete && running.standIn?.rule?.exitCode !== undefined) return false
  return (
    plainlyFails([...command, ...args], mustComplete) &&
    !ctx.env.cluster?.().isReplayingWith('stand-ins-run-any-command')
  )
}

/** Whether the container runs the command of a built image, which the build has found that kubefold cannot run. */
const runsBuiltStandIn = ({ container, content }: ContainerContext): boolean =>
  content.isStandIn === true && !container.command && (!container.args || Boolean(content.entrypoint?.length))

/** `./server` is relative to the working directory. */
function withAbsoluteProgram({ container, content }: ContainerContext, argv: readonly string[]): readonly string[] {
  const directory = container.workingDir || content.workingDirectory || ''
  return content.tree && /^[^/]+\//.test(argv[0] ?? '') ? [normalizePath(`${directory}/${argv[0]}`)] : argv
}

/**
 * Chooses the simulated program for a command line. A stand-in is a generic program that runs in place of an image that
 * kubefold has no model of. In such a container, only `kubectl exec` (purpose `session`) runs the requested command, and
 * probes and hooks that involve a command of its image rule. The shell gives such commands their results, and reports those
 * that are not modelled. If the user has written a model of the image (`defined`), that model runs the main process and the
 * commands that it lists.
 */
export function programFor(
  context: ContainerContext,
  argv: readonly string[],
  purpose: Process['purpose']['kind'],
): Executable {
  const { standIn } = context.running
  if (standIn?.foreignExecutable !== undefined) return { program: 'foreign-executable' }
  const defined = standIn?.rule?.defined
  if (defined && (purpose === 'main' || defined.commands.includes(argv[0]!))) return { program: 'defined' }
  if (purpose === 'main' && hasUnsplitCommand(context))
    return executableNamed(argv[0]!, context.content, () => treeOf(context))
  if (standIn && purpose === 'main' && hasFailingCommand(context)) return { program: 'shell' }
  if (standIn && !defined && purpose !== 'session') return { program: standInProgram(standIn, argv, purpose) }
  if (purpose === 'main' && (runsBuiltStandIn(context) || ignoresSetting(context))) return { program: 'stand-in' }
  if (purpose === 'session' && isAssumedBySession(context, argv)) return { program: 'shell' }
  const content = defined ? { ...context.content, otherwise: undefined } : context.content
  const found = executableFor(withAbsoluteProgram(context, argv), content as ImageContent, () => treeOf(context))
  const isGap = 'problem' in found && runsPlausibleImages(context.ctx.machine) && isAssumedBySession(context, argv)
  return isGap ? { program: 'stand-in' } : found
}

const NO_PORTS: readonly number[] = []

export function processOf(
  context: ContainerContext,
  argv: readonly string[],
  id: string,
  purpose: Process['purpose'],
): Process {
  const { container, content, running } = context
  const found = programFor(context, argv, purpose.kind)
  const program = 'program' in found ? found.program : 'shell'
  return {
    id,
    container: running.id,
    purpose,
    program,
    argv,
    environment: context.ctx.deps.programs.get(program).ignoresEnvironment
      ? NO_ENVIRONMENT
      : environmentIn(context, purpose.kind === 'session' ? purpose.terminal : container.tty),
    workingDirectory: container.workingDir || content.workingDirectory || '/',
    state: null,
    ports: NO_PORTS,
    memory: 0,
    output: NO_OUTPUT,
  }
}
