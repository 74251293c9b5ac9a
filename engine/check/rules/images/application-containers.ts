/** The containers of an application with their image rules, and where a URL leads among them, whether or not they run. */

import { allContainers } from '../../../api/pod-template.ts'
import type { Labels } from '../../../api/selector.ts'
import { matchesSelector } from '../../../api/selector.ts'
import type { Container, Pod, Service } from '../../../api/types.generated.ts'
import { destinationOfUrl } from '../../../cluster/traffic/graph/destination.ts'
import { serviceNamed } from '../../../cluster/traffic/routes/host-names.ts'
import type { World } from '../../../cluster/world.ts'
import { listObjects } from '../../../etcd/store.ts'
import { HEALTH_CHECK } from '../../../images/grpc-health.ts'
import { isInvalidReference, parseImage } from '../../../images/registry/image-reference.ts'
import { appliesTo, ruleFor } from '../../../images/registry/image-rules.ts'
import type { ImageRule } from '../../../images/registry/image-settings.ts'
import { workloadOf } from '../../../kinds/core/pod/workload-title.ts'
import { portsNamedBy } from '../../../node/programs/stand-in/ports.ts'
import { isLoopback } from '../../../std/host.ts'
import { distinctBy } from '../../../std/lists.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { lookupKey } from '../../model/objects/workload.ts'

export interface ApplicationContainer {
  /** `Deployment shop/web` */
  readonly workload: string
  readonly namespace: string
  readonly labels: Labels
  readonly spec: Container
  /**
   * Whether it is the first regular container of its Pod. That one is taken to serve the ports that no container names.
   */
  readonly isFirst: boolean
  readonly rule: ImageRule | undefined
}

/** A rule that only states traits counts if no other matches, because a step of a Check may add settings to it. */
export function ruleOfImage(rules: readonly ImageRule[], image: string, container?: string): ImageRule | undefined {
  const reference = parseImage(image)
  if (isInvalidReference(reference)) return undefined
  return ruleFor({ rules }, reference, container) ?? rules.find((rule) => appliesTo(rule, reference, container))
}

/**
 * The containers of the workloads in the manifests, and of the Pods in the cluster, which something else may have
 * created. Replicas are listed once.
 */
export function applicationContainers(
  world: World,
  manifests: readonly Manifest[],
  rules: readonly ImageRule[],
): readonly ApplicationContainer[] {
  const written = indexManifests(manifests).workloads.map(({ kind, namespace, name, labels, spec }) => ({
    workload: lookupKey(kind, namespace, name),
    namespace,
    labels,
    spec,
  }))
  const running = (listObjects(world.server.store, 'pods') as readonly Pod[]).map((pod) => ({
    workload: workloadOf(pod),
    namespace: pod.metadata.namespace!,
    labels: pod.metadata.labels ?? {},
    spec: pod.spec,
  }))
  const containers = [...running, ...written].flatMap((owner) =>
    allContainers(owner).map((spec) => ({
      ...owner,
      spec,
      isFirst: spec === owner.spec.containers?.[0],
      rule: ruleOfImage(rules, spec.image ?? '', spec.name),
    })),
  )
  return distinctContainers(containers)
}

export const distinctContainers = (containers: readonly ApplicationContainer[]): readonly ApplicationContainer[] =>
  distinctBy(containers, ({ workload, spec }) => JSON.stringify([workload, spec.name, spec.image, probedPathsOf(spec)]))

const withoutQuery = (path: string): string => path.split('?', 1)[0]!

export const requestedPathOf = (url: string): string => withoutQuery(destinationOfUrl(url).message.request?.path ?? '/')

const PROBE_FIELDS = ['livenessProbe', 'readinessProbe', 'startupProbe'] as const

/** The path that each HTTP or gRPC probe requests, with a leading slash and without its query. */
export const probedPathsOf = (container: Container): readonly { readonly probe: string; readonly path: string }[] =>
  PROBE_FIELDS.flatMap((probe) => {
    const { httpGet, grpc } = container[probe] ?? {}
    if (grpc) return { probe, path: HEALTH_CHECK }
    return httpGet ? { probe, path: withoutQuery(httpGet.path ?? '').replace(/^\/?/, '/') } : []
  })

function containersOnPort(
  candidates: readonly ApplicationContainer[],
  port: number | string,
): readonly ApplicationContainer[] {
  if (typeof port === 'string') return candidates.filter(({ spec }) => spec.ports?.some(({ name }) => name === port))
  const naming = candidates.filter(({ spec, rule }) => (rule?.listens ?? portsNamedBy(spec)).includes(port))
  return naming.length > 0 ? naming : candidates.filter(({ isFirst }) => isFirst)
}

function containersBehind(
  containers: readonly ApplicationContainer[],
  { metadata, spec }: Service,
  port: number,
): readonly ApplicationContainer[] {
  const matchLabels = spec.selector
  // A client of a headless Service connects to the Pod directly, so the port is not translated.
  const targetPort = spec.clusterIP === 'None' ? port : spec.ports?.find((one) => one.port === port)?.targetPort
  if (!matchLabels || targetPort === undefined) return []
  const selected = containers.filter(
    ({ namespace, labels }) => namespace === metadata.namespace && matchesSelector({ matchLabels }, labels),
  )
  return containersOnPort(selected, targetPort)
}

/** The containers that a call reaches through a Service or on localhost. */
export function calledContainers(
  world: World,
  containers: readonly ApplicationContainer[],
  caller: ApplicationContainer,
  url: string,
): readonly ApplicationContainer[] {
  const { host, port } = destinationOfUrl(url)
  if (isLoopback(host))
    return containers.filter(
      ({ workload, spec, rule }) =>
        workload === caller.workload && (rule?.listens ?? portsNamedBy(spec)).includes(port),
    )
  const named = serviceNamed(world, caller.namespace, host)
  return named ? containersBehind(containers, named.service, port) : []
}
