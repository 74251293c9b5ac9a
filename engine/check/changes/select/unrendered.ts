/**
 * Reports changed applications that could not be rendered completely in the base or in the new revision, so that they do
 * not pass unchecked.
 *
 * The plan leaves out an object that could not be rendered. The objects that a broken base could not deploy are checked
 * as a first installation. A source that fails to build is reported at that source, and another application that needs
 * one of its objects is checked as if the object existed.
 */

import { type ChangeNotCheckedCause, changeNotCheckedRule } from '../../findings/changes/change-not-checked.ts'
import { createFinding } from '../../findings/rule.ts'
import { startOf } from '../../load/files/positions.ts'
import type { Application } from '../../model/applications/application.ts'
import type { Finding, Place } from '../../model/findings/finding.ts'
import type { ChangePlan, ChangeResult } from '../../model/results/change-result.ts'
import { findingsAlsoInBase } from '../../report/accept/known-findings.ts'
import { gapOf, isBuildFailure } from '../../report/results/coverage.ts'

/** An ApplicationSet or an Application with several sources may still have some objects, but Argo CD applies none of them. */
const ARGO_BUILD_RULES = ['invalid-template', 'invalid-generator', 'invalid-source', 'invalid-values']

const failsToBuild = (one: Finding): boolean =>
  isBuildFailure(one) || (one.severity === 'error' && ARGO_BUILD_RULES.includes(one.rule))

/** The findings that say why objects of the application are missing. */
export const missingObjectCausesOf = ({ findings, manifests }: Application): readonly Finding[] =>
  findings.filter(
    (one) =>
      // A Check that `--static` skips is a gap, but no object is missing because of it.
      one.rule !== 'check-not-run' &&
      (gapOf(one) || failsToBuild(one) || (manifests.length === 0 && one.severity === 'error')),
  )

export const lacksObjects = (application: Application | undefined): boolean =>
  application !== undefined && missingObjectCausesOf(application).length > 0

/** A missing dependency or value may be present where the revision is deployed. These errors are the same everywhere. */
const preventsDeployment = (one: Finding): boolean =>
  failsToBuild(one) && !gapOf(one) && (one.rule !== 'helm-render' || one.cause.type === 'helm-error')

/** Whether the change corrects the errors for which the base could not be rendered. */
const isRepair = (old: readonly Finding[], next: readonly Finding[]): boolean =>
  next.length === 0 && old.every(preventsDeployment)

/** Whether no object only seems to be added or removed: both revisions lack the same parts, or the base never deployed them. */
export function areComparable(before: Application, after: Application): boolean {
  const old = missingObjectCausesOf(before)
  const next = missingObjectCausesOf(after)
  if (old.length + next.length === 0) return true
  // Flux and Argo CD apply and prune nothing from a source that does not build.
  if (after.deployedBy && next.some(preventsDeployment)) return false
  const hasObjects = before.manifests.length > 0 && after.manifests.length > 0
  const lackTheSame = old.length === next.length && findingsAlsoInBase(next, old).length === next.length
  return hasObjects && (lackTheSame || isRepair(old, next))
}

/** The plan for these objects, without the requests, connections and permissions, which are worked out from all objects. */
export const withOnlyChangesOfObjects = (plan: ChangePlan, objects: ChangePlan['objects']): ChangePlan => ({
  objects,
  restarts: plan.restarts,
  requests: { before: plan.requests.after, after: plan.requests.after },
  connections: [],
  permissions: [],
})

/**
 * The change without what is not known. An object that the base lacks only because it does not build may well be in the cluster, since
 * an earlier revision keeps running. So it is not said to be created, nor to add requests, connections or permissions.
 */
export function knownPartOf(
  change: ChangeResult,
  before: Application | undefined,
  after: Application | undefined,
): ChangeResult {
  if (!lacksObjects(before) && !lacksObjects(after)) return change
  const { plan } = change
  if (!plan || !after || lacksObjects(after)) return { ...change, isIncomplete: true }
  const objects = plan.objects.filter(({ action }) => action !== 'create')
  return { ...change, plan: withOnlyChangesOfObjects(plan, objects), isIncomplete: true }
}

/** Which revision lacks objects, given the causes of missing objects in each. */
function incompleteRevision(old: readonly Finding[], next: readonly Finding[]): 'base' | 'new' | 'both' {
  if (next.length === 0) return 'base'
  return old.length === 0 ? 'new' : 'both'
}

/** Where the application begins: at the object that deploys it, or else at its first manifest. */
const placeOfApplication = ({ deployedBy, manifests, path }: Application): Place =>
  (deployedBy ?? manifests[0])?.place ?? startOf(path)

/** The finding for a change of which one side was not fully rendered. A new error says enough by itself. */
export function notCheckedFindings(
  before: Application | undefined,
  after: Application | undefined,
): readonly Finding[] {
  const old = before ? missingObjectCausesOf(before) : []
  const next = after ? missingObjectCausesOf(after) : []
  const known = findingsAlsoInBase(next, old)
  const hasNewError = next.some((one) => one.severity === 'error' && !known.includes(one))
  const firstProblem = next[0] ?? old[0]
  if (!firstProblem || hasNewError) return []

  const application = (after ?? before)!.name
  const problem = { place: firstProblem.place, message: firstProblem.message }
  const place = after && next.length === 0 ? placeOfApplication(after) : problem.place
  if (after && isRepair(old, next))
    return [createFinding(changeNotCheckedRule, { place }, { type: 'base-repaired', application, problem })]
  const cause: ChangeNotCheckedCause = {
    type: 'not-rendered',
    application,
    isRemoval: !after,
    revision: incompleteRevision(old, next),
    problem,
    remedy: gapOf(firstProblem)?.remedy,
  }
  return [createFinding(changeNotCheckedRule, { place }, cause)]
}
