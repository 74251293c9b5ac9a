/**
 * Reports Secret values, such as random passwords, that a Helm chart generates again on an upgrade. A value counts as generated if
 * rendering the chart a second time gives a different one.
 */
import { textOfBase64 } from '../../../std/base64.ts'
import { lazy } from '../../../std/cache.ts'
import { dataKeysText } from '../../findings/changes/keys-text.ts'
import { secretRegeneratedRule } from '../../findings/changes/secret-regenerated.ts'
import { createFinding } from '../../findings/rule.ts'
import { joinNames } from '../../findings/wording.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { locationIn, objectIdOf, titleOf } from '../../model/objects/identity.ts'
import type { DecodedManifest } from '../../model/objects/workload.ts'
import { type ChangeContext, effectTimeline, storedIn, workloadsAfterChange, writeEntry } from './change.ts'
import { type ChangedData, configKeyUsesOf, fieldOfKey, storedDataOf } from './config-data.ts'
import { type WorkloadMount, workloadMountsOf } from './mounts.ts'

/** The Secret that held these keys before: the same one, or one that the new revision no longer has. */
function previousSecretOf(
  { oldObjects, inNewRevision }: ChangeContext,
  { namespace, name, object }: DecodedManifest,
): DecodedManifest | undefined {
  const keys = storedDataOf(object)
  const isReplaced = (oldSecret: DecodedManifest): boolean =>
    oldSecret.namespace === namespace &&
    !inNewRevision(oldSecret.manifest) &&
    [...storedDataOf(oldSecret.object).keys()].some((key) => keys.has(key))
  return oldObjects.find('Secret', namespace, name) ?? oldObjects.all('Secret').find(isReplaced)
}

export function regeneratedSecrets(change: ChangeContext): readonly ChangedData[] {
  const { before, after, delivery, newObjects } = change
  const { render } = delivery
  if (!render) return []
  const secondRender = lazy(() => {
    // The last argument is the number of the attempt. Each attempt draws other random values.
    const { manifests } = render('upgrade', before.world, 1)
    return new Map(manifests.map((manifest) => [objectIdOf(manifest), storedDataOf(manifest.object)]))
  })
  return newObjects.all('Secret').flatMap((entry) => {
    const predecessor = previousSecretOf(change, entry)
    if (!predecessor) return []
    const oldData = storedDataOf(storedIn(before.world, predecessor.manifest))
    const keys = [...storedDataOf(storedIn(after.world, entry.manifest))]
      .filter(([key, value]) => oldData.has(key) && oldData.get(key) !== value)
      .filter(([key, value]) => (secondRender().get(objectIdOf(entry.manifest))?.get(key) ?? value) !== value)
      .map(([key]) => key)
    return keys.length > 0 ? [{ entry, keys }] : []
  })
}

/**
 * A salted hash of the same password (`admin:$2a$10$...` from htpasswd), or the time of rendering (`2026-01-02 15:04:05`), differs every
 * time and does no harm.
 */
const isHarmless = (text: string): boolean => /\$2[aby]\$\d\d\$|^\d{4}-\d\d-\d\d[T ]\d\d:\d\d/.test(text)

/** Logs, caches and temporary files do not depend on a password. Only a name such as `/var/log/app` tells what a volume holds. */
const holdsData = ({ claims, mount }: WorkloadMount): boolean =>
  claims.length > 0 && !/\b(?:logs?|cache|te?mp)\b/i.test(`${mount.name} ${mount.mountPath}`)

/** The last entry of the timeline. */
function stateAfterRegeneration(change: ChangeContext, changed: ChangedData): string {
  const users = workloadsAfterChange(change).filter((workload) => configKeyUsesOf(workload, changed).length > 0)
  const stateful = users.find((workload) => workloadMountsOf(workload).some(holdsData))
  if (stateful)
    return `${titleOf(stateful.manifest)} reads the new value, but its volume may hold data that needs the old one`
  if (users.length === 0) return 'whatever has the old value no longer matches'
  const titles = joinNames(users.map(({ manifest }) => titleOf(manifest)))
  return `new Pods of ${titles} read the new value; whatever has the old one no longer matches`
}

export function regenerationFindings(
  change: ChangeContext,
  { entry, keys: regeneratedKeys }: ChangedData,
): readonly Finding[] {
  const values = storedDataOf(entry.manifest.object)
  const decodedValue = (key: string): string => textOfBase64(values.get(key) ?? '')
  const hasCertificate = regeneratedKeys.some((key) => decodedValue(key).includes('-----BEGIN CERTIFICATE'))
  const secretKeys = regeneratedKeys.filter((key) => !isHarmless(decodedValue(key)))
  // Beside a certificate, a PEM block is its private key, and is renewed with it.
  const passwordKeys = secretKeys.filter((key) => !(hasCertificate && decodedValue(key).includes('-----BEGIN ')))
  const keys = passwordKeys.length > 0 ? passwordKeys : secretKeys
  if (keys.length === 0) return []
  const written = writeEntry(
    change,
    entry.manifest,
    `${titleOf(entry.manifest)} gets a new value for ${dataKeysText(keys)}`,
  )
  return [
    createFinding(secretRegeneratedRule, locationIn(entry.manifest, fieldOfKey(entry, keys[0]!)), {
      type: passwordKeys.length > 0 ? 'value-regenerated' : 'certificate-regenerated',
      tool: change.toolForFixes,
      actionName: change.delivery.actionName,
      keys,
      timeline: effectTimeline(change, [written], stateAfterRegeneration(change, { entry, keys })),
    }),
  ]
}
