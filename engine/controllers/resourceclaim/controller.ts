/**
 * Claims of devices that Pods bring as templates are made here, and what no Pod uses any more is given back.
 *
 * Upstream: pkg/controller/resourceclaim/controller.go
 * Left out: claims for groups of Pods.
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

// ---- claims ----

/** A Pod that is gone, or over, needs nothing. */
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

/** It was made for a Pod that is gone or over. */
const isLeft = (view: View, { metadata }: ResourceClaim): boolean => {
  const owner = metadata.ownerReferences?.find(({ kind, controller }) => kind === 'Pod' && controller)
  return owner !== undefined && !isDeleting({ metadata } as KubeObject) && !isUsed(view, metadata.namespace, owner)
}

const remembering = (value: unknown): Command => ({ do: 'remember', value })

/**
 * Nobody uses it any more: its devices are given back, then it need not be kept, then it goes with its Pod. One that has no devices yet is
 * kept for whoever is about to get them, so what was given back is remembered until it is let go.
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

// ---- pods ----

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

/** First the claims are made, then the Pod is told what they are called. */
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

// ---- both ----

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

/** Of a Pod: itself, and the claims that it names or was given. */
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
