/**
 * The lifecycle of containers and processes: create, start, deliver input, signal and exit. A process runs a simulated
 * program, and all its effects (output, file changes, timers, exit) are applied here.
 *
 * A Pod with `hostNetwork` cannot bind a port that is in use on its node, even at another address. `hasUncertainPorts`
 * names the programs that start anyway.
 *
 * Upstream: containerd, runc (messages of 2.4 and 1.1)
 * Left out: cgroup enforcement other than the memory limit. PIDs and PID namespaces are not stored; tools such as `ps`
 * derive them.
 */

import { amountOf } from '../../../api/quantity-units.ts'
import type { Container, ContainerStatus } from '../../../api/types.generated.ts'
import { ALL_ADDRESSES, resolveBindAddress } from '../../../images/bind-address.ts'
import { ROOT_USER } from '../../../images/file-permissions.ts'
import type { FileTree } from '../../../images/file-tree.ts'
import type { FetchFailure } from '../../../images/program.ts'
import { type ProgramInput, type ProgramOutput, SIGNAL_NUMBERS, type SignalName } from '../../../images/program.ts'
import type { ImageContent } from '../../../images/registry/image-content.ts'
import { runsPlausibleImages } from '../../../images/registry/image-settings.ts'
import { volumesBelowMounts } from '../../../images/registry/image-volumes.ts'
import { publishedImageOn } from '../../../images/registry/registry.ts'
import { isControlCommand, isProbe } from '../../../images/web-server.ts'
import { firstContainerId, statusOfContainer } from '../../../kinds/core/pod/derived-names.ts'
import { withFailure } from '../../../shell/failed-commands.ts'
import { enforce, isLimitError, type Limit } from '../../../std/budget.ts'
import { boundedWeakCache } from '../../../std/cache.ts'
import { isForeignDataError } from '../../../std/foreign-data.ts'
import { hexId } from '../../../std/hex-id.ts'
import type { HttpRequest } from '../../../std/http.ts'
import { isImageError } from '../../../std/image-error.ts'
import { collectNotices, isRefusal, REFUSED_EXIT_CODE, raiseRefusal, withNotices } from '../../../std/notice.ts'
import { isMissingPart, lazyPart } from '../../../std/part.ts'
import type { Millis } from '../../../std/time.ts'
import { type NodeContext, recordEvent, recordOf, recordRefusal, scheduleAt, storeRecord } from '../../node-context.ts'
import type { NodeHost, NodeProgram } from '../../programs/node-host.ts'
import {
  type ContainerRecord,
  containerById,
  latestContainer,
  type Processes,
  processById,
  withContainer,
  withProcess,
} from '../../runtime/cri.ts'
import type { ImageOnDisk } from '../../runtime/image-store.ts'
import { appendOutput, withTime } from '../../runtime/output.ts'
import { type InitialEnvironment, isStandIn, type Process } from '../../runtime/process.ts'
import { scheduleDiskCheck } from '../eviction/local-storage.ts'
import { checkUsageAfterStart, MEBIBYTE, requestUsageCheck } from '../eviction/state.ts'
import { failRunningHooks } from '../lifecycle/hook-outcome.ts'
import { hasUncertainPorts, holderOfNodePort } from '../network/host-sockets.ts'
import { type PodRecord, withEntry } from '../pod-record.ts'
import { scheduleRelist } from '../pod-worker.ts'
import { failProbesInFlight } from '../prober/interruption.ts'
import { fetchFromPod, listenerOn, type PodResponse, remainingHang } from '../prober/local-request.ts'
import { addressOf } from '../prober/results.ts'
import { resumeProbes } from '../prober/schedule.ts'
import { hasSubPaths } from './container-files.ts'
import { containerNamed, fieldPathOf, kindOf, RESTARTING_ALL } from './container-kind.ts'
import { userOf } from './container-user.ts'
import type { Executable } from './executable.ts'
import {
  argumentsOf,
  type ContainerContext,
  contextOf,
  hostnameIn,
  initialEnvironmentOf,
  persistChanges,
  processOf,
  programFor,
  reloadFiles,
  treeOf,
} from './process-context.ts'
import { terminationMessage } from './termination-message.ts'
import { chargeProbe, throttleProcess } from './throttle-process.ts'

/**
 * Derives the attempt from the Pod status when the runtime has no record. A restart by RestartAllContainers is already
 * counted.
 */
const attemptAfter = (lastStatus: ContainerStatus | undefined): number =>
  (lastStatus?.restartCount ?? 0) +
  (lastStatus?.containerID && lastStatus.state?.waiting?.reason !== RESTARTING_ALL ? 1 : 0)

export function newContainer(
  ctx: NodeContext,
  record: PodRecord,
  container: Container,
  image: ImageOnDisk,
): ContainerRecord {
  const { pod } = record
  const before = latestContainer(record.runtime, container.name)
  const lastStatus = statusOfContainer(record.status, container.name)
  const attempt = before ? before.attempt + 1 : attemptAfter(lastStatus)
  const { uid, gid, groups } = userOf(pod, container, image.content)
  const published = publishedImageOn(ctx.machine, pod, container)
  const standIn =
    published?.type === 'foreign'
      ? { foreignExecutable: published.executable }
      : ctx.deps.programs.standInOf(ctx.machine.imageSettings, pod, container, ctx.env.view)
  const below = image.content.volumes && volumesBelowMounts(image.content.volumes, container)
  const hidesMount = below && below.length > 0 && !ctx.env.cluster?.().isReplayingWith('image-volumes')
  return {
    id:
      attempt === 0
        ? firstContainerId(pod.metadata.uid, container.name)
        : hexId(ctx.env.draw, 'container', pod.metadata.uid, container.name, attempt, ctx.env.now),
    name: container.name,
    kind: kindOf(pod, container.name),
    attempt,
    state: 'created',
    image: container.image ?? '',
    imageName: image.names[0] ?? image.imageId,
    imageDigest: image.imageId,
    stopSignal: image.content.stopSignal ?? 'SIGTERM',
    createdAt: ctx.env.now,
    startedAt: -1,
    finishedAt: -1,
    exitCode: 0,
    reason: '',
    message: '',
    uid,
    gid,
    groups,
    ...(standIn && { standIn }),
    ...(hidesMount && { volumesBelowMounts: below }),
    ...(ctx.machine.runtime && ctx.machine.runtime !== 'containerd' && { runtime: ctx.machine.runtime }),
  }
}

function reportedProblem(ctx: NodeContext, { problem, refusal }: Extract<Executable, { problem: string }>): string {
  if (refusal) raiseRefusal(recordRefusal(ctx, refusal))
  return problem
}

/** Returns runc's error for an invalid command or working directory. */
export function containerStartError(context: ContainerContext): string | undefined {
  const { workingDir } = context.container
  const directory = workingDir && treeOf(context).stat(workingDir)
  if (directory && directory.kind !== 'directory')
    return `error during container init: mkdir ${workingDir}: not a directory`
  const found = programFor(context, argumentsOf(context), 'main')
  return 'problem' in found ? reportedProblem(context.ctx, found) : undefined
}

const MAIN_PURPOSE: Process['purpose'] = { kind: 'main' }

const changesStartup = ({ command, args, volumeMounts = [] }: Container, paths: RegExp | undefined): boolean =>
  paths !== undefined &&
  ((command ?? args) !== undefined || volumeMounts.some(({ mountPath }) => paths.test(mountPath)))

/** Starts the main process of a newly created container. */
export function startProcess(context: ContainerContext): PodRecord {
  const { ctx, record, container, running: created } = context
  if (container.workingDir && !treeOf(context).stat(container.workingDir))
    makeDirectories(treeOf(context).as(ROOT_USER), container.workingDir)
  // Accessing the filesystem creates missing subPaths in the shared volume.
  if (hasSubPaths(container)) treeOf(context).stat('')
  const mainProcess = {
    ...processOf(context, argumentsOf(context), created.id, MAIN_PURPOSE),
    initialEnvironment: initialEnvironmentOf(context),
  }
  checkUsageAfterStart(ctx, mainProcess.program)
  const { precomputedStart, startupPaths } = ctx.deps.programs.get(mainProcess.program)
  const { readOnlyRootFilesystem, capabilities } = container.securityContext ?? {}
  const isConfined = created.uid !== 0 || readOnlyRootFilesystem || capabilities?.drop
  const needsFullStart = isConfined || isControlCommand(mainProcess.argv) || changesStartup(container, startupPaths)
  if (precomputedStart && !needsFullStart && arePortsFree(context, mainProcess, precomputedStart[1].listens))
    return persistChanges(
      context,
      cacheStart(context, applyOutput(ctx, markRunning(context), mainProcess, ...precomputedStart, false)),
    )
  const waiting = { ...markRunning(context), processes: withProcess(record.processes, mainProcess) }
  return deliverInput(ctx, persistChanges(context, waiting), created.id, { type: 'start' })
}

function markRunning({ ctx, record, running: created }: ContainerContext, processes = record.processes): PodRecord {
  const running: ContainerRecord = { ...created, state: 'running', startedAt: ctx.env.now }
  return { ...record, runtime: withContainer(record.runtime, running), processes }
}

/** The initial state of the last main process started from a container template. */
interface StartSnapshot {
  readonly mainProcess: Process
  readonly content: ImageContent
  readonly initialEnvironment: InitialEnvironment
}

const startCache = boundedWeakCache<Container, StartSnapshot>()

/** Caches the initial process state, if it does not depend on the individual Pod. */
function cacheStart({ container, content, running }: ContainerContext, record: PodRecord): PodRecord {
  const mainProcess = processById(record.processes, running.id)!
  const { initialEnvironment, environment } = mainProcess
  if (initialEnvironment && environment.length === 0 && !container.workingDir && !hasSubPaths(container))
    startCache.set(container, { mainProcess, content, initialEnvironment })
  return record
}

/** Fast path: starts the container from the cached state of its template. Returns undefined on a cache miss. */
export function startFromCache(context: ContainerContext): PodRecord | undefined {
  const { ctx, record, container, content, running } = context
  const last = running.standIn ? undefined : startCache.get(container)
  if (last?.content !== content || last.initialEnvironment !== initialEnvironmentOf(context)) return undefined
  if (!arePortsFree(context, last.mainProcess, last.mainProcess.ports)) return undefined
  checkUsageAfterStart(ctx, last.mainProcess.program)
  const { id } = running
  const mainProcess = { ...last.mainProcess, id, container: id, output: withTime(last.mainProcess.output, ctx.env.now) }
  return resumeProbes(ctx, markRunning(context, withProcess(record.processes, mainProcess)))
}

/**
 * Whether a process of the Pod listens on the port. Stand-ins are ignored, because their ports are guesses and must not
 * cause a conflict with another server.
 */
const isBound = ({ processes }: PodRecord, port: number): boolean =>
  processes.some((other) => other.ports.includes(port) && !isStandIn(other) && other.standInPorts !== 'all')

const isBoundOnNode = (
  { ctx, record: { pod }, content }: ContainerContext,
  { program }: Process,
  port: number,
): boolean =>
  pod.spec.hostNetwork === true &&
  !hasUncertainPorts(program === 'shell' ? (content.otherwise ?? content.executables?.[0]?.program ?? '') : program) &&
  holderOfNodePort(ctx.machine, port, pod.metadata.uid) !== undefined &&
  !ctx.env.cluster?.().isReplayingWith('shared-host-ports')

const arePortsFree = (context: ContainerContext, instance: Process, ports: readonly number[] = []): boolean =>
  !ports.some((port) => isBound(context.record, port) || isBoundOnNode(context, instance, port))

function bindAddressIn(context: ContainerContext, name: string): string | undefined {
  const { ctx, record } = context
  if (name === ALL_ADDRESSES || ctx.env.cluster?.().isReplayingWith('listening-everywhere')) return ALL_ADDRESSES
  const isHostNetwork = record.pod.spec.hostNetwork === true
  return resolveBindAddress(name, { hostname: hostnameIn(context), address: addressOf(ctx, record), isHostNetwork })
}

function makeDirectories(tree: FileTree, path: string): void {
  const parts = path.split('/').slice(1)
  parts.forEach((_part, i) => {
    const partial = `/${parts.slice(0, i + 1).join('/')}`
    if (!tree.stat(partial)) tree.makeDirectory(partial)
  })
}

/** The result of delivering an input to a process. */
export interface DeliveryResult {
  readonly record: PodRecord
  readonly output: ProgramOutput
  /** Whether repeating the input would give the same output. */
  readonly isRepeatable: boolean
}

/** Runs a process's program on one input (start, timer, signal, stdin or request), and applies its output. */
export const deliverInput = (ctx: NodeContext, record: PodRecord, id: string, input: ProgramInput): PodRecord =>
  deliverWithOutput(ctx, record, id, input).record

const programNamed = (ctx: NodeContext, name: string): NodeProgram => ctx.deps.programs.get(name) as NodeProgram

const EMPTY_OUTPUT: ProgramOutput = {}

const failureLogger = (ctx: NodeContext): NodeHost['onFailure'] =>
  ctx.machine.failedCommands &&
  ((failure) => {
    ctx.machine = { ...ctx.machine, failedCommands: withFailure(ctx.machine.failedCommands!, failure) }
  })

/** Keeps an input until the container is no longer hung. A timer is kept already, as `wakeAt`. */
function holdInput(record: PodRecord, instance: Process, input: ProgramInput): PodRecord {
  if (input.type === 'timer') return record
  const pendingInputs = [...(instance.pendingInputs ?? []), input]
  return { ...record, processes: withProcess(record.processes, { ...instance, pendingInputs }) }
}

/** `nc -z` and similar tools send this empty request, and need no response. */
const onlyConnects = ({ path, headers, body }: HttpRequest): boolean =>
  path === '/' && headers.length === 0 && body === ''

/** Clients such as redis-cli exit without waiting for a late response, but an exec probe that runs one has to time out. */
function postponeExit(ctx: NodeContext, record: PodRecord, id: string, delay: Millis): PodRecord {
  const instance = processById(record.processes, id)
  if (instance?.exitCode === undefined) return record
  const wakeAt = ctx.env.now + delay + EXIT_DELAY
  scheduleAt(ctx, wakeAt, { type: 'process/timerFired', pod: record.pod.metadata.uid, process: id, at: wakeAt })
  return { ...record, processes: withProcess(record.processes, { ...instance, wakeAt, hasReadClock: true }) }
}

export function deliverWithOutput(
  ctx: NodeContext,
  record: PodRecord,
  id: string,
  input: ProgramInput,
): DeliveryResult {
  const instance = processById(record.processes, id)
  const running = instance && containerById(record.runtime, instance.container)
  const container = running && containerNamed(record.pod, running.name)
  if (!instance || !running || !container || instance.exitCode !== undefined || running.state !== 'running')
    return withoutOutput(record)
  if (instance.isSuspended && input.type === 'stdin') return withoutOutput(record)
  const context = contextOf(ctx, record, container, running)
  const isHung = running.hungUntil !== undefined && instance.id === running.id
  return isHung ? deliverToHungProcess(context, instance, input) : deliverToProcess(context, instance, input)
}

const withoutOutput = (record: PodRecord): DeliveryResult => ({ record, output: EMPTY_OUTPUT, isRepeatable: true })

/** A request gets its response when the hang ends. Any other input is held until then. */
function deliverToHungProcess(context: ContainerContext, instance: Process, input: ProgramInput): DeliveryResult {
  const { ctx, record } = context
  if (input.type !== 'http') return withoutOutput(holdInput(record, instance, input))
  const delivery = deliverToProcess(context, instance, input)
  const { response } = delivery.output
  if (!response) return delivery
  const after = (response.after ?? 0) + remainingHang(record, instance, ctx.env.now)
  const output = { ...delivery.output, response: { ...response, after } }
  // Probes must not make the log of a hung server grow.
  return { record: isProbe(input.request) ? record : delivery.record, output, isRepeatable: false }
}

const NESTED_SESSIONS: Limit = { what: 'sessions inside each other on one node or Pod', max: 8 }

/** Why a process runs, and what its standard input is connected to. */
const roleOf = (
  { container }: ContainerContext,
  { purpose }: Process,
): Pick<NodeHost, 'purpose' | 'isPid1' | 'hasInput' | 'isAtTerminal'> => ({
  purpose: purpose.kind,
  isPid1: purpose.kind === 'main',
  hasInput: purpose.kind === 'main' ? container.stdin === true : purpose.kind === 'session',
  isAtTerminal:
    purpose.kind === 'main' ? container.tty === true : purpose.kind === 'session' && purpose.terminal === true,
})

function deliverToProcess(context: ContainerContext, instance: Process, input: ProgramInput): DeliveryResult {
  const { ctx, record, container, running } = context
  const { id } = instance
  let hasReadClock = false
  let responseTime = 0
  let current = record
  let mainStdout = ''
  const host: NodeHost = {
    argv: instance.argv,
    environment: instance.environment,
    workingDirectory: instance.workingDirectory,
    user: { uid: running.uid, gid: running.gid, groups: running.groups },
    hostname: hostnameIn(context),
    files: () => treeOf(context),
    now: () => {
      hasReadClock = true
      return ctx.env.now
    },
    draw: ctx.env.draw,
    hostKeys: ctx.env.hostKeys,
    processId: id,
    ...roleOf(context, instance),
    writeToInitStdout: (text) => {
      mainStdout += text
    },
    fetch: (name, port, request) => {
      const [next, response] = fetchFromPod(ctx, current, name, port, request, sendToPod)
      current = next
      if (!onlyConnects(request) && !('error' in response)) responseTime += response.after ?? 0
      return response
    },
    queryDns: (nameserver, query) =>
      ctx.env.cluster?.().resolve({ machine: ctx.machine.name, pod: current.pod.metadata.uid }, nameserver, query),
    executable: (path) => imageProgram(ctx, context.content, path),
    isReplayingWith: (behaviour) => ctx.env.cluster?.().isReplayingWith(behaviour) ?? false,
    isListening: (port) => !arePortsFree(context, instance, [port]),
    bindAddress: (name) => bindAddressIn(context, name),
    container,
    pod: record.pod,
    nodeView: () => ctx.env.view,
    watchedView: () => ctx.env.cluster!().view(),
    whileSuspended: (call) => {
      const processes = withProcess(current.processes, { ...instance, isSuspended: true })
      enforce(NESTED_SESSIONS, processes.filter(({ isSuspended }) => isSuspended).length)
      storeRecord(ctx, persistChanges(context, { ...current, processes }))
      const result = call()
      const stored = recordOf(ctx, record.pod.metadata.uid)!
      current = { ...stored, processes: withProcess(stored.processes, instance) }
      storeRecord(ctx, current)
      reloadFiles(context, current)
      return result
    },
    nodeState: () => ({ ctx, podRecord: current, container, running }),
    onFailure: instance.purpose.kind === 'session' ? failureLogger(ctx) : undefined,
  }
  const [state, produced] = runCollectingNotices(programNamed(ctx, instance.program), instance.state, input, host)
  const [loaded, output] = withoutFalseFailure(context, ...throttleProcess(instance, produced, ctx.env.now))
  let next = persistChanges(
    context,
    applyOutput(ctx, current, loaded, state, withPendingTimer(instance, input, output), hasReadClock),
  )
  if (instance.purpose.kind === 'probe' || instance.purpose.kind === 'hook')
    for (const { text } of output.notices?.filter(isRefusal) ?? []) recordRefusal(ctx, text)
  if (mainStdout) next = writeToMainProcess(ctx, next, running.id, mainStdout)
  if (output.steps) next = chargeProbe(next, instance, output.steps, ctx.env.now)
  if (responseTime > 0 && instance.purpose.kind === 'probe') next = postponeExit(ctx, next, id, responseTime)
  if (loaded.program !== instance.program) next = deliverInput(ctx, next, id, { type: 'start' })
  return { record: next, output, isRepeatable: !hasReadClock && state === instance.state }
}

/** If a process fails only because of a gap in kubefold, a probe or a hook succeeds, and a main process becomes a stand-in. */
function withoutFalseFailure(
  context: ContainerContext,
  instance: Process,
  output: ProgramOutput,
): readonly [Process, ProgramOutput] {
  const { machine, deps } = context.ctx
  if (!output.exit || !runsPlausibleImages(machine) || !deps.programs.failsOnlyHere(context, instance, output))
    return [instance, output]
  if (instance.purpose.kind !== 'main') return [instance, { ...output, exit: 0 }]
  const { exit: _exit, wakeAt: _wakeAt, ...rest } = output
  return [
    { ...instance, program: 'stand-in' },
    { ...rest, listens: [] },
  ]
}

/** A notice about a request goes to the client that sent it. Any other stays with the process. */
const runCollectingNotices: typeof runProgram = (program, before, input, host) => {
  if (input.type === 'http' || input.type === 'line') return runProgram(program, before, input, host)
  const [result, notices, hasRefused] = collectNotices(() => runProgram(program, before, input, host))
  if (notices.length === 0) return result
  const [state, output] = result
  return [state, { ...output, notices, ...(hasRefused && output.exit ? { exit: REFUSED_EXIT_CODE } : {}) }]
}

/**
 * Runs the program on one input. An exception during an HTTP request becomes a 500 response, unless it comes from an
 * image model that the user wrote. For other inputs, an exceeded limit or unreadable data ends the process.
 */
function runProgram(
  program: NodeProgram,
  state: unknown,
  input: ProgramInput,
  host: NodeHost,
): readonly [unknown, ProgramOutput] {
  try {
    return program.run(state, input, host)
  } catch (fault) {
    if (input.type !== 'http' && (isLimitError(fault) || isForeignDataError(fault)))
      return [state ?? null, { stderr: `${fault.message}\n`, exit: 1 }]
    if (input.type !== 'http' || isImageError(fault) || !(fault instanceof Error) || isMissingPart(fault)) throw fault
    return [state, { response: { code: 500, headers: [], body: `kubefold: ${fault.message}\n` } }]
  }
}

function writeToMainProcess(ctx: NodeContext, record: PodRecord, id: string, text: string): PodRecord {
  const mainProcess = processById(record.processes, id)
  if (!mainProcess) return record
  const logged = { ...mainProcess, output: appendOutput(mainProcess.output, ctx.env.now, 'stdout', text) }
  return { ...record, processes: withProcess(record.processes, logged) }
}

/** Keeps a pending timer, unless this input is that timer firing. */
const withPendingTimer = (instance: Process, input: ProgramInput, output: ProgramOutput): ProgramOutput =>
  output.wakeAt === undefined && instance.wakeAt !== undefined && input.type !== 'timer'
    ? { ...output, wakeAt: instance.wakeAt }
    : output

const EXIT_DELAY: Millis = 20

function withoutTimer({ wakeAt: _woken, ...instance }: Process): Process {
  return instance
}

/** Applies a program's output to its process: state, logs, ports, memory and timers. */
function applyOutput(
  ctx: NodeContext,
  record: PodRecord,
  instance: Process,
  state: unknown,
  output: ProgramOutput,
  hasReadClock: boolean,
): PodRecord {
  const isOomKilled = output.memory !== undefined && exceedsMemoryLimit(record, instance, output.memory)
  const hasPrinted = Boolean(output.stdout || output.stderr || output.printed || output.notices)
  const hasEffects = output.listens !== undefined || output.memory !== undefined || output.exit !== undefined
  const isUnchanged = state === instance.state && output.wakeAt === instance.wakeAt
  if (isUnchanged && !hasPrinted && !hasEffects) return record
  const { now } = ctx.env
  let logged = isOomKilled ? instance.output : appendOutput(instance.output, now, 'stdout', output.stdout)
  if (!isOomKilled) logged = appendOutput(logged, now, 'stderr', output.stderr)
  for (const { stream, text } of output.printed ?? []) logged = appendOutput(logged, now, stream, text)
  let next: Process = {
    ...(instance.wakeAt === undefined ? instance : withoutTimer(instance)),
    state,
    output: logged,
    ports: output.listens ?? instance.ports,
    memory: output.memory ?? instance.memory,
  }
  if (output.listens && (output.bindAddresses || instance.bindAddresses))
    next = { ...next, bindAddresses: output.bindAddresses ?? {} }
  if (output.notices) next = { ...next, notices: withNotices(instance.notices, output.notices) }
  if (output.standInPorts) next = { ...next, standInPorts: output.standInPorts }
  if (output.milliCpu !== undefined) next = { ...next, milliCpu: output.milliCpu }
  if (output.unmetNeed !== undefined) next = { ...next, unmetNeed: output.unmetNeed }
  if (output.unmetNeed && output.unmetNeed !== instance.unmetNeed)
    reportUnreachableDependency(ctx, record, instance, output.unmetNeed)
  if (hasReadClock) next = { ...next, hasReadClock }
  const exit = isOomKilled ? 137 : output.exit
  const wakeAt = exit === undefined ? output.wakeAt : now + EXIT_DELAY
  if (exit !== undefined) next = { ...next, exitCode: exit, ...(isOomKilled && { killedBy: 'OOM' as const }) }
  if (wakeAt !== undefined) next = { ...next, wakeAt }
  if (wakeAt !== undefined && wakeAt !== instance.wakeAt) {
    scheduleAt(ctx, wakeAt, {
      type: 'process/timerFired',
      pod: record.pod.metadata.uid,
      process: instance.id,
      at: wakeAt,
    })
  }
  const changed = { ...record, processes: withProcess(record.processes, next) }
  checkUsageAfterGrowth(ctx, changed, instance, next)
  return instance.purpose.kind === 'probe' ? changed : resumeProbes(ctx, changed)
}

/** Requests a usage check after a process allocated memory, or logged another mebibyte. */
function checkUsageAfterGrowth(ctx: NodeContext, record: PodRecord, before: Process, after: Process): void {
  if (after.memory > before.memory) requestUsageCheck(ctx)
  if (Math.floor(after.output.length / MEBIBYTE) > Math.floor(before.output.length / MEBIBYTE))
    scheduleDiskCheck(ctx, record)
}

/** Whether the process exceeds its container's memory limit and is OOM-killed. */
function exceedsMemoryLimit(record: PodRecord, instance: Process, memory: number): boolean {
  const name = containerById(record.runtime, instance.container)?.name
  const limit = name && containerNamed(record.pod, name)?.resources?.limits?.memory
  const limitBytes = limit ? amountOf(limit as string) : 0
  return limitBytes > 0 && memory > limitBytes
}

/** Finds an executable that the image provides. */
export const imageProgram = (
  ctx: NodeContext,
  { executables }: ImageContent,
  path: string,
): NodeProgram | undefined => {
  const executable = executables?.find((candidate) => candidate.path === path || candidate.path.endsWith(`bin/${path}`))
  return executable && programNamed(ctx, executable.program)
}

function reportUnreachableDependency(
  ctx: NodeContext,
  { pod, runtime }: PodRecord,
  instance: Process,
  unmetNeed: string,
): void {
  const container = containerNamed(pod, containerById(runtime, instance.container)!.name)!
  if (container.readinessProbe) return
  recordEvent(
    ctx,
    pod,
    'Warning',
    'Unhealthy',
    `Container is not ready: ${unmetNeed}`,
    fieldPathOf(pod, container.name),
  )
}

export function signalContainer(
  ctx: NodeContext,
  record: PodRecord,
  container: ContainerRecord,
  signal: SignalName,
): PodRecord {
  if (signal === 'SIGKILL') return containerExited(ctx, record, container, 128 + SIGNAL_NUMBERS.SIGKILL, 'Error')
  return deliverInput(ctx, record, container.id, { type: 'signal', signal })
}

/** Drops all process state except container logs, for one container or for all. */
export const logsOnly = (processes: Processes, container?: string): Processes =>
  processes.flatMap((instance) => {
    if (container !== undefined && instance.container !== container) return instance
    return instance.id === instance.container ? { ...instance, state: null, ports: [], memory: 0, exitCode: 0 } : []
  })

/** Records the exit of a container, and lets the pod worker continue if it was stopping the container. */
export function containerExited(
  ctx: NodeContext,
  record: PodRecord,
  container: ContainerRecord,
  exitCode: number,
  reason: string,
): PodRecord {
  const message = terminationMessage(ctx, record, container, exitCode)
  const ended: ContainerRecord = { ...container, state: 'exited', finishedAt: ctx.env.now, exitCode, reason, message }
  failRunningHooks(ctx, record, container)
  failProbesInFlight(ctx, record, container)
  // The kubelet waits for a preStop hook, and for a sidecar's turn, even if the container has exited.
  const isStopped = record.stopping[container.id]?.stage === 'signalled'
  const exited: PodRecord = {
    ...record,
    runtime: withContainer(record.runtime, ended),
    processes: logsOnly(record.processes, container.id),
    stopping: isStopped ? withEntry(record.stopping, container.id, undefined) : record.stopping,
  }
  const relisting = scheduleRelist(ctx, resumeProbes(ctx, exited))
  return isStopped ? ctx.deps.podWorker.continueAfterStop(ctx, relisting) : relisting
}

/** Runs an additional process in a container: an exec probe, a lifecycle hook or a session. */
export function execInContainer(
  ctx: NodeContext,
  record: PodRecord,
  running: ContainerRecord,
  id: string,
  purpose: Process['purpose'],
  argv: readonly string[],
): PodRecord | { readonly problem: string } {
  const container = containerNamed(record.pod, running.name)
  if (!container) return { problem: 'container not found' }
  const context = contextOf(ctx, record, container, running)
  const found = programFor(context, argv, purpose.kind)
  if ('problem' in found) return { problem: reportedProblem(ctx, found) }
  const instance = processOf(context, argv, id, purpose)
  const withNewProcess = { ...record, processes: withProcess(record.processes, instance) }
  return deliverInput(ctx, withNewProcess, id, { type: 'start' })
}

const traffic = lazyPart<Pick<typeof import('../../traffic/single-request.ts'), 'responseUnderLoad'>>('network')

const REFUSED: FetchFailure = { error: 'refused' }

/** Sends a request to the process that listens on the port. Omit `address` if the connection is already established. */
export function sendToPod(
  ctx: NodeContext,
  record: PodRecord,
  port: number,
  request: HttpRequest,
  address?: string,
): PodResponse {
  const server = listenerOn(record, port, address)
  if (!server) return { record, response: REFUSED, isRepeatable: true }
  const delivery = deliverWithOutput(ctx, record, server.id, { type: 'http', port, request })
  const answer = {
    record: delivery.record,
    response: delivery.output.response ?? delivery.output.failure ?? REFUSED,
    isRepeatable: delivery.isRepeatable,
  }
  return ctx.machine.traffic ? traffic().responseUnderLoad(ctx, server, request, answer) : answer
}
