/**
 * `agnhost crd-conversion-webhook`: converts between `hostPort` in v1 and `host` plus `port` in v2.
 *
 * Upstream: test/images/agnhost/crd-conversion-webhook
 */

import { httpServer, textResponse } from '../../../images/web-server.ts'
import type { HttpRequest, HttpResponse } from '../../../std/http.ts'
import { pathOf } from '../../../std/http.ts'
import { flagNumber } from './flags.ts'

interface CustomObject {
  readonly apiVersion: string
  readonly hostPort?: string
  readonly host?: string
  readonly port?: string
}

const V1 = 'stable.example.com/v1'
const V2 = 'stable.example.com/v2'

/** Returns the converted object or an error message. */
function convert(object: CustomObject, desiredVersion: string): CustomObject | string {
  const { hostPort, host, port, ...rest } = object
  const converted = { ...rest, apiVersion: desiredVersion }
  if (object.apiVersion === V1 && desiredVersion === V2) {
    if (hostPort === undefined) return converted
    const parts = hostPort.split(':')
    return parts.length === 2
      ? { ...converted, host: parts[0]!, port: parts[1]! }
      : `invalid hostPort value \`${hostPort}\``
  }
  if (object.apiVersion === V2 && desiredVersion === V1)
    return host === undefined && port === undefined
      ? converted
      : { ...converted, hostPort: `${host ?? ''}:${port ?? ''}` }
  return `unexpected conversion version "${desiredVersion}"`
}

interface ConversionReview {
  readonly apiVersion: string
  readonly kind: string
  readonly request: {
    readonly uid: string
    readonly desiredAPIVersion: string
    readonly objects: readonly CustomObject[]
  }
}

function handleConversionReview(request: HttpRequest): HttpResponse {
  const path = pathOf(request)
  if (path === '/readyz') return textResponse('ok')
  if (path !== '/crdconvert') return textResponse('404 page not found\n', 404)
  const { apiVersion, kind, request: review } = JSON.parse(request.body) as ConversionReview
  const convertedObjects = review.objects.map((object) => convert(object, review.desiredAPIVersion))
  const message = convertedObjects.find((result) => typeof result === 'string')
  const response =
    message === undefined
      ? { uid: review.uid, convertedObjects, result: { metadata: {}, status: 'Success' } }
      : { uid: review.uid, convertedObjects: null, result: { metadata: {}, message, status: 'Failure' } }
  return {
    code: 200,
    headers: [['Content-Type', 'application/json']],
    body: JSON.stringify({ kind, apiVersion, response }),
  }
}

export const conversionWebhook = httpServer({
  ports: (host) => [flagNumber(host, 'port', 443)],
  handle: handleConversionReview,
  ends: { SIGTERM: 2, SIGINT: 2 },
})
