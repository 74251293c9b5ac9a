/**
 * Turns the cause of a broken run into leads. A lead names changes that are worth a replay, and `advise.ts` tries them
 * in order. There are three kinds:
 *
 * 1. The edits that the cause itself proposes, such as the right `targetPort` for a Service.
 * 2. The remedies of the catalogue (`fixes/remedies/`) that treat such a cause, such as a second replica after a drain.
 * 3. Supporting remedies, without which those often do not work, such as spreading the two replicas over nodes.
 */

import type { Edit } from '../../../diagnosis/model/edit.ts'
import { jsonAtPath, jsonEquals, jsonMapAt } from '../../../std/json-value.ts'
import { type CheckBrokenCause, type LocatedCause, rootCauseOfRun } from '../../findings/checks/check-broken.ts'
import { isSafeToWrite, remedyOfChange, remedyOfField } from '../../fixes/remedies/edit-rules.ts'
import type { Lead } from '../../fixes/remedies/lead.ts'
import { autoscalerOf, budgetsOf, minReplicasOf } from '../../fixes/remedies/related-objects.ts'
import { type RemedySettings, type Target, type TypedRemedy, titleOfTarget } from '../../fixes/remedies/remedy.ts'
import { spreadLeads } from '../../fixes/remedies/spread-leads.ts'
import { remedyNamesFor } from '../../fixes/remedies/treatments.ts'
import { secretsOf } from '../../load/secrets/secrets.ts'
import { addObject, changedManifestOf, type ObjectChange, setField } from '../../model/applications/remedy.ts'
import { titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { Secrets } from '../../model/objects/secrets.ts'
import { versionsOf } from '../verdicts/located-violations.ts'
import { changesCaveat, changesSentence } from './change-text.ts'

export interface LeadRequest {
  readonly cause: Pick<CheckBrokenCause, 'root' | 'spread'>
  readonly manifests: readonly Manifest[]
  readonly settings: RemedySettings
}

const MAX_EDIT_SETS = 3

/**
 * Finds the manifest to which an edit of a cause applies. Undefined if no manifest has the object. If the steps apply
 * further versions of it, one that lacks the right value is chosen, preferably in the file that the cause names.
 */
function changeOfEdit(edit: Edit, { cause, manifests, settings }: LeadRequest): ObjectChange | undefined {
  if (edit.type === 'delete') return undefined
  if (edit.type === 'add') {
    const beside = versionsOf(manifests, edit.beside)[0] ?? manifests[0]
    return beside && addObject(jsonMapAt(edit.object), beside)
  }
  const versions = versionsOf([...manifests, ...(settings.appliedInSteps ?? [])], edit.target)
  const wrong = versions.filter(({ object }) => !jsonEquals(jsonAtPath(object, ...edit.path), edit.value))
  const target = wrong.find(({ place }) => place.file === cause.root.place?.file) ?? wrong[0] ?? versions[0]
  return target && setField(target, edit.path, edit.value)
}

/**
 * Whether the change adds an `ipBlock`. The addresses of the simulated cluster are made up, so it would be wrong in a
 * real one.
 */
function addsAddress(change: ObjectChange): boolean {
  const hasAddress = (value: unknown = null): boolean => JSON.stringify(value).includes('"ipBlock":')
  if (change.type === 'add') return hasAddress(change.object)
  return hasAddress(change.value) && !hasAddress(jsonAtPath(change.target.object, ...change.path))
}

/** Whether the manifest has that value already, as it does if a command of a step made the field wrong. */
const changesNothing = (change: ObjectChange): boolean =>
  change.type === 'set' && jsonEquals(jsonAtPath(change.target.object, ...change.path), change.value)

function remedyOfEdits(changes: readonly ObjectChange[], secrets: Secrets): TypedRemedy {
  const { en } = changesSentence(changes, secrets)
  const caveat = changesCaveat(changes).en
  return {
    remedy: 'edit',
    workload: titleOf(changedManifestOf(changes[0]!)),
    parameters: {},
    slot: 'edit',
    strength: 0,
    summary: en[0]!.toLowerCase() + en.slice(1, -1),
    changes,
    ...(caveat !== '' && { caveat }),
    ...(!changes.every(isSafeToWrite) && { needsDecision: true }),
  }
}

/**
 * Replaces an edit that adds replicas, or that leaves the strategy `Recreate`, with the catalogue's remedy for the same
 * thing. Only the catalogue knows whether a workload may run more Pods, or two versions side by side. Undefined for any
 * other edit.
 */
function catalogueLeadFor(change: ObjectChange, targets: readonly Target[]): Lead | undefined {
  const changed = changedManifestOf(change)
  const target = targets.find((one) => one.workload.manifest === changed || autoscalerOf(one)?.manifest === changed)
  if (!target || change.type === 'add') return undefined
  const workloads = [titleOfTarget(target)]
  const remedy = remedyOfChange(change)
  const pods = Number(change.value)
  if (remedy === 'replicas' && pods > minReplicasOf(target)) return { workloads, adjustments: [{ type: remedy, pods }] }
  const leavesRecreate = remedy === 'strategy' && jsonAtPath(changed.object, 'spec', 'strategy', 'type') === 'Recreate'
  return leavesRecreate ? { workloads, remedies: [remedy] } : undefined
}

/**
 * Returns one lead for each of the alternative fixes that the cause proposes. A fix is a list of edits, and counts only if all of them
 * can be applied. An edit that changes nothing is left out.
 */
function editLeads(request: LeadRequest, targets: readonly Target[]): readonly Lead[] {
  const { cause, manifests, settings } = request
  const secrets = secretsOf({ manifests: [...manifests, ...(settings.appliedInSteps ?? [])] })
  return (cause.root.edits ?? []).flatMap((edits) => {
    const applicable = edits.flatMap((edit) => changeOfEdit(edit, request) ?? [])
    const changes = applicable.filter((change) => !changesNothing(change))
    if (changes.length === 0 || applicable.length < edits.length || changes.some(addsAddress)) return []
    const ofCatalogue = changes.map((change) => catalogueLeadFor(change, targets)).find(Boolean)
    const isSkipped = settings.skipped?.some((name) => changes.map(remedyOfChange).includes(name))
    return ofCatalogue ?? (isSkipped ? [] : { edit: remedyOfEdits(changes, secrets) })
  })
}

/**
 * The remedy of the catalogue that sets the field which the cause blames, such as `budget` for a PodDisruptionBudget.
 */
function blamedFieldLeads(root: LocatedCause, targets: readonly Target[]): readonly Lead[] {
  const blamed = rootCauseOfRun(root).object!
  const guarded = targets.filter((target) => budgetsOf(target).some(({ manifest }) => titleOf(manifest) === blamed))
  if (guarded.length > 0) return [{ workloads: guarded.map(titleOfTarget), remedies: ['budget'] }]
  const remedy = root.object && remedyOfField(root.object.kind, root.field)
  if (!remedy && !root.enoughReplicas) return []
  const adjustments = root.enoughReplicas ? [{ type: 'replicas', pods: root.enoughReplicas } as const] : []
  return [{ workloads: [blamed], adjustments, remedies: [remedy ?? 'replicas'] }]
}

/**
 * Returns a lead with all remedies that keep a Pod ready, because they often work only together. It covers the
 * workloads for which one of them is proposed already, and those that had no Pod left at the violation.
 */
function supportingLeads(root: LocatedCause, treating: readonly Lead[], targets: readonly Target[]): readonly Lead[] {
  const remedies = remedyNamesFor({ type: 'no-replica-left' })
  const treated = treating.filter((lead) => lead.remedies?.some((name) => remedies.includes(name)))
  const down = targets
    .filter(({ mustStayUp }) => mustStayUp)
    .map(titleOfTarget)
    .filter((title) => root.type === 'unknown' || title === root.outage?.subject)
  const workloads = [...treated.flatMap((lead) => lead.workloads ?? []), ...down]
  return workloads.length > 0 ? [{ workloads, remedies }] : []
}

/**
 * Returns the leads, the likeliest first. With traffic, a failure may have spread through several causes (`spread`).
 * The leads of all of them follow, because a fix may have to remove more than one.
 */
export function leadsOf(request: LeadRequest, targets: readonly Target[]): readonly Lead[] {
  const { root, spread } = request.cause
  const treating = root.outage
    ? spreadLeads({ stages: spread?.stages ?? [], causes: [root.outage] }, targets)
    : blamedFieldLeads(root, targets)
  const offered = [...editLeads(request, targets).slice(0, MAX_EDIT_SETS), ...treating]
  // `advise.ts` takes the first lead for the cure that the cause describes, and withholds that cure if the lead fails. If the cause offers
  // no lead, an empty one takes that place, so that the failure of a supporting lead does not count against the cure.
  const own = offered.length > 0 || spread ? offered : [{}]
  // The condition itself reads the blamed field, so a change of any other field cannot help.
  if (root.type === 'wrong-field') return own
  return [...own, ...(spread ? spreadLeads(spread, targets) : supportingLeads(root, treating, targets))]
}
