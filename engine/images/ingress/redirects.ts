/**
 * The redirects of an Ingress: to its application root, to a fixed URL, and from HTTP to HTTPS.
 *
 * Upstream: rootfs/etc/nginx/template/nginx.tmpl and lua/lua_ingress.lua of github.com/kubernetes/ingress-nginx
 */
import type { Ingress } from '../../api/types.generated.ts'
import { isEnabled, type Settings, settingsOf } from '../../controllers/ingress/settings.ts'
import { wildcardOf, withoutPort } from '../../std/host.ts'
import { type HttpRequest, headerOf, pathOf } from '../../std/http.ts'
import type { Rejection } from './access.ts'

export const hostOf = (request: HttpRequest): string => withoutPort(headerOf(request, 'host')).toLowerCase()

const redirect = (code: number | string, location: string): Rejection => ({
  code: Number(code),
  explanation: `redirected to ${location}`,
  headers: [['Location', location]],
})

/** `app-root` applies to the whole host, even if no path matches `/`. */
export function appRootRedirect(ofHost: readonly Ingress[], request: HttpRequest): Rejection | undefined {
  if (pathOf(request) !== '/') return undefined
  const root = ofHost.map((ingress) => settingsOf(ingress)('app-root')).find(Boolean)
  const origin = `${request.isSecure ? 'https' : 'http'}://${headerOf(request, 'host')}`
  return root === undefined ? undefined : redirect(302, origin + root)
}

export function fixedRedirect(settings: Settings, request: HttpRequest): Rejection | undefined {
  const temporary = settings('temporal-redirect')
  const target = temporary ?? settings('permanent-redirect')
  const code = temporary ? (settings('temporal-redirect-code') ?? 302) : (settings('permanent-redirect-code') ?? 301)
  return target === undefined ? undefined : redirect(code, target.split('$request_uri').join(request.path))
}

/** `ssl-redirect` applies only if some Ingress lists the host in `spec.tls`. */
export function httpsRedirect(
  settings: Settings,
  ofHost: readonly Ingress[],
  request: HttpRequest,
): Rejection | undefined {
  if (request.isSecure) return undefined
  const host = hostOf(request)
  const tlsHosts = ofHost.flatMap(({ spec }) => spec.tls ?? []).flatMap(({ hosts }) => hosts ?? [])
  const hasTls = tlsHosts.includes(host) || tlsHosts.includes(wildcardOf(host))
  if (!isEnabled(settings, 'force-ssl-redirect') && !(hasTls && isEnabled(settings, 'ssl-redirect'))) return undefined
  return redirect(settings('http-redirect-code') ?? 308, `https://${host}${request.path}`)
}
