/**
 * Why an Ingress controller refuses a request that one of its rules matches: the body is too large (413), the source address is not allowed
 * (403), or a password is needed (401).
 *
 * The diagnosis repeats a request without its body, its password and its source address. So an annotation such as `allowlist-source-range`
 * alone does not show that it refused the user's request. It is blamed only if the output of the user's command has the matching status.
 *
 * Parses text from: the output of curl and wget.
 */

import { currentView } from '../../cluster/traffic/graph/entries.ts'
import { credentialsOf } from '../../controllers/ingress/credentials.ts'
import { ANNOTATION_PREFIX, type SettingName } from '../../controllers/ingress/settings.ts'
import { bytesOfSize } from '../../images/ingress/access.ts'
import type { AppliedIngress } from '../../images/ingress/data-plane.ts'
import { type HttpRequest, headerOf } from '../../std/http.ts'
import { getOwn } from '../../std/own.ts'
import type { Cause } from '../model/cause.ts'
import type { Inquiry, Link } from '../model/chain.ts'
import { referenceTo } from '../model/subject.ts'
import { yamlShows } from './chains.ts'

const SOURCE_RANGES = ['allowlist-source-range', 'whitelist-source-range', 'denylist-source-range'] as const

/** A cause, and the annotation in which it lies. */
type Refusal = readonly [Cause, SettingName]

/**
 * The refusal that an annotation causes, if the user's command got its status or the request declares a body that is too large.
 * @param got Whether the user's command printed this status, and the backend is not what sent it.
 */
function confirmedRefusal(
  { ingress, settings }: AppliedIngress,
  request: HttpRequest,
  got: (status: number) => boolean,
): Refusal | undefined {
  const { name } = ingress.metadata
  const limit = settings('proxy-body-size') ?? '0'
  const bytes = Number(headerOf(request, 'content-length')) || undefined
  if (bytesOfSize(limit) > 0 && (bytes === undefined ? got(413) : bytes > bytesOfSize(limit)))
    return [{ type: 'ingress-body-too-large', name, limit, bytes }, 'proxy-body-size']
  const [first, ...others] = SOURCE_RANGES.filter((setting) => settings(setting))
  if (first && got(403)) {
    const ranges = [first, ...others].map((setting) => `${setting}: ${settings(setting)}`)
    return [{ type: 'ingress-source-refused', name, ranges }, first]
  }
  if (settings('auth-type') !== 'basic' || !got(401)) return undefined
  return [{ type: 'ingress-password-required', name, secret: settings('auth-secret') ?? '' }, 'auth-secret']
}

/**
 * Names the annotation because of which the controller refuses the request, or a Secret for passwords that it cannot use. Undefined if
 * neither applies.
 * @param backendStatus What the backend itself answers. That status is not taken for a refusal by the controller.
 */
export function ingressRefusalLink(
  { world, asked }: Inquiry,
  applied: AppliedIngress,
  request: HttpRequest,
  backendStatus: number | undefined,
): Link | undefined {
  const { ingress, settings } = applied
  const credentials = settings('auth-type') === 'basic' && credentialsOf(currentView(world), ingress)
  const unusable: Refusal | undefined =
    typeof credentials === 'string'
      ? [{ type: 'ingress-auth-secret-unusable', name: ingress.metadata.name, error: credentials }, 'auth-secret']
      : undefined
  const got = (status: number): boolean =>
    asked.type === 'command' && status !== backendStatus && asked.output.split(/[^\w.]+/).includes(String(status))
  const refusal = confirmedRefusal(applied, request, got) ?? unusable
  if (!refusal) return undefined
  const annotation = ANNOTATION_PREFIX + refusal[1]
  const object = referenceTo('ingresses.networking.k8s.io', ingress)
  const evidence = getOwn(ingress.metadata.annotations, annotation) === undefined ? [] : [yamlShows(object, annotation)]
  return { cause: refusal[0], object, field: ['metadata', 'annotations', annotation], evidence }
}
