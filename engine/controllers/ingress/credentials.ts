/** Reads the password hashes for basic authentication from the Secret that an Ingress names. */
import type { Ingress, Secret } from '../../api/types.generated.ts'
import type { View } from '../../client/controller.ts'
import { textOfBase64 } from '../../std/base64.ts'
import { settingsOf } from './settings.ts'

/** The hash formats that kubefold can verify. */
export const MODELLED_HASH = /^(?:\$apr1\$|\$1\$|\{SHA\}|\{PLAIN\})/

/** The hash of each user, or why the Secret cannot be used. */
export function credentialsOf(view: View, ingress: Ingress): ReadonlyMap<string, string> | string {
  const settings = settingsOf(ingress)
  const reference = settings('auth-secret')
  if (reference === undefined) return 'the annotation auth-secret is missing'
  const { namespace } = ingress.metadata
  const key = reference.includes('/') ? reference : `${namespace}/${reference}`
  if (!key.startsWith(`${namespace}/`)) return `Secret ${key} is not in the namespace of the Ingress`
  const secret = view.get<Secret>('secrets', key)
  if (!secret) return `Secret ${key} does not exist`
  const data = secret.data ?? {}
  if (settings('auth-secret-type') === 'auth-map')
    return new Map(Object.entries(data).map(([user, hash]) => [user, textOfBase64(hash).trim()]))
  if (data.auth === undefined) return `Secret ${key} has no key "auth"`
  const lines = textOfBase64(data.auth).matchAll(/^([^#:\n][^:\n]*):([^:\r\n]*)/gm)
  return new Map([...lines].map(([, user, hash]) => [user!, hash!]))
}
