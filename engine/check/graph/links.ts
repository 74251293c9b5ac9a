/** The references between manifests, by name and by label selector. They are read from the input, without a cluster. */
import type { LabelSelector } from '../../api/selector.ts'
import type {
  HorizontalPodAutoscaler,
  Ingress,
  NetworkPolicy,
  PodDisruptionBudget,
  Service,
} from '../../api/types.generated.ts'
import { selectorOfService } from '../lints/indexed-scene.ts'
import { kindOf, titleOf } from '../manifests/identity.ts'
import type { Entry, Inventory } from '../manifests/inventory.ts'
import type { Manifest } from '../manifests/manifest.ts'
import { allReferencesOf } from '../manifests/references.ts'
import { ingressBackendsOf, routeBackendsOf, routeParentsOf } from '../manifests/routes.ts'

export type Relation = 'attaches to' | 'routes to' | 'selects' | 'uses' | 'scales' | 'applies to'

export interface Target {
  readonly kind: string
  /** Empty for a cluster-scoped object. */
  readonly namespace: string
  readonly name: string
}

export interface Link {
  readonly from: Manifest
  readonly relation: Relation
  readonly target: Target
  /** The Pods run without the target. */
  readonly isOptional?: true
  /** For a selector, the title of the workload that it matched. A workload may have only a `generateName`. */
  readonly selected?: string
}

const namedLinks = (inventory: Inventory): readonly Link[] =>
  allReferencesOf(inventory).map(({ from, kind, namespace, name, isOptional }) => ({
    from,
    relation: 'uses',
    target: { kind, namespace, name },
    ...(isOptional && { isOptional }),
  }))

const linksTo = (from: Manifest, relation: Relation, kind: string, targets: readonly Omit<Target, 'kind'>[]) =>
  targets.flatMap(({ namespace, name }): readonly Link[] =>
    name && kind ? [{ from, relation, target: { kind, namespace, name } }] : [],
  )

function ingressLinks({ manifest, namespace, object }: Entry<Ingress>): readonly Link[] {
  const services = ingressBackendsOf(object).map(({ name }) => ({ namespace, name }))
  return linksTo(manifest, 'routes to', 'Service', services)
}

const routeLinks = (route: Manifest): readonly Link[] => [
  ...linksTo(route, 'attaches to', 'Gateway', routeParentsOf(route)),
  ...linksTo(route, 'routes to', 'Service', routeBackendsOf(route)),
]

function autoscalerLinks({ manifest, namespace, object }: Entry<HorizontalPodAutoscaler>): readonly Link[] {
  const target = object.spec?.scaleTargetRef
  return target ? linksTo(manifest, 'scales', target.kind, [{ namespace, name: target.name }]) : []
}

const selectorLinks = <T>(
  { all, selected }: Inventory,
  kind: string,
  relation: Relation,
  selectorOf: (object: T) => LabelSelector | undefined,
): readonly Link[] =>
  all<T>(kind).flatMap(({ manifest: from, namespace, object }) =>
    selected(namespace, selectorOf(object)).map(({ manifest, name }) => ({
      from,
      relation,
      target: { kind: kindOf(manifest), namespace, name },
      selected: titleOf(manifest),
    })),
  )

/** A target that is named may not exist. Selectors match only the workloads of the inventory. */
export const linksOf = (inventory: Inventory): readonly Link[] => [
  ...inventory.all<Ingress>('Ingress').flatMap(ingressLinks),
  ...inventory.manifests.flatMap(routeLinks),
  ...selectorLinks<Service>(inventory, 'Service', 'selects', (one) => one.spec && selectorOfService(one)),
  ...inventory.all<HorizontalPodAutoscaler>('HorizontalPodAutoscaler').flatMap(autoscalerLinks),
  ...selectorLinks<PodDisruptionBudget>(inventory, 'PodDisruptionBudget', 'applies to', ({ spec }) => spec?.selector),
  ...selectorLinks<NetworkPolicy>(inventory, 'NetworkPolicy', 'applies to', ({ spec }) => spec?.podSelector ?? {}),
  ...namedLinks(inventory),
]
