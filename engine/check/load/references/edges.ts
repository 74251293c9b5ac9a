/** Lists the edges that start at a manifest. Lints, `--base` and the HTML report use them. */
import { memoize } from '../../../std/cache.ts'
import { groupOf, kindOf } from '../../model/identity.ts'
import { indexManifests } from '../../model/inventory.ts'
import type { Manifest } from '../../model/manifest.ts'
import {
  apiServiceEdges,
  autoscalerEdges,
  bindingEdges,
  budgetEdges,
  conversionEdges,
  policyEdges,
  serviceEdges,
  statefulSetEdges,
  webhookEdges,
} from './built-in-edges.ts'
import { referencesWithCustomWorkloads } from './custom-workloads.ts'
import type { Edge, ReferenceByName, ReferenceBySelector, ReferencePurpose } from './edge.ts'
import {
  annotatedIssuerEdges,
  caSourceEdges,
  monitorEdges,
  operatorReferenceEdges,
  scaledObjectEdges,
  verticalAutoscalerEdges,
} from './operator-edges.ts'
import { gatewayEdges, ingressEdges, isRoute, routeEdges } from './routes.ts'
import { isTraefikRoute, traefikEdges } from './traefik.ts'

type Reader = (from: Manifest) => readonly Edge[]

/** By kind and API group. */
const READERS: ReadonlyMap<string, readonly Reader[]> = new Map(
  Object.entries({
    'APIService.apiregistration.k8s.io': [apiServiceEdges, caSourceEdges],
    'ClusterRoleBinding.rbac.authorization.k8s.io': [bindingEdges],
    'CustomResourceDefinition.apiextensions.k8s.io': [conversionEdges, caSourceEdges],
    'Gateway.gateway.networking.k8s.io': [gatewayEdges, annotatedIssuerEdges],
    'HorizontalPodAutoscaler.autoscaling': [autoscalerEdges],
    'Ingress.networking.k8s.io': [ingressEdges, annotatedIssuerEdges],
    'MutatingWebhookConfiguration.admissionregistration.k8s.io': [webhookEdges, caSourceEdges],
    'NetworkPolicy.networking.k8s.io': [policyEdges],
    'PodDisruptionBudget.policy': [budgetEdges],
    'RoleBinding.rbac.authorization.k8s.io': [bindingEdges],
    'ScaledObject.keda.sh': [scaledObjectEdges],
    'Service.': [serviceEdges],
    'StatefulSet.apps': [statefulSetEdges],
    'ValidatingWebhookConfiguration.admissionregistration.k8s.io': [webhookEdges, caSourceEdges],
    'VerticalPodAutoscaler.autoscaling.k8s.io': [verticalAutoscalerEdges],
  }),
)

/** All edges except those of purpose `dependency`. They need no decoding, so they are cheap. */
const declaredEdgesOf = memoize((manifest: Manifest): readonly Edge[] => {
  if (isTraefikRoute(manifest)) return traefikEdges(manifest)
  const readers = isRoute(manifest) ? [routeEdges] : READERS.get(`${kindOf(manifest)}.${groupOf(manifest)}`)
  return [...(readers ?? []), monitorEdges, operatorReferenceEdges].flatMap((read: Reader) => read(manifest))
})

const dependencyEdgesOf = memoize((from: Manifest): readonly ReferenceByName[] =>
  referencesWithCustomWorkloads(indexManifests([from])).map(({ kind, namespace, name, path, isOptional }) => ({
    from,
    purpose: 'dependency',
    path,
    target: { kind, namespace, name },
    isOptional,
  })),
)

export const isReferenceByName = (edge: Edge): edge is ReferenceByName => 'target' in edge

export const edgesOf = (manifest: Manifest): readonly Edge[] => [
  ...declaredEdgesOf(manifest),
  ...dependencyEdgesOf(manifest),
]

export const referencesByNameOf = (manifest: Manifest, purpose: ReferencePurpose): readonly ReferenceByName[] =>
  purpose === 'dependency'
    ? dependencyEdgesOf(manifest)
    : declaredEdgesOf(manifest).filter((edge): edge is ReferenceByName => edge.purpose === purpose)

/** The selector edge of a manifest. No kind has more than one. */
export const selectorReferenceOf = (manifest: Manifest): ReferenceBySelector | undefined =>
  declaredEdgesOf(manifest).find((edge): edge is ReferenceBySelector => !isReferenceByName(edge))
