/**
 * One computer of the cluster: what it is, what it has, which images and pods are on it. "Machine" is the computer,
 * "Node" the API object that its kubelet keeps up to date. All of it is plain data; nothing here costs anything while
 * nothing happens.
 *
 * Upstream: pkg/kubelet (the agent), containerd (the runtime).
 * Left out: swap, huge pages other than none, devices, CPU and memory managers other than `none`, Windows,
 * eviction for want of memory, disk or process ids, image garbage collection.
 */
import type { Pod } from '../api/types.generated.ts'
import { type Files, noFiles, withText } from '../images/file-tree.ts'
import type { RegistryImage } from '../images/registry/image-content.ts'
import type { ImageSettings } from '../images/registry/image-settings.ts'
import type { Draw } from '../std/draw.ts'
import { emptySorted, type Sorted } from '../std/sorted.ts'
import type { Millis } from '../std/time.ts'
import type { Services } from './host/service.ts'
import type { PodRecord } from './kubelet/pod-record.ts'
import type { KeptPod } from './kubelet/resting-pod.ts'
import { type MachineNetwork, machineNetwork, WIRE } from './network/machine-network.ts'
import type { ImageOnDisk } from './runtime/image-store.ts'

export interface MachineIdentity {
  readonly machineId: string
  readonly bootId: string
  readonly address: string
  readonly osImage: string
  readonly kernelVersion: string
  /** Where the machine itself asks for names, and in which domain it lives. */
  readonly nameserver: string
  readonly searchDomain: string
}

export interface Capacity {
  readonly milliCpu: number
  readonly memoryBytes: number
  readonly ephemeralBytes: number
  readonly pods: number
  /** Extended resources and huge pages, as quantities. */
  readonly extended?: Readonly<Record<string, string>>
}

/** One image is fetched at a time; the others wait in line. */
export interface Pull {
  readonly image: string
  readonly pod: string
  readonly container: string
  readonly askedAt: Millis
  /** Null while others are before it. */
  readonly startedAt: Millis | null
}

/** The id under which `Machine.host` is found. */
export const HOST = 'host'

export interface Machine {
  readonly name: string
  readonly identity: MachineIdentity
  readonly capacity: Capacity
  readonly labels: Readonly<Record<string, string>>
  readonly taints: readonly { readonly key: string; readonly value?: string; readonly effect: string }[]
  readonly kubelet: Kubelet
  /** Whether the container runtime answers. */
  readonly runtimeUp: boolean
  /** By digest. */
  readonly images: Sorted<ImageOnDisk>
  readonly pulls: readonly Pull[]
  /** Images that this machine's registries hold beyond the public ones. */
  readonly mirror: readonly RegistryImage[]
  /** Set by the fact `images/configured`, and the same on all machines. A machine that is added later copies it. */
  readonly imageSettings?: ImageSettings
  /** By uid; see `recordIn`. */
  readonly pods: Sorted<KeptPod>
  /** What the pods on it have asked for, kept as they come and go. */
  readonly held: Held
  /** Pods that asked for more than there was room for. */
  readonly waitingForRoom: readonly string[]
  /** The machine's own files, as hostPath volumes show them. */
  readonly files: Files
  /** Who has logged in, and what they run: a pod in all but name, which has everything of the machine. */
  readonly host?: PodRecord
  /** What an administrator did to its services; absent where nobody ever did anything. */
  readonly services?: Services
  /** It began without a cluster: a kubelet is installed, and nobody had told it anything. */
  readonly bare?: true
  /** The pods that its kubelet found in files; absent where nobody ever put one there. */
  readonly manifests?: readonly Pod[]
  readonly network: MachineNetwork
  /**
   * It stands in for a node of the user's cluster, whose set-up is unknown. It provides what Pods ask of a host (paths,
   * volume plugins, runtime handlers, seccomp profiles, sysctls) and enforces NetworkPolicies without an agent.
   */
  readonly isStandIn?: true
}

/** Whole numbers: thousandths of a CPU, bytes, pods. */
export interface Held {
  readonly milliCpu: number
  readonly memoryBytes: number
  readonly ephemeralBytes: number
  readonly pods: number
}

export interface Kubelet {
  readonly running: boolean
  readonly startedAt: Millis
  /** When it stopped, for a lease that is no longer renewed. */
  readonly stoppedAt: Millis | null
  readonly registered: boolean
  /** Since when it is ready. */
  readonly readyAt: Millis | null
  /** Why it is not ready although its machine was set up, and since when. */
  readonly trouble?: { readonly since: Millis; readonly message: string } | null
  /** A look at the Node's status is on the agenda. */
  readonly statusDue: boolean
  /** Where it is not the latest: it stays what it was when it was started. */
  readonly version?: string
  /** Uid of the Node, once known. */
  readonly nodeUid: string | null
}

export interface MachineSpecification {
  readonly name: string
  readonly address: string
  readonly milliCpu?: number
  readonly memoryBytes?: number
  readonly ephemeralBytes?: number
  readonly pods?: number
  readonly labels?: Readonly<Record<string, string>>
  readonly taints?: Machine['taints']
  readonly mirror?: readonly RegistryImage[]
  /** Texts of files that it has from the start, by path: `/etc/kubernetes/manifests/web.yaml`. */
  readonly files?: Readonly<Record<string, string>>
  readonly bare?: true
  readonly extendedResources?: Capacity['extended']
  readonly isStandIn?: true
}

const GIB = 1024 ** 3

/** Joined at once, for a text that grows keeps every piece. */
const hex = (draw: Draw, digits: number, ...purpose: readonly (string | number)[]): string =>
  Array.from({ length: digits }, (_, i) => Math.floor(draw('hex', i, ...purpose) * 16).toString(16)).join('')

const uuid = (text: string): string =>
  [text.slice(0, 8), text.slice(8, 12), text.slice(12, 16), text.slice(16, 20), text.slice(20, 32)].join('-')

/** Each boot has an id of its own; the next follows from the last. */
export const bootIdOf = (draw: Draw, name: string, ...last: readonly string[]): string =>
  uuid(hex(draw, 32, 'boot', name, ...last))

/** All machines run the same kernel. */
export const KERNEL_VERSION = '6.12.48+deb12-amd64'

/** A machine with its power on and its kubelet about to start: put `kubelet/started` on the agenda. */
export const newMachine = (specification: MachineSpecification, draw: Draw): Machine => ({
  name: specification.name,
  identity: {
    machineId: hex(draw, 32, 'machine', specification.name),
    bootId: bootIdOf(draw, specification.name),
    address: specification.address,
    osImage: 'Debian GNU/Linux 12 (bookworm)',
    kernelVersion: KERNEL_VERSION,
    nameserver: WIRE.gateway,
    searchDomain: 'example.internal',
  },
  capacity: {
    milliCpu: specification.milliCpu ?? 2000,
    memoryBytes: specification.memoryBytes ?? 8 * GIB,
    ephemeralBytes: specification.ephemeralBytes ?? 40 * GIB,
    pods: specification.pods ?? 110,
    ...(specification.extendedResources && { extended: specification.extendedResources }),
  },
  labels: specification.labels ?? {},
  taints: specification.taints ?? [],
  kubelet: {
    running: false,
    startedAt: 0,
    stoppedAt: null,
    registered: false,
    readyAt: null,
    statusDue: false,
    nodeUid: null,
  },
  runtimeUp: true,
  images: emptySorted(),
  pulls: [],
  mirror: specification.mirror ?? [],
  pods: emptySorted(),
  held: { milliCpu: 0, memoryBytes: 0, ephemeralBytes: 0, pods: 0 },
  waitingForRoom: [],
  files: Object.entries(specification.files ?? {}).reduce(withText, noFiles),
  ...(specification.files && { manifests: [] }),
  ...(specification.bare && { bare: true }),
  network: machineNetwork(specification.name, specification.address, WIRE),
  ...(specification.isStandIn && { isStandIn: true }),
})

/** Kubelets of different machines list at different moments of the second. */
export const relistPhase = (name: string, draw: Draw): Millis => Math.floor(draw('relist', name) * 1000)
