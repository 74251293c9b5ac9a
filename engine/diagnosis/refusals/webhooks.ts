/** Admission webhooks that the API server cannot call. */

import type { KubeObject } from '../../api/object.ts'
import type { ValidatingWebhook } from '../../api/types.generated.ts'
import { SERVICE_NAME_LABEL } from '../../api/well-known-names.ts'
import { storeOf } from '../../cluster/world.ts'
import { getObject, lenientStore, listObjects, type Store } from '../../etcd/store.ts'
import { orUnread } from '../lookup/observed.ts'
import type { Chain, Inquiry } from '../model/chain.ts'
import { getShows, kubectlShows } from '../model/evidence.ts'
import { type ObjectReference, referenceTo } from '../model/subject.ts'

export interface ConfiguredWebhook {
  readonly configuration: ObjectReference
  readonly index: number
  readonly webhook: ValidatingWebhook
}

const CONFIGURATIONS = [
  'mutatingwebhookconfigurations.admissionregistration.k8s.io',
  'validatingwebhookconfigurations.admissionregistration.k8s.io',
]

type Configuration = KubeObject & { readonly webhooks?: readonly ValidatingWebhook[] }

export const configuredWebhooks = (store: Store): readonly ConfiguredWebhook[] =>
  CONFIGURATIONS.flatMap((resource) =>
    (listObjects(store, resource) as readonly Configuration[]).flatMap((object) =>
      (object.webhooks ?? []).map((webhook, index) => ({
        configuration: referenceTo(resource, object),
        index,
        webhook,
      })),
    ),
  )

const hasReadyEndpoint = (store: Store, namespace: string, service: string): boolean =>
  listObjects(store, 'endpointslices.discovery.k8s.io', namespace)
    .filter(({ metadata }) => metadata.labels?.[SERVICE_NAME_LABEL] === service)
    .some(({ endpoints }) => endpoints?.some(({ conditions }) => conditions?.ready !== false))

/** Undefined if the webhook has a URL, or its Service has a ready endpoint. */
export function missingBackendChain(
  inquiry: Inquiry,
  { configuration, index, webhook }: ConfiguredWebhook,
): Chain | undefined {
  const store = storeOf(inquiry.world)
  if (!webhook.clientConfig.service) return undefined
  const { namespace, name, port = 443 } = webhook.clientConfig.service
  const names = { webhook: webhook.name, service: `${namespace}/${name}` }
  const place = { object: configuration, field: ['webhooks', index, 'clientConfig', 'service'] }
  const configured = getShows(configuration, ['-o', `jsonpath={.webhooks[${index}].clientConfig.service}`], name)
  const service = getObject(store, 'services', names.service)
  if (!service) {
    const absent = kubectlShows(['get', 'service', name, '-n', namespace], 'not found')
    return [{ cause: { type: 'webhook-service-missing', ...names }, ...place, evidence: [configured, absent] }]
  }
  if (service.spec.type === 'ExternalName') return undefined
  const object = referenceTo('services', service)
  if (!service.spec.ports?.some((one) => one.port === port)) {
    const evidence = [configured, getShows(object, [], String(service.spec.ports?.[0]?.port ?? name))]
    return [{ cause: { type: 'webhook-port-missing', ...names, port }, ...place, evidence }]
  }
  if (hasReadyEndpoint(store, namespace, name)) return undefined
  const [deeper = []] = inquiry.follow({ type: 'object', object })
  const isExplained = deeper.some(({ cause }) => cause.type !== 'unknown')
  return [
    { cause: { type: 'webhook-without-backend', ...names }, ...place, evidence: [configured] },
    ...(isExplained ? deeper : []),
  ]
}

/** The webhooks with `failurePolicy: Fail` and no backend. Each of them refuses every request that it matches. */
export const failClosedWebhookChains = (inquiry: Inquiry): readonly Chain[] =>
  configuredWebhooks(lenientStore(storeOf(inquiry.world)))
    .filter(({ webhook }) => webhook.failurePolicy !== 'Ignore' && (webhook.rules ?? []).length > 0)
    .flatMap((configured) =>
      orUnread(() => [missingBackendChain(inquiry, configured)].filter((chain) => chain !== undefined)),
    )
