/**
 * Adds a warning to the response to a write for each setting that kubefold does not act on. This is done in the client,
 * so that other clients get exactly the responses of a real API server.
 *
 * Such a warning does not make kubectl fail, even with `--warnings-as-errors`.
 */

import { APP_MANAGED_BY_LABEL } from '../api/well-known-names.ts'
import { settingName, type UnmodelledSetting, unmodelledSettings } from '../kinds/unmodelled-settings.ts'
import { isMap, type JsonValue, jsonAtPath } from '../std/json-value.ts'
import { raiseIgnored } from '../std/notice.ts'
import type { HttpRequest, HttpResponse } from './client.ts'
import { bodyText } from './session.ts'
import type { Send } from './shell-command.ts'

export const settingNotice = (setting: UnmodelledSetting): string =>
  `kubefold does not model ${settingName(setting)}: ${setting.effect}`

/** A JSON patch escapes the slash in an annotation key, so only the part after it is compared. */
const isNamedIn = (patch: string, { path }: UnmodelledSetting): boolean =>
  patch.includes(String(path.findLast((step) => typeof step === 'string')).replace(/^.*\//, ''))

/** A patch is warned about only if it names the setting, so that `kubectl scale` or `label` stays quiet. */
function addWarnings({ method, body }: HttpRequest, response: HttpResponse): HttpResponse {
  const object = response.body as JsonValue
  if (method === 'GET' || method === 'DELETE' || response.code >= 300 || !isMap(object)) return response
  // `kubectl debug node` sets hostIPC on its own.
  if (jsonAtPath(object, 'metadata', 'labels', APP_MANAGED_BY_LABEL) === 'kubectl-debug') return response
  const added = unmodelledSettings(object)
    .filter((setting) => method !== 'PATCH' || isNamedIn(bodyText(body), setting))
    .map((setting) => raiseIgnored(settingNotice(setting)))
  return added.length === 0 ? response : { ...response, warnings: [...(response.warnings ?? []), ...added] }
}

export const withUnmodelledWarnings =
  (send: Send): Send =>
  (request) =>
    addWarnings(request, send(request))
