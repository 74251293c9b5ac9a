/**
 * Points the installed admission and conversion webhooks at the process.
 *
 * kubefold issues the serving certificate, so cert-manager is not needed. An operator that issues its own would
 * overwrite the `caBundle` that is set here, and would wait for a Secret to be mounted, which never happens outside a
 * Pod.
 */
import { newSession, send } from '../../../engine/check/deploy/apply/apply.ts'
import { isBuiltIn, kindOf, nameOf, namespaceOf } from '../../../engine/check/model/objects/identity.ts'
import type { Manifest } from '../../../engine/check/model/objects/manifest.ts'
import { beginHistory } from '../../../engine/cluster/history.ts'
import type { World } from '../../../engine/cluster/world.ts'
import { getObject, type Store } from '../../../engine/etcd/store.ts'
import { type JsonValue, jsonAtPath } from '../../../engine/std/json-value.ts'
import { itemsOf } from './replaced-workload.ts'
import type { WebhookTarget } from './session.ts'

export const isWebhookConfiguration = (manifest: Manifest): boolean =>
  isBuiltIn(manifest, 'MutatingWebhookConfiguration') || isBuiltIn(manifest, 'ValidatingWebhookConfiguration')

function clientConfigsOf(manifest: Manifest): readonly (readonly [pointer: string, config: JsonValue | undefined])[] {
  const { object } = manifest
  if (isWebhookConfiguration(manifest))
    return itemsOf(object.webhooks).map((one, index) => [
      `/webhooks/${index}/clientConfig`,
      jsonAtPath(one, 'clientConfig'),
    ])
  if (!isBuiltIn(manifest, 'CustomResourceDefinition')) return []
  return [
    ['/spec/conversion/webhook/clientConfig', jsonAtPath(object, 'spec', 'conversion', 'webhook', 'clientConfig')],
  ]
}

/** Whether the Service leads to the process: it selects the replaced workload, or no other one. */
function isOwnService(store: Store, service: JsonValue, manifests: readonly Manifest[], replaced?: Manifest): boolean {
  const namespace = jsonAtPath(service, 'namespace')
  const found = getObject(store, 'services', `${namespace}/${jsonAtPath(service, 'name')}`)
  const selector = Object.entries(found?.spec?.selector ?? {})
  const isSelected = (one: Manifest): boolean =>
    namespaceOf(one) === namespace &&
    selector.every(([key, value]) => jsonAtPath(one.object, 'spec', 'template', 'metadata', 'labels', key) === value)
  return selector.length === 0 || (replaced !== undefined && isSelected(replaced)) || !manifests.some(isSelected)
}

/** A webhook that has a URL keeps it. */
export const findWebhooks = (
  store: Store,
  manifests: readonly Manifest[],
  replaced?: Manifest,
): readonly WebhookTarget[] =>
  manifests.flatMap((manifest) =>
    clientConfigsOf(manifest).flatMap(([pointer, config]) => {
      const service = jsonAtPath(config, 'service')
      if (!service || !isOwnService(store, service, manifests, replaced)) return []
      const object = `/apis/${manifest.object.apiVersion}/${kindOf(manifest).toLowerCase()}s/${nameOf(manifest)}`
      return [{ object, pointer, urlPath: String(jsonAtPath(service, 'path') ?? '/') }]
    }),
  )

/** `authority` is the CA certificate in PEM. */
export function withWebhooksAt(
  world: World,
  targets: readonly WebhookTarget[],
  port: number,
  authority: string,
): World {
  const session = newSession(beginHistory('', world.seed, world), {})
  const caBundle = Buffer.from(authority).toString('base64')
  for (const object of new Set(targets.map((target) => target.object))) {
    const patch = targets
      .filter((target) => target.object === object)
      .map(({ pointer, urlPath }) => ({
        op: 'replace',
        path: pointer,
        value: { url: `https://127.0.0.1:${port}${urlPath}`, caBundle },
      }))
    const { code, body } = send(session, 'PATCH', object, patch, 'application/json-patch+json')
    if (code !== 200) throw new Error(`cannot point ${object} at the process: ${JSON.stringify(body)}`)
  }
  return session.history.world
}
