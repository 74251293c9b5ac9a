/**
 * The old or the new revision of an application, with the result of its plain check. A plain check simulates a first
 * installation.
 */

import { type JsonValue, jsonEquals } from '../../../std/json-value.ts'
import type { Application } from '../../model/applications/application.ts'
import type { DeliveryTool } from '../../model/applications/delivery.ts'
import { type Finding, isBlockingError } from '../../model/findings/finding.ts'
import { titleOf } from '../../model/objects/identity.ts'
import type { ApplicationOptions, ResultWithInstallation } from '../cluster/installation.ts'

export interface InstalledRevision extends ResultWithInstallation {
  readonly application: Application
  readonly options: ApplicationOptions
  readonly delivery: DeliveryTool
}

export const errorsAbout = ({ result }: InstalledRevision, title: string): readonly Finding[] =>
  result.findings.filter((finding) => finding.object === title && isBlockingError(finding))

/** The objects that a first installation of the revision does not create, or that do not become ready in it. */
export function failingObjectsIn({ application, result }: InstalledRevision): ReadonlySet<string> {
  const sound = new Set(result.objects.flatMap(({ object, verdict }) => (verdict === 'not ready' ? [] : object)))
  return new Set(application.manifests.map(titleOf).filter((title) => !sound.has(title)))
}

/** The objects that are broken before and after a change, which is therefore not at fault. */
export function failingObjectsInBoth(from: InstalledRevision, to: InstalledRevision): ReadonlySet<string> {
  const before = failingObjectsIn(from)
  return new Set([...failingObjectsIn(to)].filter((title) => before.has(title)))
}

/** The objects that the API server does not accept in a first installation of the revision. */
export function rejectedObjectsIn({ application, result }: InstalledRevision): ReadonlySet<string> {
  const accepted = new Set(result.objects.map(({ object }) => object))
  const invalid = new Set(result.findings.flatMap(({ severity, object }) => (severity === 'error' && object) || []))
  return new Set(application.manifests.map(titleOf).filter((title) => invalid.has(title) && !accepted.has(title)))
}

const objectsTitled = ({ application }: InstalledRevision, titles: ReadonlySet<string>): JsonValue =>
  application.manifests.filter((manifest) => titles.has(titleOf(manifest))).map(({ object }) => object)

/**
 * The revisions as the upgrade between them is judged. If the change leaves alone each object that is missing or lacks a key, the
 * workloads that need them count as they ran with the made-up ones, so that an old or accepted error hides no new one. Otherwise they
 * stay broken, because the change may be what breaks or repairs them.
 */
export function withLacksSupplied(
  from: InstalledRevision,
  to: InstalledRevision,
): readonly [InstalledRevision, InstalledRevision] {
  const lacked = new Set(
    [from, to].flatMap(({ installation }) => [...(installation?.setup.lacking.values() ?? [])].flat()),
  )
  const isLeftAlone = jsonEquals(objectsTitled(from, lacked), objectsTitled(to, lacked))
  const judged = (revision: InstalledRevision): InstalledRevision => {
    const { result } = revision
    return {
      ...revision,
      result: { ...result, ...(isLeftAlone ? result.ifLacksAccepted : { ifLacksAccepted: undefined }) },
    }
  }
  return [judged(from), judged(to)]
}
