/**
 * Reproduces upstream's repeated metadata errors on update. The generic handler validates metadata, then each kind
 * validates it again in its own order: the whole metadata, the change, and the rest of the object.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/registry/rest/update.go, pkg/apis/<group>/validation (Validate…Update)
 */
import { type MetadataRules, metadataProblems, metadataUpdateProblems } from '../../api/meta-validation.ts'
import type { KubeObject, ResourceName } from '../../api/object.ts'
import { pathSegment } from '../../api/path-segment.ts'
import type { Problem } from '../../api/problem.ts'
import type { Exchange } from '../exchange.ts'

type Look = 'whole' | 'change' | 'rest'

const USUAL: readonly Look[] = ['change', 'rest']

const OTHERS: readonly (readonly [order: readonly Look[], resources: string])[] = [
  [
    ['change', 'whole', 'rest'],
    `configmaps endpoints persistentvolumeclaims pods secrets serviceaccounts controllerrevisions.apps ingresses.networking.k8s.io
    ingressclasses.networking.k8s.io volumeattributesclasses.storage.k8s.io apiservices.apiregistration.k8s.io`,
  ],
  [
    ['whole', 'rest', 'change'],
    `namespaces nodes jobs.batch roles.rbac.authorization.k8s.io rolebindings.rbac.authorization.k8s.io
    clusterroles.rbac.authorization.k8s.io clusterrolebindings.rbac.authorization.k8s.io storageclasses.storage.k8s.io
    csistoragecapacities.storage.k8s.io runtimeclasses.node.k8s.io certificatesigningrequests.certificates.k8s.io
    ipaddresses.networking.k8s.io deviceclasses.resource.k8s.io resourceclaims.resource.k8s.io
    resourceclaimtemplates.resource.k8s.io`,
  ],
  [
    ['whole', 'rest'],
    `limitranges endpointslices.discovery.k8s.io csinodes.storage.k8s.io volumeattachments.storage.k8s.io
    flowschemas.flowcontrol.apiserver.k8s.io prioritylevelconfigurations.flowcontrol.apiserver.k8s.io
    validatingwebhookconfigurations.admissionregistration.k8s.io mutatingwebhookconfigurations.admissionregistration.k8s.io
    validatingadmissionpolicies.admissionregistration.k8s.io mutatingadmissionpolicies.admissionregistration.k8s.io
    validatingadmissionpolicybindings.admissionregistration.k8s.io
    mutatingadmissionpolicybindings.admissionregistration.k8s.io`,
  ],
  [['whole', 'whole', 'rest'], 'persistentvolumes'],
  [['rest'], 'events poddisruptionbudgets.policy'],
]

const ORDERS: ReadonlyMap<string, readonly Look[]> = new Map(
  OTHERS.flatMap(([order, resources]) => resources.split(/\s+/).map((resource) => [resource, order] as const)),
)

/** Subresource updates validate only the metadata change, and for CronJobs not even that. */
function orderFor(resource: ResourceName, subresource: string | undefined): readonly Look[] {
  if (subresource) return resource === 'cronjobs.batch' ? ['rest'] : USUAL
  return ORDERS.get(resource) ?? USUAL
}

/** `rest` holds the kind's errors outside metadata. */
export function updateProblems(
  { resource, request }: Exchange,
  { metadata }: KubeObject,
  old: KubeObject,
  rules: MetadataRules,
  rest: readonly Problem[],
): readonly Problem[] {
  const looks: Readonly<Record<Look, (rules: MetadataRules) => readonly Problem[]>> = {
    whole: (by) => metadataProblems(metadata, by),
    change: (by) => metadataUpdateProblems(metadata, old.metadata, by),
    rest: () => rest,
  }
  const server = { ...rules, name: pathSegment }
  const isFine = looks.whole(server).length + looks.change(server).length === 0
  if (isFine && !metadata.generateName) return rest
  const plain = { ...server, plainFinalizers: true }
  const again = orderFor(resource.name, request.subresource).flatMap((look) => looks[look](rules))
  return [...looks.whole(plain), ...looks.change(plain), ...again]
}
