/**
 * Tries a write on the object as a real cluster has it. The simulation runs an object with only the fields of its old and its new manifest,
 * but an apply keeps what others have set, and the API server judges the merged object. The trial runs on a copy of the simulated cluster.
 */
import type { HttpResponse } from '../../../apiserver/http/message.ts'
import { entriesOf } from '../../../kubectl/commands/apply/migration.ts'
import { type JsonObject, jsonMapAt, withoutKey } from '../../../std/json-value.ts'
import { getOwn } from '../../../std/own.ts'
import { withoutServerFields } from '../../load/files/dumps.ts'
import { objectIdOf } from '../../model/objects/identity.ts'
import { CHECKER, isRejection, newSession, send } from '../apply/apply.ts'
import { isImmutableError, responseStatusOf } from './parse-update-error.ts'
import { isUnchangedWrite, type ObjectWrite, sendWrite } from './requests.ts'
import { apiPathOf, type DeliveryRun, getLive } from './run.ts'

/** The real object, with the identity of the simulated one and the tool's record of what it applied there. */
function inPlaceOf(simulated: JsonObject, real: JsonObject): JsonObject {
  const bare = withoutServerFields(real, () => undefined)
  const merged = (field: string): JsonObject => ({
    ...jsonMapAt(bare, 'metadata', field),
    ...jsonMapAt(simulated, 'metadata', field),
  })
  const metadata = withoutKey(jsonMapAt(simulated, 'metadata'), 'managedFields')
  return { ...bare, metadata: { ...metadata, labels: merged('labels'), annotations: merged('annotations') } }
}

/** If the tool has applied the real object on the server side, its field managers decide what stays and what conflicts. */
function restoreFieldManagers({ session }: DeliveryRun, write: ObjectWrite, real: JsonObject): void {
  const entries = entriesOf(real)
  if (!entries.some(({ manager, operation }) => manager === write.method.manager && operation === 'Apply')) return
  const value = entries.map((entry) => ({ apiVersion: real.apiVersion, fieldsType: 'FieldsV1', ...entry }))
  const patch = [{ op: 'replace', path: '/metadata/managedFields', value }]
  send(session, 'PATCH', apiPathOf(write), patch, 'application/json-patch+json')
}

/**
 * The API server's refusal of a write that only the real object causes. Undefined also if that object cannot be stored in the simulation.
 *
 * @param simulated The object as the simulated cluster has it, if it does.
 */
export function refusalByLiveObject(
  run: DeliveryRun,
  write: ObjectWrite,
  simulated: JsonObject | undefined,
): HttpResponse | undefined {
  const real = getOwn(run.options.liveObjects ?? {}, objectIdOf(write.manifest))
  const substitute = run.session.substitutes?.get(write.manifest)
  if (!real || !simulated || substitute?.skipsValidation || isUnchangedWrite(write)) return undefined
  const trial: DeliveryRun = { ...run, session: newSession(run.session.history, run.options) }
  const path = `${apiPathOf(write)}?fieldManager=${CHECKER}`
  if (isRejection(send(trial.session, 'PUT', path, inPlaceOf(simulated, real)))) return undefined
  restoreFieldManagers(trial, write, real)
  const object = substitute?.validated ?? write.manifest.object
  const response = sendWrite(trial, write, object, getLive(trial, write), true)
  const isAboutMerge = ['Invalid', 'Conflict'].includes(responseStatusOf(response).reason ?? '')
  if (!isRejection(response) || !isAboutMerge || isImmutableError(response)) return undefined
  return isRejection(sendWrite(run, write, object, simulated, true)) ? undefined : response
}
