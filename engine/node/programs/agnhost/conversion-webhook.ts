/**
 * `agnhost crd-conversion-webhook`: converts between `hostPort` in v1 and `host` plus `port` in v2.
 *
 * Upstream: test/images/agnhost/crd-conversion-webhook
 */

import { plain, serving } from '../../../images/web-server.ts'
import type { HttpRequest, HttpResponse } from '../../../std/http.ts'
import { pathOf } from '../../../std/http.ts'
import { flagNumber } from './flags.ts'

interface Converted {
  readonly apiVersion: string
  readonly hostPort?: string
  readonly host?: string
  readonly port?: string
}

const FIRST = 'stable.example.com/v1'
const SECOND = 'stable.example.com/v2'

/** Returns the converted object or an error message. */
function convert(object: Converted, wanted: string): Converted | string {
  const { hostPort, host, port, ...rest } = object
  const same = { ...rest, apiVersion: wanted }
  if (object.apiVersion === FIRST && wanted === SECOND) {
    if (hostPort === undefined) return same
    const parts = hostPort.split(':')
    return parts.length === 2 ? { ...same, host: parts[0]!, port: parts[1]! } : `invalid hostPort value \`${hostPort}\``
  }
  if (object.apiVersion === SECOND && wanted === FIRST)
    return host === undefined && port === undefined ? same : { ...same, hostPort: `${host ?? ''}:${port ?? ''}` }
  return `unexpected conversion version "${wanted}"`
}

interface Review {
  readonly apiVersion: string
  readonly kind: string
  readonly request: {
    readonly uid: string
    readonly desiredAPIVersion: string
    readonly objects: readonly Converted[]
  }
}

function reviewed(request: HttpRequest): HttpResponse {
  const path = pathOf(request)
  if (path === '/readyz') return plain('ok')
  if (path !== '/crdconvert') return plain('404 page not found\n', 404)
  const { apiVersion, kind, request: asked } = JSON.parse(request.body) as Review
  const convertedObjects = asked.objects.map((object) => convert(object, asked.desiredAPIVersion))
  const message = convertedObjects.find((one) => typeof one === 'string')
  const response =
    message === undefined
      ? { uid: asked.uid, convertedObjects, result: { metadata: {}, status: 'Success' } }
      : { uid: asked.uid, convertedObjects: null, result: { metadata: {}, message, status: 'Failure' } }
  return {
    code: 200,
    headers: [['Content-Type', 'application/json']],
    body: JSON.stringify({ kind, apiVersion, response }),
  }
}

export const conversionWebhook = serving({
  ports: (host) => [flagNumber(host, 'port', 443)],
  answer: reviewed,
  ends: { SIGTERM: 2, SIGINT: 2 },
})
