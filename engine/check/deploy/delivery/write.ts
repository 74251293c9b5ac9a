/**
 * Writes one object to the simulated API server as kubectl, Helm, Flux or Argo CD does, and ignores rejections that only the simulation
 * causes. If a manifest has a substitute, the original is still validated by a dry run.
 */

import { differingPaths } from '../../../api/differing-paths.ts'
import type { KubeObject } from '../../../api/object.ts'
import type { Job } from '../../../api/types.generated.ts'
import type { HttpResponse } from '../../../apiserver/http/message.ts'
import { conditionOf } from '../../../kinds/core/pod/pod-state.ts'
import { type JsonObject, jsonAtPath, jsonEquals, withoutKey } from '../../../std/json-value.ts'
import { apiWarningRule } from '../../findings/manifests/api-warning.ts'
import { createFinding } from '../../findings/rule.ts'
import { collectionPath } from '../../model/applications/api-access.ts'
import type { DeliveryFailure } from '../../model/applications/delivered.ts'
import { asWritten } from '../../model/objects/as-written.ts'
import { type FieldPath, isBuiltIn, locationIn, nameOf, namespaceOf, titleOf } from '../../model/objects/identity.ts'
import { writtenMetadata } from '../../model/objects/metadata.ts'
import { isRejection, send, warningsIn } from '../apply/apply.ts'
import { isSmallerQuantity } from './immutable-fields.ts'
import { refusalByLiveObject } from './live-object.ts'
import { isImmutableError } from './parse-update-error.ts'
import { failureAt, keptFieldFailures, rejectedWriteFailures } from './rejections.ts'
import { isUnchangedWrite, type ObjectWrite, sendWrite } from './requests.ts'
import {
  type DeliveryRun,
  deleteAndWait,
  getLive,
  logStep,
  type ManifestWithKind,
  notifyWriteObserver,
  storedObjectOf,
  worldOf,
} from './run.ts'

const STORAGE: FieldPath = ['spec', 'resources', 'requests', 'storage']

/**
 * True if the write only enlarges a PersistentVolumeClaim in a cluster without nodes. No claim is bound there, so the API server rejects
 * what a real cluster accepts.
 */
function onlyExpandsUnboundClaim(run: DeliveryRun, { manifest, previous }: ObjectWrite): boolean {
  if (!previous || !isBuiltIn(manifest, 'PersistentVolumeClaim') || worldOf(run).machines.size > 0) return false
  const oldSize = jsonAtPath(previous.object, ...STORAGE)
  const newSize = jsonAtPath(manifest.object, ...STORAGE)
  const isMutable = ([field]: FieldPath): boolean => field === 'resources' || field === 'volumeAttributesClassName'
  const changes = differingPaths(previous.object.spec, manifest.object.spec)
  return !isSmallerQuantity(newSize, oldSize) && changes.every(isMutable)
}

/** Whether the new revision changes a field in which the substitute differs from the manifest. */
const changesSubstituted = ({ manifest: { object }, previous }: ObjectWrite, substitute: JsonObject): boolean =>
  previous !== undefined &&
  differingPaths(object, substitute).some(
    (path) => !jsonEquals(jsonAtPath(previous.object, ...path), jsonAtPath(object, ...path)),
  )

interface WriteResponses {
  readonly response: HttpResponse
  /** The answer to the manifest as it is written. */
  readonly validated: HttpResponse
}

/** Sends the manifest. If it has a substitute, validates the manifest by a dry run and then sends the substitute. */
function sendValidatedWrite(
  run: DeliveryRun,
  write: ObjectWrite,
  live: JsonObject | undefined,
  isDryRun: boolean,
): WriteResponses {
  const { manifest, method } = write
  const substitute = run.session.substitutes?.get(manifest)
  const validated =
    substitute &&
    !substitute.skipsValidation &&
    sendWrite(run, write, substitute.validated ?? manifest.object, live, true)
  if (validated && isRejection(validated)) {
    // The cluster holds the substitute, so the original may differ from it in an immutable field that the user did not change.
    const isReal = !isImmutableError(validated) || changesSubstituted(write, substitute.object)
    if (isReal) return { response: validated, validated }
  }
  const answer = sendWrite(run, write, substitute?.object ?? manifest.object, live, isDryRun)
  // A real cluster would accept an unchanged manifest or a larger claim. A PUT is the exception: it omits immutable fields that the
  // cluster has filled in, such as a Job's selector, so it can fail there too.
  const isArtefact =
    isImmutableError(answer) &&
    method.type !== 'replace' &&
    (isUnchangedWrite(write) || onlyExpandsUnboundClaim(run, write))
  const response = isArtefact ? { code: 200, headers: {}, body: live! } : answer
  return { response, validated: validated || response }
}

/** The simulation keeps a finished Job that a real cluster deletes after its `ttlSecondsAfterFinished`. */
function hasExpired(run: DeliveryRun, { manifest, previous = manifest }: ObjectWrite, live: JsonObject): boolean {
  if (!isBuiltIn(manifest, 'Job') || asWritten<Job>(previous.object).spec?.ttlSecondsAfterFinished === undefined)
    return false
  const isFinished = ['Complete', 'Failed'].some((type) => conditionOf(live as unknown as Job, type)?.status === 'True')
  // Without nodes, as with `--static`, no Job runs, so it is assumed to have finished.
  return isFinished || worldOf(run).machines.size === 0
}

/**
 * Deletes the object and waits. Returns a failure if it stays Terminating.
 * @param isReported The deletion goes into the run's deletions and its log.
 */
export function deleteToRecreate(
  run: DeliveryRun,
  item: ManifestWithKind,
  isReported: boolean,
): readonly DeliveryFailure[] {
  const { manifest } = item
  const object = storedObjectOf(worldOf(run), item)
  if (!object) return []
  if (isReported) {
    run.deletions.push({ manifest, object, at: worldOf(run).now, isRecreated: true })
    logStep(run, manifest, `${run.tool} deletes ${titleOf(manifest)} to create it again`)
  }
  if (deleteAndWait(run, item)) return []
  const finalizers = storedObjectOf(worldOf(run), item)?.metadata.finalizers ?? []
  return [
    failureAt('timeout', manifest, ['metadata', 'name'], { type: 'stays-terminating', tool: run.tool, finalizers }),
  ]
}

const GENERATED_NAME: FieldPath = ['metadata', 'generateName']

/** Apply needs a name. With kubectl that is only a warning, because the user may run `kubectl create` on this file. */
function checkName(run: DeliveryRun, { manifest, method }: ObjectWrite, isDryRun: boolean): readonly DeliveryFailure[] {
  const isApplied = method.type === 'client-side' || method.type === 'server-side'
  if (!isApplied || nameOf(manifest) !== undefined || !jsonAtPath(manifest.object, ...GENERATED_NAME)) return []
  if (run.tool !== 'kubectl')
    return [failureAt('invalid', manifest, GENERATED_NAME, { type: 'generate-name', tool: run.tool })]
  if (!isDryRun)
    run.session.findings.push(
      createFinding(apiWarningRule, locationIn(manifest, GENERATED_NAME), {
        type: 'generated-name',
        field: 'metadata.generateName',
      }),
    )
  return []
}

function recordWrite(
  run: DeliveryRun,
  { manifest, served }: ObjectWrite,
  live: JsonObject | undefined,
  { response, validated }: WriteResponses,
): void {
  const { session } = run
  const substitute = session.substitutes?.get(manifest)
  const object = response.body as unknown as KubeObject
  const copy = substitute && { manifest: { ...manifest, object: substitute.object }, original: manifest }
  session.applied.push({ manifest, ...copy, served, object })
  session.findings.push(...warningsIn(validated, manifest, served))
  if (writtenMetadata(live).resourceVersion === object.metadata.resourceVersion) return
  const verb = live ? 'updates' : 'creates'
  logStep(run, manifest, `${run.tool} ${verb} ${titleOf(manifest)}`)
  notifyWriteObserver(run)
}

/** If creating the new object fails, `kubectl apply --force` restores the old one. With the other methods it stays deleted. */
function afterFailedRecreation(run: DeliveryRun, { manifest, served, method }: ObjectWrite, old: JsonObject): void {
  if (method.type !== 'client-side') {
    run.deletions.push({ ...run.deletions.pop()!, isRecreated: false })
    return
  }
  const metadata = withoutKey(old.metadata as JsonObject, 'resourceVersion')
  send(run.session, 'POST', collectionPath(served, namespaceOf(manifest)), { ...old, metadata })
  notifyWriteObserver(run)
}

/** A CRD is large and slow to validate, so an unchanged one is not sent again. */
function answerForUnchangedCrd(write: ObjectWrite, live: JsonObject | undefined): HttpResponse | undefined {
  const isKept = live && isBuiltIn(write.manifest, 'CustomResourceDefinition') && isUnchangedWrite(write)
  return isKept ? { code: 200, headers: {}, body: live } : undefined
}

/** Returns the failures of the write: none if the API server accepted the object. */
export function writeObject(
  run: DeliveryRun,
  write: ObjectWrite,
  { isDryRun = false } = {},
): readonly DeliveryFailure[] {
  const { method } = write
  const unnamed = checkName(run, write, isDryRun)
  if (unnamed.length > 0) return unnamed
  const live = getLive(run, write)
  const recreate = ({ isReported }: { readonly isReported: boolean }): readonly DeliveryFailure[] => {
    if (isDryRun) return []
    const stuck = deleteToRecreate(run, write, isReported)
    if (stuck.length > 0) return stuck
    const failures = writeObject(run, write)
    if (failures.length > 0 && isReported) afterFailedRecreation(run, write, live!)
    return failures
  }
  if (live && isDryRun && isUnchangedWrite(write)) return []
  // In a real cluster the expired Job is already gone, so its deletion is not reported as the tool's.
  if (live && hasExpired(run, write, live)) return recreate({ isReported: false })
  if (live && method.recreates === 'always') return recreate({ isReported: true })
  const refusal = refusalByLiveObject(run, write, live)
  const known = refusal ?? answerForUnchangedCrd(write, live)
  const result = known ? { response: known, validated: known } : sendValidatedWrite(run, write, live, isDryRun)
  if (!isRejection(result.response)) {
    if (!isDryRun) recordWrite(run, write, live, result)
    return []
  }
  // kubectl and Flux take every invalid update for the change of an immutable field.
  if (live && method.recreates && result.response.code === 422) return recreate({ isReported: true })
  return refusal ? keptFieldFailures(run, write, refusal) : rejectedWriteFailures(run, write, live, result.response)
}
