/**
 * Works out the image rules with which `kubefold init` records the ports that each image listens on.
 *
 * A stand-in listens on whichever ports its container, its probes and its Services name. So if someone later changes a `targetPort` from
 * 8080 to 8081 by mistake, the stand-in follows, and the check passes. The rule `{match: "acme/web", listens: [8080]}` prevents that.
 *
 * A wrong rule would do harm, so an image gets one only if today's manifests agree about its ports.
 */

import { containersOf } from '../../api/pod-template.ts'
import { isTcp } from '../../api/port-protocol.ts'
import type { Container, Service, ServicePort } from '../../api/types.generated.ts'
import { portsProbedAtPodIp } from '../../diagnosis/readiness/loopback-listeners.ts'
import { withoutTagAndDigest } from '../../images/registry/image-reference.ts'
import { portNumber } from '../../node/kubelet/kuberuntime/container-ports.ts'
import { portsNamedBy } from '../../node/programs/stand-in/ports.ts'
import { groupBy } from '../../std/group-by.ts'
import { isSameList, unique } from '../../std/lists.ts'
import { containerConfigOf } from '../deploy/calls/container-config.ts'
import { serviceBackends } from '../deploy/calls/resolve.ts'
import { classifyImage } from '../load/prepare/image-class.ts'
import type { ManifestIndex } from '../model/objects/inventory.ts'
import type { Workload } from '../model/objects/workload.ts'
import { ownPortSetting } from '../rules/lints/configured-ports.ts'

export interface PortRule {
  readonly match: string
  readonly container?: string
  readonly listens: readonly number[]
}

/**
 * One container that runs an image. `listens` is empty if its ports are not known. `isConfigured` means that a variable or a flag chooses
 * its port.
 */
type ImageUse = Required<PortRule> & { readonly isConfigured: boolean }

const ascending = (ports: readonly number[]): readonly number[] => unique(ports).toSorted((a, b) => a - b)

const servicePortsOf = (workload: Workload, index: ManifestIndex): readonly ServicePort[] =>
  index
    .allInNamespace<Service>('Service', workload.namespace)
    .filter((service) => serviceBackends(service, [index]).includes(workload))
    .flatMap(({ object }) => object.spec?.ports ?? [])

/** The numbers of the container ports that these Service ports forward to. A `targetPort` that is a name is left out. */
const targetsOf = (ports: readonly ServicePort[]): readonly number[] =>
  ports.flatMap(({ port, targetPort }) => (typeof targetPort === 'string' ? [] : targetPort || port))

/** The ports that only UDP or SCTP is sent to. A container often declares them without their protocol. */
function datagramPortsOf(servicePorts: readonly ServicePort[], containers: readonly Container[]): readonly number[] {
  const overTcp = containers.flatMap((container) => [
    ...portsProbedAtPodIp(container),
    ...servicePorts.filter(isTcp).map(({ port, targetPort }) => portNumber(container, targetPort || port)),
  ])
  return targetsOf(servicePorts).filter((port) => !overTcp.includes(port))
}

/**
 * Captures the port in a setting that says where to listen: `8080`, `--port=8080`, `:8080`, `0.0.0.0:8080` or
 * `http://+:8080`.
 */
const OWN_PORT = /^(?:--?[\w.-]+=)?(?:(?:https?:\/\/)?(?:0\.0\.0\.0|\[::]|[+*])?:)?(\d+)$/

/** What the Services of a workload say about the ports of its Pods. */
interface PodPorts {
  /** The TCP ports that a Service forwards to, and that no container or probe names. They are taken to be the first container's. */
  readonly onlyInServices: readonly number[]
  /** It is not clear which container listens on those, or whether they or the ports of the containers are the mistake. */
  readonly isAmbiguous: boolean
  /** The ports that a Service forwards TCP to, or that a container declares. */
  readonly forwardedOrDeclared: readonly number[]
  readonly datagramPorts: readonly number[]
}

function podPortsOf(workload: Workload, index: ManifestIndex): PodPorts {
  const containers = containersOf(workload).map(({ container }) => container)
  const inContainers = containers.flatMap(portsNamedBy)
  const servicePorts = servicePortsOf(workload, index)
  const forwarded = targetsOf(servicePorts.filter(isTcp))
  const declared = containers.flatMap(({ ports }) => ports ?? []).map(({ containerPort }) => containerPort)
  const onlyInServices = forwarded.filter((port) => !inContainers.includes(port))
  return {
    onlyInServices,
    isAmbiguous: onlyInServices.length > 0 && (inContainers.length > 0 || workload.spec.containers.length > 1),
    forwardedOrDeclared: [...forwarded, ...declared],
    datagramPorts: datagramPortsOf(servicePorts, containers),
  }
}

/**
 * Whether a variable or a flag chooses the port, as `PORT=8080` does. The port is then no fact about the image. The setting may even name
 * another port than the manifests, and a rule would then silence the lint `configured-port-mismatch`.
 */
function isChosenBySetting(
  ports: readonly number[],
  { variables, commandLine }: ReturnType<typeof containerConfigOf>,
  index: ManifestIndex,
): boolean {
  if (ports.length === 0) return false
  const isInSettings = [...variables, ...commandLine].some(({ text }) =>
    ports.includes(Number(OWN_PORT.exec(text)?.[1])),
  )
  return isInSettings || ownPortSetting(commandLine, variables, index) !== undefined
}

/**
 * Works out the ports of each container of the workload. `listens` stays empty wherever a rule could be wrong or hide a
 * mistake.
 */
function imageUsesIn(workload: Workload, index: ManifestIndex, loadedImages: readonly string[]): readonly ImageUse[] {
  const { onlyInServices, isAmbiguous, forwardedOrDeclared, datagramPorts } = podPortsOf(workload, index)
  return containersOf(workload).map((placed) => {
    const { container } = placed
    const { image = '', name } = container
    const match = withoutTagAndDigest(image)
    const withoutRule: ImageUse = { match, container: name, listens: [], isConfigured: false }
    const isStandIn =
      loadedImages.includes(match) ||
      classifyImage(image, { unknownImages: 'stand-in', rules: [] }, container).type === 'stand-in'
    // A rule would replace the model of an image, or hide that the image cannot be pulled.
    if (!isStandIn) return withoutRule
    const ports = [
      ...portsNamedBy(container).filter((port) => !datagramPorts.includes(port)),
      ...(container === workload.spec.containers[0] ? onlyInServices : []),
    ]
    if (isChosenBySetting(ports, containerConfigOf(workload, placed, [index]), index))
      return { ...withoutRule, isConfigured: true }
    // A probe may use a port that nothing else names. A rule with that port would silence the lint `unserved-probe-port`.
    const hasStrayProbe = forwardedOrDeclared.length > 0 && ports.some((port) => !forwardedOrDeclared.includes(port))
    return isAmbiguous || hasStrayProbe ? withoutRule : { ...withoutRule, listens: ascending(ports) }
  })
}

/** One rule for the image, or one for each name of a container if their ports differ. */
function rulesOfImage(uses: readonly ImageUse[]): readonly PortRule[] {
  const { match, listens } = uses[0]!
  if (uses.every((use) => isSameList(use.listens, listens))) return listens.length > 0 ? [{ match, listens }] : []
  return [...groupBy(uses, ({ container }) => container)]
    .filter(([, alike]) => alike.every((use) => use.listens.length > 0))
    .map(([container, alike]) => ({ match, container, listens: ascending(alike.flatMap((use) => use.listens)) }))
}

const imageUsesOf = (applications: readonly ManifestIndex[], loadedImages: readonly string[]): readonly ImageUse[] =>
  applications.flatMap((index) => index.workloads.flatMap((workload) => imageUsesIn(workload, index, loadedImages)))

/** Whether a container gets no rule because a variable or a flag chooses its port. */
export const hasConfiguredPorts = (applications: readonly ManifestIndex[], loadedImages: readonly string[]): boolean =>
  imageUsesOf(applications, loadedImages).some(({ isConfigured }) => isConfigured)

/**
 * Returns the rules for all images whose ports are clear.
 * @param applications The valid manifests of each application.
 * @param loadedImages The images that no registry has, and that the new Config will run as stand-ins
 *   (`loaded-images.ts`).
 */
export function portRulesOf(
  applications: readonly ManifestIndex[],
  loadedImages: readonly string[],
): readonly PortRule[] {
  return [...groupBy(imageUsesOf(applications, loadedImages), ({ match }) => match).values()].flatMap(rulesOfImage)
}
