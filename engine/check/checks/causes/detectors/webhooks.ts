/** Finds an admission webhook whose server is down, so that it refuses the Pods of that server, or lets other Pods in unchecked. */

import { keyFor, keyOf } from '../../../../api/object.ts'
import { matchesSelector } from '../../../../api/selector.ts'
import type { Service } from '../../../../api/types.generated.ts'
import { NAMESPACE_NAME_LABEL } from '../../../../api/well-known-names.ts'
import { storeOf } from '../../../../cluster/world.ts'
import { reportsReady } from '../../../../conditions/functions/objects.ts'
import { selectedPods } from '../../../../diagnosis/lookup/selected-pods.ts'
import { storedObject } from '../../../../diagnosis/refusals/sender.ts'
import { configuredWebhooks } from '../../../../diagnosis/refusals/webhooks.ts'
import { getObject, listObjects } from '../../../../etcd/store.ts'
import { isPodActive } from '../../../../kinds/core/pod/pod-state.ts'
import { appendTo } from '../words/causes.ts'
import { type DetectedCause, detailOf, detected, followedBy } from '../words/detected-cause.ts'
import type { Breach, Past } from '../words/model.ts'
import { podsOfWorkloads } from '../words/pods.ts'
import { symptomCause } from './outages.ts'

/**
 * Blames a webhook that does not answer, and so keeps the very Pods that would serve it from being created. The fix exempts the namespace
 * of those Pods from the webhook.
 */
export function webhookDeadlockCause(past: Past): DetectedCause | undefined {
  const store = storeOf(past.world)
  for (const { configuration, index, webhook } of configuredWebhooks(store)) {
    const { namespace, name = '' } = webhook.clientConfig.service ?? {}
    const matchLabels = (getObject(store, 'services', keyFor(namespace, name)) as Service | undefined)?.spec.selector
    const server =
      matchLabels &&
      listObjects(store, 'replicasets.apps', namespace).find(({ metadata }) =>
        matchesSelector({ matchLabels }, metadata.labels),
      )
    const cause = server && symptomCause(past, past.world, server, () => ({ type: 'not-replaced' }))
    if (cause?.outage?.cause.type !== 'webhook-unavailable' || cause.outage.cause.webhook !== webhook.name) continue
    const exemption = { key: NAMESPACE_NAME_LABEL, operator: 'NotIn', values: [namespace] }
    const edit = appendTo(
      storedObject(store, configuration)!,
      ['webhooks', index, 'namespaceSelector', 'matchExpressions'],
      exemption,
    )
    return { ...followedBy(cause, detailOf({ type: 'pods-serve-webhook' })), edits: [[edit]] }
  }
  return undefined
}

/**
 * Blames a webhook that has let a Pod in while none of its servers was ready, usually because of `failurePolicy: Ignore`. The condition
 * must be about both that Pod and the server of the webhook.
 */
export function skippedWebhookCause({ writes, workloads }: Past, { objects }: Breach): DetectedCause | undefined {
  const created = writes.findLast(({ object, detail }) => object.kind === 'Pod' && detail.type === 'created')
  if (!created || !objects.some(({ metadata }) => metadata.uid === created.object.metadata.uid)) return undefined
  const { world, object: pod } = created
  for (const { configuration, index, webhook } of configuredWebhooks(storeOf(world))) {
    const { namespace, name = '' } = webhook.clientConfig.service ?? {}
    const service = getObject(storeOf(world), 'services', keyFor(namespace, name)) as Service | undefined
    const servers = service ? selectedPods(world, service) : []
    const isConcerned = podsOfWorkloads(world, workloads).some((one) => servers.includes(one))
    if (
      !isConcerned ||
      servers.some((one) => reportsReady(one) && isPodActive(one)) ||
      servers.some((one) => keyOf(one) === keyOf(pod))
    )
      continue
    const isIgnored = webhook.failurePolicy === 'Ignore'
    const field = ['webhooks', index, ...(isIgnored ? ['failurePolicy'] : [])]
    return detected(
      { type: 'webhook-skipped', pod: pod.metadata.name, webhook: webhook.name, ignoresFailure: isIgnored },
      { object: configuration, field },
    )
  }
  return undefined
}
