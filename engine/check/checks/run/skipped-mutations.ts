/**
 * Finds a Pod that was admitted without the unknown mutation of a webhook, because the call failed and its
 * failurePolicy is Ignore.
 *
 * In a Check with `traffic`, expectations on readiness, `status` or requests are then `undecided`. To test this case,
 * one step deletes the Pod of the webhook, and the next restarts a workload.
 */
import type { KubeObject } from '../../../api/object.ts'
import { matchesSelector } from '../../../api/selector.ts'
import { isStatus } from '../../../api/status.ts'
import type { Service } from '../../../api/types.generated.ts'
import { webhookBackendOf } from '../../../apiserver/admission/policies/assumed-webhooks.ts'
import type { Webhook, WebhookCall } from '../../../apiserver/admission/policies/webhooks.ts'
import type { RequestContext } from '../../../apiserver/request-context.ts'
import { resourceNamed } from '../../../apiserver/resources.ts'
import { connectToWebhook } from '../../../cluster/assumed-webhooks.ts'
import { apiServerAtOf } from '../../../cluster/host-webhooks.ts'
import { storeOf, type World } from '../../../cluster/world.ts'
import { type ClusterView, isVisible } from '../../../conditions/functions/objects.ts'
import { changesSince, getObject } from '../../../etcd/store.ts'
import { getOwn } from '../../../std/own.ts'
import { lazyPart } from '../../../std/part.ts'
import type { UnmodelledDependency } from '../../findings/checks/unmodelled.ts'

const admission = lazyPart<typeof import('../../../apiserver/admission/policies/webhooks.ts')>('extras')

/**
 * Whether a failed call of the webhook can admit a Pod unchanged. Webhooks in other states than `admits-if-reachable`
 * are assumed to be available, are modelled, or have no Pods that a fault or a step could stop.
 */
const canFailOpen = ({ assumedWebhooks = {} }: World, { failurePolicy, clientConfig }: Webhook): boolean =>
  failurePolicy === 'Ignore' && getOwn(assumedWebhooks, webhookBackendOf(clientConfig)) === 'admits-if-reachable'

/** A webhook's first Pod always starts without it, so its own Pods cannot depend on the mutation. */
function servesWebhook(world: World, { clientConfig }: Webhook, { metadata }: KubeObject): boolean {
  const service = getObject(storeOf(world), 'services', webhookBackendOf(clientConfig)) as Service | undefined
  if (!service?.spec?.selector || service.metadata.namespace !== metadata.namespace) return false
  return matchesSelector({ matchLabels: service.spec.selector }, metadata.labels)
}

/** The store does not record who created an object, so the request has a user without a name. */
function creationOf(world: World, pod: KubeObject): RequestContext {
  const resource = resourceNamed('pods')!
  return {
    request: { verb: 'create', resource: 'pods', namespace: pod.metadata.namespace!, user: { name: '', groups: [] } },
    resource,
    served: resource.versions[0]!,
    key: undefined,
    old: undefined,
    object: pod,
    body: undefined,
    managedFields: undefined,
    warnings: [],
    store: storeOf(world),
    response: undefined,
    rejection: undefined,
  }
}

/** The webhook was skipped if the policy Fail would have rejected the Pod. */
function wasSkipped(world: World, webhook: Webhook, pod: KubeObject): boolean {
  const { port = 443, path = '/' } = webhook.clientConfig.service!
  const call = (_service: string, query: unknown): unknown => {
    const { service } = query as WebhookCall
    return service && connectToWebhook(world, service, port, path)
  }
  const failClosed: Webhook = { ...webhook, failurePolicy: 'Fail' }
  return isStatus(admission().runWebhook(creationOf(world, pod), failClosed, true, { ...apiServerAtOf(world), call }))
}

/** Looks at the Pods that were created between `before` and the world of `view`. */
export function skippedMutationIn(before: World, view: ClusterView): UnmodelledDependency | undefined {
  if (!before.server.hasDynamicAdmission) return undefined
  const webhooks = admission()
    .webhooksIn(storeOf(before), 'mutating')
    .filter((webhook) => canFailOpen(before, webhook))
  if (webhooks.length === 0) return undefined
  for (const { before: old, after: pod } of changesSince(storeOf(view.world), storeOf(before).revision, 'pods') ?? []) {
    if (old || !pod || !isVisible(view, pod)) continue
    const skipped = webhooks.find((webhook) => !servesWebhook(before, webhook, pod) && wasSkipped(before, webhook, pod))
    const { namespace, name } = pod.metadata
    if (skipped) return { type: 'skipped-mutation', object: `Pod ${namespace}/${name}`, webhook: skipped.name }
  }
  return undefined
}
