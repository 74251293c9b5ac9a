/** Finds the container that recorded the spans of each traced service. */

import type { Container } from '../../../api/types.generated.ts'
import { APP_NAME_LABEL } from '../../../api/well-known-names.ts'
import type { ManifestIndex } from '../../model/objects/inventory.ts'
import type { Workload } from '../../model/objects/workload.ts'
import type { TracedService } from '../../model/risks/traces.ts'

export interface ServiceMatch {
  readonly service: TracedService
  readonly workload: Workload
  readonly container: Container
}

/** The Downward API often passes on a label: `metadata.labels['app']`. */
function variableOf({ labels }: Workload, { env = [] }: Container, name: string): string | undefined {
  const variable = env.findLast((one) => one.name === name)
  const path = variable?.valueFrom?.fieldRef?.fieldPath
  return variable?.value ?? Object.entries(labels).find(([key]) => path === `metadata.labels['${key}']`)?.[1]
}

const declaredName = (workload: Workload, container: Container): string | undefined =>
  variableOf(workload, container, 'OTEL_SERVICE_NAME') ??
  /(?:^|,)\s*service\.name=([^,\s]+)/.exec(variableOf(workload, container, 'OTEL_RESOURCE_ATTRIBUTES') ?? '')?.[1]

/** `CartService` and `cart` have the same stem. */
const stemOf = (name: string): string => name.toLowerCase().replace(/[^a-z\d]|(service|svc)$/g, '')

/**
 * The most reliable comes first. A service that names its workload is not matched by a similar name.
 *
 * If an attribute such as `k8s.deployment.name` names the workload, the only other test is for a container that
 * declares the name of the service, as in `OTEL_SERVICE_NAME`. Otherwise that test comes first, and is followed by the
 * name of the workload, by its labels, and by a similar name.
 */
function testsFor({ name, workloadName }: TracedService): readonly ((workload: Workload) => boolean)[] {
  const declaresName = (workload: Workload): boolean =>
    workload.spec.containers.some((container) => declaredName(workload, container) === name)
  if (workloadName !== undefined) return [(workload) => workload.name === workloadName, declaresName]
  return [
    declaresName,
    (workload) => workload.name === name,
    ({ labels }) => labels['service.istio.io/canonical-name'] === name,
    ({ labels }) => labels[APP_NAME_LABEL] === name || labels.app === name,
    (workload) => stemOf(workload.name) === stemOf(name),
  ]
}

function containerOf(service: TracedService, workload: Workload): Container | undefined {
  const { containers } = workload.spec
  return (
    containers.find(({ name }) => name === service.container) ??
    containers.find((container) => declaredName(workload, container) === service.name) ??
    containers.find(({ name }) => name === service.name || name === workload.name) ??
    containers[0]
  )
}

/** The workloads that pass each test. Manifests in `default` may be deployed to any namespace. */
function candidatesFor(service: TracedService, workloads: readonly Workload[]): readonly (readonly Workload[])[] {
  const scopes = service.namespace
    ? [service.namespace, 'default'].map((name) => workloads.filter(({ namespace }) => namespace === name))
    : [workloads]
  return scopes.flatMap((scope) => testsFor(service).map((test) => scope.filter(test)))
}

/** Istio names a service `APPLICATION.NAMESPACE`. */
function asIstioService(service: TracedService): readonly TracedService[] {
  const [, name, namespace] = /^(.+?)\.([a-z\d-]+)(?:\.svc(?:\.cluster\.local)?)?$/.exec(service.name) ?? []
  return name && (service.namespace ?? namespace) === namespace ? [{ name, namespace, paths: service.paths }] : []
}

/** Undefined if no workload fits, or if several fit equally well. */
export function matchService(service: TracedService, { workloads }: ManifestIndex): ServiceMatch | undefined {
  const candidates = [service, ...asIstioService(service)].flatMap((one) => candidatesFor(one, workloads))
  const [workload, rival] = candidates.find((found) => found.length > 0) ?? []
  const container = workload && !rival ? containerOf(service, workload) : undefined
  return workload && container && { service, workload, container }
}
