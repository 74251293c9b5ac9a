/** Explains failed requests and restarts by a container's probes, lifecycle hooks and pull policy. */

import { appContainersFirst, type ContainerWithPath, type FieldPath } from '../../api/pod-template.ts'
import type { Container, Pod, Probe } from '../../api/types.generated.ts'
import { storeOf } from '../../cluster/world.ts'
import { getObject } from '../../etcd/store.ts'
import { isInvalidReference, parseImage } from '../../images/registry/image-reference.ts'
import { ruleFor } from '../../images/registry/image-rules.ts'
import type { ImageRule } from '../../images/registry/image-settings.ts'
import { assumedProgramOf, completedRule } from '../../images/stand-in/assumed-programs.ts'
import { statusOfContainer } from '../../kinds/core/pod/derived-names.ts'
import {
  gracePeriodOf,
  hasPreStop,
  isAlwaysPulled,
  preStopDoesWork,
  preStopSleepSeconds,
  secondsAllowedBy,
} from '../../kinds/core/pod/lifecycle.ts'
import { isPodReady } from '../../kinds/core/pod/pod-state.ts'
import { mayNoticeHang } from '../../node/kubelet/prober/exec-tcp-grpc.ts'
import { unique } from '../../std/lists.ts'
import { type Millis, seconds } from '../../std/time.ts'
import type { EarlyShutdown, SidecarOrder } from '../causes/outages/lifecycle.ts'
import type { KilledByProbe } from '../causes/outages/probes.ts'
import { eventsAbout } from '../lookup/cluster-state.ts'
import { probeKillIn } from '../reports/event-messages.ts'
import { atWorkload, type Moment, type OutageCause, type WorkloadOutage } from './outage.ts'

interface ContainerInfo extends ContainerWithPath {
  /** What kubefold.yaml says about its image, such as the start-up time. */
  readonly rule: ImageRule | undefined
}

type Containers = Pick<WorkloadOutage, 'workload' | 'images'>

/** With the title of its workload, the rule includes what a Check assumes about the program. */
export function ruleOfContainer(
  images: Containers['images'],
  container: ContainerWithPath['container'],
  workload = '',
): ImageRule | undefined {
  const reference = parseImage(container.image ?? '')
  const stated = isInvalidReference(reference) ? undefined : ruleFor(images, reference, container.name)
  const assumed = assumedProgramOf(images, workload, container)
  return assumed ? completedRule(assumed, stated) : stated
}

const containersWithRules = ({ workload, images }: Containers): readonly ContainerInfo[] =>
  appContainersFirst(workload).map(({ container, path }) => ({
    container,
    path,
    rule: ruleOfContainer(images, container, `${workload.kind} ${workload.key}`),
  }))

const appContainerRules = (outage: Containers): readonly ImageRule[] =>
  containersWithRules(outage)
    .slice(0, outage.workload.spec.containers.length)
    .flatMap(({ rule }) => rule ?? [])

/** The addresses that the workload's images need or call. Their loss makes its Pods unready through no fault of their own. */
export const neededAddressesOf = (outage: Containers): readonly string[] =>
  appContainerRules(outage).flatMap(({ needs = [], paths = {} }) => {
    const calls = Object.values(paths).flatMap((path) => path.calls ?? [])
    return [...needs, ...unique(calls.filter(({ optional }) => !optional).map(({ url }) => url))]
  })

const declaresPort = ({ container, rule }: ContainerInfo, port: number): boolean =>
  rule?.listens?.includes(port) || (container.ports ?? []).some(({ containerPort }) => containerPort === port)

/** The container that declares a port; the first one if none does. */
export function containerForPort(outage: Containers, port: number | undefined): ContainerInfo {
  const all = containersWithRules(outage)
  return all.find((candidate) => port !== undefined && declaresPort(candidate, port)) ?? all[0]!
}

interface LateRequests {
  readonly port: number | undefined
  /** The Ingress whose controller sends them. Without one, kube-proxy does. */
  readonly ingress?: string | undefined
  readonly endpointDelay?: Millis | undefined
  /** They may need any other container of the Pod. */
  readonly mayNeedSidecar?: boolean
}

/** Why a terminating Pod stops listening while requests are still sent to it. */
export function shutdownCause(outage: WorkloadOutage, requests: LateRequests): OutageCause {
  const { port, ingress, endpointDelay, mayNeedSidecar = false } = requests
  const { workload } = outage
  const { container, path, rule } = containerForPort(outage, port)
  const [ofSidecar] = earlySidecarCauses(outage, (server) => mayNeedSidecar && server === container)
  if (ofSidecar) return ofSidecar
  const grace = gracePeriodOf(workload)
  const isHookCutShort = grace > 0 && preStopSleepSeconds(container) > grace
  const shutdownAt = (preStop: EarlyShutdown['preStop'], field: FieldPath): OutageCause => ({
    cause: {
      type: 'early-shutdown',
      container: container.name,
      ingress,
      preStop,
      image: container.image,
      isSigtermKnown: Boolean(rule?.onSigterm),
      ...(isHookCutShort && { cutShortAfter: seconds(grace) }),
      ...(endpointDelay !== undefined && { endpointDelay }),
    },
    ...atWorkload(workload, ...field),
  })
  if (grace === 0 || isHookCutShort)
    return shutdownAt('no-time', [...workload.specPath, 'terminationGracePeriodSeconds'])
  if (!hasPreStop(container)) return shutdownAt('none', [...path, 'lifecycle'])
  return shutdownAt(preStopDoesWork(container) ? 'runs-in-image' : 'sleep', [...path, 'lifecycle', 'preStop'])
}

export function earlyReadinessCause(outage: Containers, port: number | undefined): OutageCause {
  const { container, path, rule } = containerForPort(outage, port)
  const hasReadinessProbe = Boolean(container.readinessProbe)
  return {
    cause: { type: 'ready-too-early', container: container.name, port, hasReadinessProbe, startup: rule?.startup },
    ...atWorkload(outage.workload, ...path, 'readinessProbe'),
  }
}

/** Why a Pod is Ready although it does not listen. */
export const readinessCause = (outage: WorkloadOutage, { port }: { readonly port: number }): OutageCause =>
  probeKillCause(outage) ?? earlyReadinessCause(outage, port)

interface SidecarRequests {
  readonly port: number
  /** Undefined for a mesh proxy. */
  readonly sidecarPort: number | undefined
  /** The name of the sidecar, if it is only inferred that requests need it. */
  readonly inferredSidecar?: string | undefined
  /** The sidecar has exited. Otherwise it has yet to start. */
  readonly hasStopped: boolean
}

const atSidecar = (
  { workload }: Containers,
  { container, path, rule }: ContainerInfo,
  order: Pick<SidecarOrder, 'type' | 'container' | 'isInferred'>,
): OutageCause<SidecarOrder> => ({
  cause: { ...order, sidecar: container.name, image: container.image, isSigtermKnown: Boolean(rule?.onSigterm) },
  ...atWorkload(workload, ...path, 'name'),
})

/** Why a Pod receives requests while a sidecar that they need does not run. */
export function sidecarCause(outage: WorkloadOutage, requests: SidecarRequests): OutageCause {
  const { port, sidecarPort, inferredSidecar, hasStopped } = requests
  const server = containerForPort(outage, port)
  const others = containersWithRules(outage).filter(({ container }) => container !== server.container)
  const isNeeded = (other: ContainerInfo): boolean =>
    sidecarPort === undefined ? other.rule?.meshProxy === true : declaresPort(other, sidecarPort)
  const inferred = others.find(({ container }) => container.name === inferredSidecar)
  const sidecar = inferred ?? others.find(isNeeded) ?? others[0] ?? server
  const type = hasStopped ? 'sidecar-exits-first' : 'sidecar-starts-late'
  return atSidecar(outage, sidecar, { type, container: server.container.name, ...(inferred && { isInferred: true }) })
}

/** A container without a preStop hook gets SIGTERM at once, while one with a hook still serves requests that may need it. */
export function earlySidecarCauses(
  outage: Containers,
  needs: (server: Container, sidecar: Container) => boolean,
): readonly OutageCause<SidecarOrder>[] {
  const { containers } = outage.workload.spec
  return containersWithRules(outage)
    .filter(({ container }) => containers.includes(container) && !hasPreStop(container))
    .flatMap((sidecar) => {
      const server = containers.find((one) => hasPreStop(one) && needs(one, sidecar.container))
      return server
        ? atSidecar(outage, sidecar, { type: 'sidecar-exits-first', container: server.name, isInferred: true })
        : []
    })
}

/** A database proxy often has its port only in an argument, such as `--port=5432`. */
export function likelyPortsOf({ ports = [], command = [], args = [] }: Container): readonly number[] {
  const mentioned = [...command, ...args].join(' ').split(/\D+/).map(Number)
  return ports.length > 0 ? ports.map(({ containerPort }) => containerPort) : mentioned
}

/** The probe for which the kubelet killed one of the workload's containers, if it did. */
export function probeKillCause(outage: WorkloadOutage): OutageCause<KilledByProbe> | undefined {
  const { workload, after, podUids } = outage
  const kill = probeKillIn(eventsAbout(after.world, workload.namespace, podUids))
  const killed = containersWithRules(outage).find(({ container }) => container.name === kill?.container)
  const probe = kill && killed?.container[kill.probe]
  if (!kill || !killed || !probe) return undefined
  const timeUntilKill = seconds(secondsAllowedBy(probe))
  return {
    cause: { type: 'killed-by-probe', ...kill, timeUntilKill, startup: killed.rule?.startup },
    ...atWorkload(workload, ...killed.path, kill.probe),
  }
}

/** With `images[].needs`, the probes fail without DNS, and no manifest could prevent that. */
const hasNeeds = (outage: Containers): boolean => appContainerRules(outage).some(({ needs }) => needs?.length)

/** Why no Pod stayed ready during an outage of the cluster DNS. */
export const dnsReadinessCause = (outage: WorkloadOutage): OutageCause | undefined =>
  hasNeeds(outage)
    ? undefined
    : { cause: { type: 'depends-on-dns' }, ...atWorkload(outage.workload, 'spec', 'template') }

/** The probe that killed a container during an outage of the cluster DNS, if one did. */
export function dnsRestartCause(outage: WorkloadOutage): OutageCause | undefined {
  const kill = hasNeeds(outage) ? undefined : probeKillCause(outage)
  return kill && { ...kill, cause: { type: 'depends-on-dns', killedContainer: kill.cause.container } }
}

interface OfPod {
  /** `namespace/name` */
  readonly pod: string
}

const podAt = ({ world }: Moment, key: string): Pod | undefined =>
  getObject(storeOf(world), 'pods', key) as Pod | undefined

interface Hang extends OfPod {
  /** The port at which requests hung, if any did. */
  readonly port: number | undefined
  readonly receivesRequests: boolean
}

/** The kernel accepts connections for a program that hangs, and its files and processes are still there. */
export const noticesHang = (probe: Probe | undefined): boolean =>
  probe !== undefined && !probe.tcpSocket && (!probe.exec || mayNoticeHang(probe.exec.command ?? []))

/** Undefined unless the hanging Pod is still Ready and has not been restarted. */
export function undetectedHangCause(outage: WorkloadOutage, hang: Hang): OutageCause | undefined {
  const { port, receivesRequests } = hang
  const before = podAt(outage.before, hang.pod)
  const after = podAt(outage.after, hang.pod)
  const { container, path } = containerForPort(outage, port)
  const restartsOf = ({ status = {} }: Pod) => statusOfContainer(status, container.name)?.restartCount
  if (!before || !after || !isPodReady(after) || restartsOf(after) !== restartsOf(before)) return undefined
  const probe = receivesRequests ? 'readinessProbe' : 'livenessProbe'
  const slow = noticesHang(container[probe]) && ({ isProbeSlow: true } as const)
  return {
    cause: { type: 'undetected-hang', container: container.name, receivesRequests, ...slow },
    ...atWorkload(outage.workload, ...path, probe),
  }
}

const PULL_FAILURES: readonly (string | undefined)[] = ['ErrImagePull', 'ImagePullBackOff']

/** Undefined unless a container that is always pulled waits for its image, in `pod` or else in any Pod of the workload. */
export function pullPolicyCause({ workload, after }: WorkloadOutage, { pod }: Partial<OfPod>): OutageCause | undefined {
  const pods = pod === undefined ? after.pods : [podAt(after, pod) ?? []].flat()
  const waitsIn = ({ status = {} }: Pod, { name }: Container): boolean =>
    PULL_FAILURES.includes(statusOfContainer(status, name)?.state?.waiting?.reason)
  const waiting = appContainersFirst(workload).find(
    ({ container }) => isAlwaysPulled(container) && pods.some((one) => waitsIn(one, container)),
  )
  if (!waiting) return undefined
  return {
    cause: { type: 'restart-needs-registry', container: waiting.container.name },
    ...atWorkload(workload, ...waiting.path, 'imagePullPolicy'),
  }
}
