/**
 * The code that the kubelet calls but does not import, because that code uses the kubelet in turn: systemd restarts it,
 * and a shell starts other processes. new-context.ts supplies the implementations.
 *
 * `Context` is always `NodeContext`. It is a parameter so that this file does not import the context that holds it.
 *
 * Upstream: pkg/kubelet/kubelet.go (Dependencies)
 */
import type { Container, Pod } from '../../api/types.generated.ts'
import type { View } from '../../client/controller.ts'
import type { Program, ProgramOutput } from '../../images/program.ts'
import type { ImageContent, RegistryImage } from '../../images/registry/image-content.ts'
import type { ImageSettings, StandIn } from '../../images/registry/image-settings.ts'
import type { Millis } from '../../std/time.ts'
import type { HostFact } from '../fact.ts'
import type { Machine } from '../machine-state.ts'
import type { ContainerTree } from '../runtime/container-tree.ts'
import type { ContainerRecord } from '../runtime/cri.ts'
import type { Process } from '../runtime/process.ts'
import type { Resolver } from './network/resolver.ts'
import type { Failure, PodRecord } from './pod-record.ts'

/** A running container, with its machine, its spec and the content of its image. */
export interface ContainerInPod {
  readonly ctx: { readonly machine: Machine }
  readonly record: PodRecord
  readonly container: Container
  readonly running: ContainerRecord
  readonly content: ImageContent
}

export interface KubeletDependencies<Context> {
  readonly podWorker: PodWorker<Context>
  readonly programs: ProgramRegistry
  /** This and `evictionManager` are loaded lazily. Call them only where the machine's state needs them. */
  readonly host: () => HostServices<Context>
  readonly evictionManager: () => EvictionManager<Context>
}

/** The entry points of a Pod's worker. The worker is a loop: it starts and stops containers, and their results resume it. */
export interface PodWorker<Context> {
  /** Runs the step that belongs to the worker's phase. */
  readonly run: (ctx: Context, record: PodRecord) => PodRecord
  /** Continues the current step once no container is stopping. */
  readonly continueAfterStop: (ctx: Context, record: PodRecord) => PodRecord
}

/** The simulated programs that containers run, including the shell. */
export interface ProgramRegistry {
  /** Throws for an unknown name. Every program is a `NodeProgram`, whose type depends on the context. */
  readonly get: (name: string) => Program<unknown, never>
  /**
   * Returns the container's stand-in (a generic program that runs in place of its image), or undefined if the container
   * runs kubefold's built-in model of the image.
   */
  readonly standInOf: (
    settings: ImageSettings | undefined,
    pod: Pod,
    container: Container,
    view?: View,
  ) => StandIn | undefined
  /** Whether a process exits with an error only because kubefold lacks a program or a file of the real image. */
  readonly failsOnlyHere: (context: ContainerInPod, instance: Process, output: ProgramOutput) => boolean
}

/** The operating system of a machine that a user has configured: systemd, the CNI plugins and containerd's settings. */
export interface HostServices<Context> {
  readonly onHostFact: (ctx: Context, fact: HostFact) => void
  /** Reads the kubelet's configuration files. Returns false if the kubelet cannot start. */
  readonly prepareKubeletStart: (ctx: Context) => boolean
  /** Postpones the sync of a Pod that needs the Pod network on a node that is NotReady. */
  readonly waitForNetwork: (ctx: Context, record: PodRecord, message: string) => PodRecord
  /** The filesystem of a login session. */
  readonly treeOfHost: (ctx: Context) => ContainerTree
  /** The parsed resolv.conf of the node, or the error from reading it. */
  readonly nodeResolver: (machine: Machine) => Resolver | string | undefined
  readonly selectRuntimeType: (ctx: Context, pod: Pod) => string
  readonly runtimeHandlerError: (ctx: Context, pod: Pod, attempt: number) => string | undefined
  readonly cniPluginError: (machine: Machine) => string | undefined
  readonly usesCalico: (machine: Machine) => boolean
  /** CNI ADD. Returns the Pod's IP address, or undefined on a failure, which `calicoError` describes. */
  readonly calicoAdd: (ctx: Context, pod: Pod) => string | undefined
  readonly calicoError: (ctx: Context, pod: Pod) => string
}

export interface EvictionManager<Context> {
  readonly checkUsage: (ctx: Context) => void
  readonly onResourcesMeasured: (ctx: Context, when: Millis) => void
  /** Why node pressure keeps a Pod from being admitted. */
  readonly pressureFailure: (machine: Machine, pod: Pod) => Failure | undefined
  /** The error of a pull for which the disk has no space. */
  readonly pullSpaceError: (machine: Machine, image: RegistryImage, name: string) => string | undefined
}
