/**
 * The ResourceClaim controller creates claims from the ResourceClaimTemplates of Pods, and deallocates claims that no
 * Pod uses any more.
 *
 * Upstream: pkg/controller/resourceclaim/controller.go
 * Left out: claims for Pod groups.
 */
import { controllerReference, isDeleting, type Key, type KubeObject, keyFor, keyOf } from '../../api/object.ts'
import type { Pod, ResourceClaim, ResourceClaimTemplate } from '../../api/types.generated.ts'
import type { Command, Controller, View } from '../../client/controller.ts'
import { isPodTerminal } from '../../kinds/core/pod/pod-state.ts'
import { isProtected, PROTECTION } from '../../kinds/resource/protection.ts'
import { asking, create, record, remove, update, updateStatus } from '../ask.ts'
import { oneStep, withoutFinalizer } from '../steps.ts'

const CLAIMS = 'resourceclaims.resource.k8s.io'
const MADE_FOR = 'resource.kubernetes.io/pod-claim-name'

type Users = NonNullable<NonNullable<ResourceClaim['status']>['reservedFor']>

/** A deleted or terminal Pod no longer uses its claims. */
function isUsed(
  view: View,
  namespace: string | undefined,
  { name, uid }: { readonly name: string; readonly uid: string },
) {
  const pod = view.get<Pod>('pods', keyFor(namespace, name))
  return pod !== undefined && pod.metadata.uid === uid && !isPodTerminal(pod)
}

const withStatus = (claim: ResourceClaim, reservedFor: Users): ResourceClaim => {
  const { reservedFor: _, allocation, ...status } = claim.status ?? {}
  return { ...claim, status: reservedFor.length > 0 ? { ...status, allocation, reservedFor } : status } as ResourceClaim
}

/** Whether the claim was generated for a Pod that is now deleted or terminal. */
const isLeft = (view: View, { metadata }: ResourceClaim): boolean => {
  const owner = metadata.ownerReferences?.find(({ kind, controller }) => kind === 'Pod' && controller)
  return owner !== undefined && !isDeleting({ metadata } as KubeObject) && !isUsed(view, metadata.namespace, owner)
}

const remembering = (value: unknown): Command => ({ do: 'remember', value })

/**
 * Deallocates an unused claim, removes its finalizer, and deletes it if it was generated. The scheduler adds the
 * finalizer before it allocates, so the finalizer is removed only after a recorded deallocation or during deletion.
 */
function settleClaim(view: View, claim: ResourceClaim, isGivenBack: boolean): readonly Command[] {
  const { reservedFor = [], allocation } = claim.status ?? {}
  const users = reservedFor.filter((user) => isUsed(view, claim.metadata.namespace, user))
  const wasUsed = users.length < reservedFor.length
  if (wasUsed || (users.length === 0 && allocation && isDeleting(claim)))
    return [remembering(users.length === 0 || undefined), ...oneStep(updateStatus(CLAIMS, withStatus(claim, users)))]
  if (users.length > 0 || allocation) return []
  if (isProtected(claim))
    return isGivenBack || isDeleting(claim) ? oneStep(update(CLAIMS, withoutFinalizer(claim, PROTECTION))) : []
  return [...(isGivenBack ? [remembering(undefined)] : []), ...(isLeft(view, claim) ? [remove(CLAIMS, claim)] : [])]
}

type Wish = NonNullable<Pod['spec']['resourceClaims']>[number]

function claimFor(view: View, pod: Pod, { name, resourceClaimTemplateName = '' }: Wish): Command {
  const { namespace } = pod.metadata
  const template = view.get<ResourceClaimTemplate>(
    'resourceclaimtemplates.resource.k8s.io',
    keyFor(namespace, resourceClaimTemplateName),
  )
  if (!template) {
    const why = `resourceclaimtemplate.resource.k8s.io "${resourceClaimTemplateName}" not found`
    return record(
      pod,
      'Warning',
      'FailedResourceClaimCreation',
      `PodResourceClaim ${name}: resource claim template "${resourceClaimTemplateName}": ${why}`,
    )
  }
  const { blockOwnerDeletion: _, ...owner } = controllerReference(pod)
  const { annotations, labels } = template.spec.metadata ?? {}
  const metadata = {
    generateName: `${pod.metadata.name}-${name}-`,
    annotations: { ...annotations, [MADE_FOR]: name },
    ...(labels && { labels }),
    ownerReferences: [owner],
  }
  const claim = { apiVersion: 'resource.k8s.io/v1', kind: 'ResourceClaim', metadata, spec: template.spec.spec }
  return create(CLAIMS, namespace, claim)
}

const madeFor = (claims: readonly ResourceClaim[], { name }: Wish): ResourceClaim | undefined =>
  claims.find(({ metadata }) => metadata.annotations?.[MADE_FOR] === name)

function tell({ metadata: { name, namespace = '' } }: Pod, status: object): Command {
  const body = { apiVersion: 'v1', kind: 'Pod', metadata: { name, namespace }, status }
  const options = { fieldManager: 'ResourceClaimController', force: true }
  const ask = { verb: 'patch', resource: 'pods', subresource: 'status', patchType: 'apply' } as const
  return asking({ ...ask, namespace, name, body, options })
}

/** Creates the claims, then records their names in the Pod's status. */
function settlePod(view: View, pod: Pod): readonly Command[] {
  const wishes = (pod.spec.resourceClaims ?? []).filter(({ resourceClaimTemplateName }) => resourceClaimTemplateName)
  if (wishes.length === 0 || isDeleting(pod) || isPodTerminal(pod)) return []
  const all = view.list<ResourceClaim>(CLAIMS, pod.metadata.namespace)
  const own = all.filter(({ metadata }) => metadata.ownerReferences?.some(({ uid }) => uid === pod.metadata.uid))
  const missing = wishes.filter((wish) => !madeFor(own, wish))
  if (missing.length > 0) return missing.map((wish) => claimFor(view, pod, wish))
  if (pod.status?.resourceClaimStatuses?.length === wishes.length) return []
  const resourceClaimStatuses = wishes.map((wish) => ({
    name: wish.name,
    resourceClaimName: madeFor(own, wish)!.metadata.name,
  }))
  return [tell(pod, { resourceClaimStatuses })]
}

const OF_POD = 'pod '

function reconcile(view: View, key: Key, memory: unknown): readonly Command[] {
  if (key.startsWith(OF_POD)) {
    const pod = view.get<Pod>('pods', key.slice(OF_POD.length))
    return pod ? settlePod(view, pod) : []
  }
  const claim = view.get<ResourceClaim>(CLAIMS, key)
  if (claim) return settleClaim(view, claim, memory === true)
  return memory === undefined ? [] : [remembering(undefined)]
}

/** Enqueues the Pod and all of its claims. */
function keysOfPod(pod: KubeObject): readonly Key[] {
  const { spec, status, metadata } = pod as Pod
  const names = [
    ...(spec.resourceClaims ?? []).map(({ resourceClaimName }) => resourceClaimName),
    ...(status?.resourceClaimStatuses ?? []).map(({ resourceClaimName }) => resourceClaimName),
    status?.extendedResourceClaimStatus?.resourceClaimName,
  ]
  return [`${OF_POD}${keyOf(pod)}`, ...names.flatMap((name) => (name ? [keyFor(metadata.namespace, name)] : []))]
}

const ownerKeys = ({ metadata }: KubeObject): readonly Key[] =>
  (metadata.ownerReferences ?? []).flatMap(({ kind, name }) =>
    kind === 'Pod' ? [`${OF_POD}${keyFor(metadata.namespace, name)}`] : [],
  )

export const resourceClaimController: Controller = {
  name: 'resource-claim-controller',
  eventSource: 'resource_claim',
  workers: 50,
  watches: {
    pods: ({ before, after }) => {
      const pod = (after ?? before) as Pod & KubeObject
      return pod.spec.resourceClaims || pod.status?.extendedResourceClaimStatus ? keysOfPod(pod) : []
    },
    [CLAIMS]: ({ key, before, after }) => [...(after ? [key] : []), ...ownerKeys((after ?? before)!)],
  },
  reconcile,
}
