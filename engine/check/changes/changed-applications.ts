/** Checks the applications that differ from the base, and lists the others as unchanged. A side is the base or the new revision. */

import { lazy } from '../../std/cache.ts'
import type { ApplicationOptions } from '../deploy/cluster/installation.ts'
import { selectEnvironment } from '../load/environments.ts'
import { applicationAt, isImplausibleMove } from '../load/install-target/other-target.ts'
import type { Revision } from '../load/revision.ts'
import type { Application } from '../model/applications/application.ts'
import { environmentOf } from '../model/applications/environment.ts'
import type { Executor } from '../model/executor.ts'
import type { Finding } from '../model/findings/finding.ts'
import { kindOf, nameOf } from '../model/objects/identity.ts'
import type { ChangeResult } from '../model/results/change-result.ts'
import type { ApplicationResult } from '../model/results/report.ts'
import { checkApplication } from '../plain-check/application.ts'
import { assumptionError, mapApplications } from '../plain-check/applications.ts'
import { otherApplicationsFinder } from '../plain-check/other-applications.ts'
import { storedResult } from '../plain-check/stored-result.ts'
import { downgradeIfCausedBy } from '../rules/guesses/guessed-findings.ts'
import { type CheckWithValues, doubtsByOtherValues, withDoubtsOfValues } from '../rules/guesses/other-values.ts'
import { environmentWith, variablesOf } from '../rules/guesses/variables.ts'
import { renderRejections } from '../rules/upgrade/rejections.ts'
import { checkChange } from './check-change.ts'
import { isSuspendedApplication, withHeldBackChanges, withPrunedFluxObjects } from './flux-plans.ts'
import { patchedWorkloadFindings } from './patched-workloads.ts'
import { withLostReferences } from './select/lost-references.ts'
import { type ApplicationPair, pairApplications } from './select/pairs.ts'
import { inclusionTest } from './select/referenced.ts'
import { withMovedObjectsReassigned } from './select/regroup.ts'
import { hiddenFinder, stillRunning, withoutFalseRemovals } from './select/removals.ts'
import { removalGuessOf } from './select/removed-children.ts'
import { withUnbuiltSourcesPaired } from './select/unbuilt-sources.ts'
import { type ApplicationVersion, isUnaffected } from './select/unchanged.ts'
import { resultWithoutSimulation, withStatus } from './select/unchanged-result.ts'
import { withoutUnreadObjects } from './select/unread-objects.ts'
import { areComparable, knownPartOf, notCheckedFindings } from './select/unrendered.ts'

/** A revision, with the options that all of its applications share. */
export interface RevisionWithOptions extends Pick<Revision, 'files' | 'applications' | 'schemasOf'> {
  readonly options: ApplicationOptions
}

export interface RevisionComparison {
  readonly before: RevisionWithOptions
  readonly after: RevisionWithOptions
  /** Gives an application of the base the places under which it is reported. */
  readonly inBase: (application: Application) => Application
  readonly executor?: Executor | undefined
  readonly environmentName?: string | undefined
  /** `--no-assumptions` */
  readonly forbidsAssumptions: boolean
}

export interface CheckedPair {
  readonly result: ApplicationResult
  /** The findings of the application in the base, to tell which of those in `result` are new. */
  readonly baseFindings: readonly Finding[]
  /** With `--no-assumptions`, the errors that the assumptions of the base would be. */
  readonly baseAssumptions?: readonly Finding[]
}

/** Returns a function that gives an application the files and the options with which it is checked in this revision. */
function versionFinder({
  files,
  applications,
  schemasOf,
  options,
}: RevisionWithOptions): (application: Application) => ApplicationVersion {
  const otherApplicationsOf = lazy(() => otherApplicationsFinder(applications))
  return (application) => ({
    application,
    files,
    options: {
      ...options,
      ...otherApplicationsOf()(application),
      environment: environmentOf(application, options.environment),
      schemasOf: () => schemasOf(application),
    },
  })
}

/** The options of a side that lacks the application. They still describe the other applications of its environment. */
function optionsWithout(
  own: ApplicationVersion,
  side: RevisionWithOptions,
  versionOf: (one: Application) => ApplicationVersion,
  environment?: string,
): ApplicationOptions {
  const candidates = side.applications.filter((one) => one.environment === environment)
  const similar = candidates.find(({ type }) => type === own.application.type) ?? candidates[0]
  return { ...(similar ? versionOf(similar).options : side.options), schemasOf: own.options.schemasOf! }
}

interface PairWithOptions extends ApplicationPair {
  readonly name: string
  readonly options: { readonly before: ApplicationOptions; readonly after: ApplicationOptions }
  readonly isUnchanged: boolean
}

function pairOptionsFinder(comparison: RevisionComparison): (pair: ApplicationPair) => PairWithOptions {
  const inOld = versionFinder(comparison.before)
  const inNew = versionFinder(comparison.after)
  return (pair) => {
    const old = pair.before && inOld(pair.before)
    const next = pair.after && inNew(pair.after)
    const options = {
      before: old?.options ?? optionsWithout(next!, comparison.before, inOld, pair.environment),
      after: next?.options ?? optionsWithout(old!, comparison.after, inNew, pair.environment),
    }
    const isUnchanged = old !== undefined && next !== undefined && isUnaffected(old, next)
    return { ...pair, name: (pair.after ?? pair.before)!.name, options, isUnchanged }
  }
}

function changeStatusOf(before: Application | undefined, after: Application | undefined): ChangeResult['status'] {
  if (!before) return 'added'
  return after ? 'changed' : 'removed'
}

/** If objects are missing on one side only, an upgrade would seem to create or delete them. The new revision is installed instead. */
function checkUpgradeOrInstall(
  { before, after, options }: Omit<PairWithOptions, 'environment'>,
  others: readonly ApplicationPair[],
): CheckedPair {
  const status = changeStatusOf(before, after)
  const shown = (after ?? before)!
  const isEmpty = [before, after].every((one) => !one?.manifests.length)
  if (!isEmpty && (!before || !after || areComparable(before, after)))
    return checkChange(before, after, options, others)
  const own = after
    ? checkApplication(after, options.after)
    : resultWithoutSimulation({ ...shown, findings: [] }, options.before)
  return {
    result: withStatus({ ...own, findings: renderRejections(before, own.findings) }, shown, status),
    baseFindings: before ? resultWithoutSimulation(before, options.before).findings : [],
  }
}

const definesNamespace = (application: Application | undefined, name: string | undefined): boolean =>
  application?.manifests.some((one) => kindOf(one) === 'Namespace' && nameOf(one) === name) === true

/**
 * Each first installation has had its other values tried. The errors of the upgrade need both revisions with the same values: a claim that
 * gains `namespace: shop` loses no data if the base was installed into `shop`.
 */
function checkWithOtherValues(
  pair: PairWithOptions,
  others: readonly ApplicationPair[],
  { inBase }: RevisionComparison,
): CheckedPair {
  const check = (versions: PairWithOptions): CheckedPair =>
    checkUpgradeOrInstall({ ...versions, before: versions.before && inBase(versions.before) }, others)
  const checked = check(pair)
  const { before, after, options } = pair
  if (!before || !after) return checked
  const checkWithValues: CheckWithValues = (values) => {
    const { namespace } = values
    const moved = { before: applicationAt(before, values), after: applicationAt(after, values) }
    // The base cannot have been in a namespace that the change creates.
    const isNew = definesNamespace(after, namespace) && !definesNamespace(before, namespace)
    if (isNew || isImplausibleMove(after, moved.after, values)) return undefined
    const withValues = (side: ApplicationOptions): ApplicationOptions => ({
      ...side,
      environment: environmentWith(side.environment, values),
    })
    return check({
      ...pair,
      ...moved,
      options: { before: withValues(options.before), after: withValues(options.after) },
    }).result
  }
  const { result } = checked
  const doubts = doubtsByOtherValues(
    result,
    () => variablesOf([before, after], options.after),
    checkWithValues,
    options.after.environment.config,
  )
  const findings = result.findings.map((finding) => withDoubtsOfValues(finding, doubts.get(finding)))
  return { ...checked, result: { ...result, findings } }
}

/** Lists the guess that a removed application is deleted, and lowers the errors of that deletion. */
function withRemovalGuess(
  result: ApplicationResult,
  { before, removalGuess }: ApplicationPair,
  { inBase }: RevisionComparison,
): ApplicationResult {
  if (!before || !removalGuess) return result
  const { assumptions } = inBase({ ...before, assumptions: [removalGuess.assumption] })
  return {
    ...result,
    findings: result.findings.map((one) => downgradeIfCausedBy(removalGuess, before, one)),
    assumptions: [...result.assumptions, ...assumptions],
  }
}

function findingsInPatches(
  { before, after, options }: PairWithOptions,
  comparison: RevisionComparison,
): readonly Finding[] {
  if (!before || !after) return []
  return patchedWorkloadFindings(
    { application: before, options: options.before, files: comparison.before.files },
    { application: after, options: options.after, files: comparison.after.files },
  )
}

function checkPair(
  pair: PairWithOptions,
  options: PairWithOptions['options'],
  affected: readonly ApplicationPair[],
  comparison: RevisionComparison,
): CheckedPair {
  const versions = { ...pair, options }
  const { after, environment } = versions
  const before = versions.before && comparison.inBase(versions.before)
  const others = affected.filter((one) => one !== pair && one.environment === environment)
  const checked = checkWithOtherValues(versions, others, comparison)
  const { baseFindings } = checked
  const planned = withPrunedFluxObjects(withHeldBackChanges(checked.result, pair), pair, affected)
  const result = withRemovalGuess(planned, versions, comparison)
  const own = after ? withLostReferences(result.findings, after, options.after, others) : result.findings
  // Flux leaves a suspended application as it is, so no part of its change goes unchecked.
  const findings = isSuspendedApplication(after)
    ? own
    : [...own, ...findingsInPatches(versions, comparison), ...notCheckedFindings(before, after)]
  const assumptionsOfBase =
    before && comparison.forbidsAssumptions && checkApplication(before, options.before).assumptions
  // If an unbuilt part of the base may have the application, it is not reported as added, and it gets no plan.
  const change: ChangeResult = versions.mayBeInBase
    ? { status: 'changed', tool: result.change!.tool, isIncomplete: true }
    : withoutUnreadObjects(knownPartOf(result.change!, before, after), after)
  return {
    result: { ...result, findings, change, ...(environment !== undefined && { environment }) },
    // Objects that a dump lacks may be copied into the base from the new revision. Their findings must still count as new.
    baseFindings: baseFindings.filter(({ object = '' }) => !before?.copiedFromNewRevision?.has(object)),
    ...(assumptionsOfBase && { baseAssumptions: assumptionsOfBase.map(assumptionError) }),
  }
}

/** A pair's plan and lost references also depend on the other affected pairs. */
function pairChecker(
  affected: readonly PairWithOptions[],
  comparison: RevisionComparison,
): (versions: PairWithOptions, onProgress: (text: string) => void) => CheckedPair {
  const pairs = affected.map(({ options: _, ...pair }) => pair)
  return (versions, onProgress) => {
    const { before, after, options, removalGuess } = versions
    return storedResult({
      sides: [
        { application: before, options: { ...options.before, onProgress } },
        { application: after, options: { ...options.after, onProgress } },
      ],
      otherData: [pairs, affected.indexOf(versions)],
      hasGuesses: removalGuess !== undefined || [before, after].some((one) => one?.guesses?.length),
      compute: ([old, next]) => checkPair(versions, { before: old!, after: next! }, affected, comparison),
      findingsOf: ({ result, baseFindings }) => [...result.findings, ...baseFindings],
    })
  }
}

const unchangedResult = ({ before, after, options }: PairWithOptions): CheckedPair => ({
  result: withStatus(resultWithoutSimulation(after!, options.after), after!, 'unchanged'),
  baseFindings: resultWithoutSimulation(before!, options.before).findings,
})

/** An added application may be a removed one of its environment under a new name, so the findings of those count as its base findings. */
function withInheritedFindings(checked: readonly CheckedPair[]): readonly CheckedPair[] {
  const removed = checked.filter(({ result }) => result.change?.status === 'removed')
  return checked.map((one) => {
    if (one.result.change?.status !== 'added') return one
    const predecessors = removed.filter(({ result }) => result.environment === one.result.environment)
    return { ...one, baseFindings: predecessors.flatMap(({ baseFindings }) => baseFindings) }
  })
}

/** Leaves out what is only grouped differently, and what a source that does not build may still hold. */
function withoutFalseChanges(
  all: readonly ApplicationPair[],
  { before, after }: RevisionComparison,
): readonly ApplicationPair[] {
  // A folder that another application includes in one revision, and that stands alone in the other, is neither added nor removed.
  const wasPart = inclusionTest(after, before)
  const becomesPart = inclusionTest(before, after)
  const pairs = withMovedObjectsReassigned(all.filter((one) => one.before || !wasPart(one.after!)))
  const isHiddenInBase = hiddenFinder(pairs, 'before')
  return withoutFalseRemovals(pairs)
    .filter((one) => one.after || !becomesPart(one.before!))
    .map((one): ApplicationPair => (!one.before && isHiddenInBase(one) ? { ...one, mayBeInBase: true } : one))
    .map((one) => (one.after ? one : { ...one, removalGuess: removalGuessOf(one, pairs) }))
}

function comparedPairs(comparison: RevisionComparison): readonly PairWithOptions[] {
  const { before, after, environmentName } = comparison
  const matched = withUnbuiltSourcesPaired(
    pairApplications(before.applications, after.applications),
    before.files,
    after.files,
  )
  const pairs = withoutFalseChanges(matched, comparison)
  const running = [...after.applications, ...stillRunning(matched).map(comparison.inBase)]
  const only = environmentName === undefined ? undefined : selectEnvironment(after.files, pairs, environmentName)
  return pairs
    .filter(({ environment }) => only === undefined || environment === only)
    .map(pairOptionsFinder({ ...comparison, after: { ...after, applications: running } }))
}

/**
 * The applications of all environments that would be simulated.
 *
 * An application is affected if its rendered objects or settings differ, or if it uses a changed object of another. A
 * change of `cluster.version` affects all of them.
 */
export const affectedPairs = (before: RevisionWithOptions, after: RevisionWithOptions): readonly ApplicationPair[] =>
  comparedPairs({ before, after, inBase: (application) => application, forbidsAssumptions: false }).filter(
    ({ isUnchanged }) => !isUnchanged,
  )

/** The affected applications come first. */
export function checkChangedApplications(comparison: RevisionComparison): readonly CheckedPair[] {
  const { after, executor } = comparison
  const all = comparedPairs(comparison)
  const affected = all.filter(({ isUnchanged }) => !isUnchanged)
  const checked = mapApplications(
    affected,
    { executor, onProgress: after.options.onProgress },
    pairChecker(affected, comparison),
  )
  return [...withInheritedFindings(checked), ...all.filter(({ isUnchanged }) => isUnchanged).map(unchangedResult)]
}
