/**
 * Runs the Checks whose inputs a change touches. If one has findings, its old revision runs too, to show which of them
 * are new.
 *
 * The inputs are the Check itself, the files that it uses, and the description of the cluster.
 */

import { jsonEquals } from '../../std/json-value.ts'
import { type CheckFlags, checksIn, type FoundCheck, readInputs, runFoundChecks } from '../checks/run-checks.ts'
import type { Revision } from '../load/revision.ts'
import type { Skipped } from '../model/applications/application.ts'
import { IN_ORDER } from '../model/executor.ts'
import type { Finding } from '../model/findings/finding.ts'
import { nameOf } from '../model/objects/identity.ts'
import { isCheck } from '../model/objects/kinds.ts'
import type { CheckResult } from '../model/results/check-result.ts'
import { withReadListener } from '../queries/reads.ts'
import { haveSameBytes } from '../queries/same-data.ts'
import { settingsOf } from './select/dependencies.ts'

export interface CheckRevision extends Pick<Revision, 'files' | 'sources' | 'environment'> {
  readonly flags: CheckFlags
}

/** The files that a Check reads, apart from its own. Undefined if one of them is missing. */
function filesReadBy({ files, flags }: CheckRevision, check: FoundCheck): ReadonlyMap<string, Uint8Array> | undefined {
  const reads = new Map<string, Uint8Array>()
  const recording = withReadListener(files, ({ path, bytes }) => reads.set(path, bytes))
  if (!readInputs(recording, check, flags)) return undefined
  reads.delete(check.path)
  return reads
}

/** The Check, and the documents beside it that are not other Checks. */
const documentsOfCheck = ({ manifest, documents }: FoundCheck): readonly unknown[] =>
  documents.filter((one) => one === manifest || !isCheck(one.object)).map(({ object }) => object)

const clusterSettingsOf = ({ environment }: CheckRevision): readonly unknown[] => [
  settingsOf(environment),
  environment.config.variables,
  environment.existing.map(({ object }) => object),
]

/** The code of the user's own controllers is not among the files that are compared. */
function usesOwnController({ flags }: CheckRevision, { manifest }: FoundCheck): boolean {
  // `bundled` are the controllers that kubefold ships.
  const { names = [], bundled = [] } = flags.environment?.controllers ?? {}
  return names.some((name) => !bundled.includes(name) && JSON.stringify(manifest.object.spec).includes(name))
}

interface ComparedCheck {
  readonly check: FoundCheck
  /** The Check of that name in the base, if its inputs can be read. */
  readonly old: FoundCheck | undefined
  /** Nothing that it reads has changed. */
  readonly isSame: boolean
}

function compareWithBase(
  before: CheckRevision,
  after: CheckRevision,
  candidates: readonly FoundCheck[],
  check: FoundCheck,
): ComparedCheck {
  const namesakes = candidates.filter(({ manifest }) => nameOf(manifest) === nameOf(check.manifest))
  const old = namesakes.find(({ path }) => path === check.path) ?? namesakes[0]
  const oldReads = old && filesReadBy(before, old)
  if (!old || !oldReads) return { check, old: undefined, isSame: false }
  const mayBeSame =
    jsonEquals(documentsOfCheck(old), documentsOfCheck(check)) &&
    jsonEquals(clusterSettingsOf(before), clusterSettingsOf(after)) &&
    !usesOwnController(after, check)
  const reads = mayBeSame ? filesReadBy(after, check) : undefined
  const isSame =
    reads?.size === oldReads.size &&
    [...reads].every(([path, bytes]) => oldReads.has(path) && haveSameBytes(bytes, oldReads.get(path)!))
  return { check, old, isSame }
}

export interface ChangedChecks {
  readonly checks: readonly CheckResult[]
  readonly skipped: readonly Skipped[]
  /** The results of the old revisions of those Checks that have findings. */
  readonly inBase: readonly CheckResult[]
}

export function runChangedChecks(before: CheckRevision, after: CheckRevision): ChangedChecks {
  const candidates = checksIn(before.sources.checkFiles)
  const all = checksIn(after.sources.checkFiles).map((check) => compareWithBase(before, after, candidates, check))
  const changed = all.filter(({ isSame }) => !isSame)
  const checks = runFoundChecks(
    after.files,
    changed.map(({ check }) => check),
    after.flags,
  )
  const findingsOf = ({ manifest }: FoundCheck): readonly Finding[] =>
    checks.find(({ place }) => jsonEquals(place, manifest.place))?.findings ?? []
  const oldChecksToRun = changed.flatMap(({ check, old }) => (old && findingsOf(check).length > 0 ? old : []))
  return {
    checks,
    inBase: runFoundChecks(before.files, oldChecksToRun, {
      ...before.flags,
      executor: IN_ORDER,
      skipsLimits: true,
      skipsFixTrials: true,
      recordsPlaybacks: false,
    }),
    skipped: all
      .filter(({ isSame }) => isSame)
      .map(({ check }) => ({
        file: check.path,
        reason: `nothing that Check ${nameOf(check.manifest)} reads has changed`,
      })),
  }
}
