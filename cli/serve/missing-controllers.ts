/**
 * Warns a client that writes an object whose controller kubefold lacks, such as a StorageVersionMigration. The client
 * would otherwise wait for an effect that never comes, and no Event would tell it why.
 */

import type { HttpRequest, HttpResponse } from '../../engine/apiserver/http/message.ts'
import { readProtobuf } from '../../engine/apiserver/http/protobuf.ts'
import { settingsWithoutController } from '../../engine/kinds/unmodelled-settings.ts'
import { settingNotice } from '../../engine/kubectl/unmodelled-warnings.ts'
import { warningValue } from '../../engine/std/http.ts'
import { isMap } from '../../engine/std/json-value.ts'

const WRITE_METHODS: readonly string[] = ['POST', 'PUT', 'PATCH']

/** Other responses are not decoded, which would slow down every write. */
const AFFECTED_GROUPS = /^\/apis\/(?:resource|storagemigration)\.k8s\.io\//

/** The object that a response holds as JSON or protobuf. */
function objectIn({ body }: HttpResponse): unknown {
  if (typeof body !== 'string') return body
  const decoded = readProtobuf(body)
  return 'value' in decoded ? decoded.value : undefined
}

export function withMissingControllerWarnings({ method, path }: HttpRequest, response: HttpResponse): HttpResponse {
  if (!WRITE_METHODS.includes(method) || !AFFECTED_GROUPS.test(path) || response.code >= 300) return response
  const object = objectIn(response)
  if (!isMap(object)) return response
  const added = settingsWithoutController(object).map((setting) => warningValue(settingNotice(setting)))
  if (added.length === 0) return response
  const warnings = [response.headers.Warning ?? [], added].flat()
  return { ...response, headers: { ...response.headers, Warning: warnings } }
}
