/**
 * Recognises the routes of Traefik, and reads their hosts and their Secret.
 *
 * Upstream: pkg/provider/kubernetes/crd/traefikio/v1alpha1 of github.com/traefik/traefik
 */

import { itemsAt, specFieldOf, stringAt, type UntypedField } from '../../../links/fields.ts'
import { groupOf, kindOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'

/** The second is the group of Traefik 2. */
export const isTraefikResource = (manifest: Manifest): boolean =>
  ['traefik.io', 'traefik.containo.us'].includes(groupOf(manifest))

export const isTraefikRoute = (manifest: Manifest): boolean =>
  kindOf(manifest).startsWith('IngressRoute') && isTraefikResource(manifest)

const routesOf = (manifest: Manifest): readonly UntypedField[] => itemsAt(specFieldOf(manifest), 'routes')

/** The hosts in the `Host` matchers of its rules. */
export const traefikHostsOf = (manifest: Manifest): readonly string[] =>
  routesOf(manifest)
    .flatMap((route) => stringAt(route, 'match')?.match(/(?<![!\w])Host\([^()]*\)/g) ?? [])
    .flatMap((matcher) => [...matcher.matchAll(/[`"]([^`"]+)[`"]/g)].map(([, host]) => host!.toLowerCase()))

export const traefikSecretOf = (manifest: Manifest): string | undefined =>
  isTraefikRoute(manifest) ? stringAt(specFieldOf(manifest), 'tls', 'secretName') : undefined
