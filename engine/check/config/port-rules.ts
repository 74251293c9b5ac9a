/** Derives image rules that fix the ports of stand-ins. Without one, a stand-in follows a Service or a probe to any wrong port. */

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

/** One container. `listens` is empty if its ports are not known. */
type ImageUse = Required<PortRule> & { readonly isConfigured: boolean }

const ascending = (ports: readonly number[]): readonly number[] => unique(ports).toSorted((a, b) => a - b)

const servicePortsOf = (workload: Workload, index: ManifestIndex): readonly ServicePort[] =>
  index
    .allInNamespace<Service>('Service', workload.namespace)
    .filter((service) => serviceBackends(service, [index]).includes(workload))
    .flatMap(({ object }) => object.spec?.ports ?? [])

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

/** `8080`, `--port=8080`, `:8080`, `0.0.0.0:8080` or `http://+:8080`. */
const OWN_PORT = /^(?:--?[\w.-]+=)?(?:(?:https?:\/\/)?(?:0\.0\.0\.0|\[::]|[+*])?:)?(\d+)$/

function imageUsesIn(workload: Workload, index: ManifestIndex, loadedImages: readonly string[]): readonly ImageUse[] {
  const containers = containersOf(workload).map(({ container }) => container)
  const named = containers.flatMap(portsNamedBy)
  const servicePorts = servicePortsOf(workload, index)
  const targets = targetsOf(servicePorts.filter(isTcp))
  const datagramPorts = datagramPortsOf(servicePorts, containers)
  const unnamed = targets.filter((port) => !named.includes(port))
  // If a Service and its Pods name different ports, either may be the mistake.
  const isAmbiguous = unnamed.length > 0 && (named.length > 0 || workload.spec.containers.length > 1)
  const served = [
    ...targets,
    ...containers.flatMap(({ ports }) => ports ?? []).map(({ containerPort }) => containerPort),
  ]
  return containersOf(workload).map((placed) => {
    const { container } = placed
    const { image = '', name } = container
    const match = withoutTagAndDigest(image)
    // A rule would replace the model of an image, or hide that the image cannot be pulled.
    const isStandIn =
      loadedImages.includes(match) ||
      classifyImage(image, { unknownImages: 'stand-in', rules: [] }, container).type === 'stand-in'
    const ports = [
      ...portsNamedBy(container).filter((port) => !datagramPorts.includes(port)),
      ...(container === workload.spec.containers[0] ? unnamed : []),
    ]
    // A rule with such a port would silence `unserved-probe-port`.
    const hasStrayProbe = served.length > 0 && ports.some((port) => !served.includes(port))
    const { variables, commandLine } = containerConfigOf(workload, placed, [index])
    const isInSettings = [...variables, ...commandLine].some(({ text }) =>
      ports.includes(Number(OWN_PORT.exec(text)?.[1])),
    )
    // The setting may name another port, and a rule would then silence `configured-port-mismatch`.
    const hasPortSetting = ports.length > 0 && ownPortSetting(commandLine, variables, index) !== undefined
    // A port that a setting chooses is no fact about the image.
    const isConfigured = isStandIn && (isInSettings || hasPortSetting)
    const listens = isStandIn && !isConfigured && !isAmbiguous && !hasStrayProbe ? ascending(ports) : []
    return { match, container: name, listens, isConfigured }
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

/** @param applications The valid manifests of each application. */
export function portRulesOf(
  applications: readonly ManifestIndex[],
  loadedImages: readonly string[],
): readonly PortRule[] {
  return [...groupBy(imageUsesOf(applications, loadedImages), ({ match }) => match).values()].flatMap(rulesOfImage)
}
