/** Loads the input of `kubefold risks`, and lists the searches that it needs. Every thread and shard gets the same list. */

import { withoutChecks } from '../checks/inputs/inputs.ts'
import { nonProductionAmong } from '../fixes/remedies/non-production.ts'
import { requireInput } from '../load/discovery/require-input.ts'
import { builtImageFinder } from '../load/files/built-images.ts'
import { secretsOfInput } from '../load/input-secrets.ts'
import { loadRevision, type Revision } from '../load/revision.ts'
import { type Application, leavesInputUnread, mergeLoaded } from '../model/applications/application.ts'
import type { FileTree } from '../model/files/file-tree.ts'
import type { Finding } from '../model/findings/finding.ts'
import type { Secrets } from '../model/objects/secrets.ts'
import { editablePathsOf, type RunOptions, revisionOptionsOf } from '../options.ts'
import { type ApplicationGroup, applicationFlagValue, groupApplications, manifestsOfAll, namedGroup } from './choose.ts'
import type { Examination } from './examine.ts'
import { oldWorkloadsOf } from './gate/counterparts.ts'
import type { RiskSearch } from './search-risks.ts'

export interface RiskChange {
  readonly before: Revision
  readonly after: Revision
  /** Empty if the change adds these applications. */
  readonly oldGroupOf: (group: ApplicationGroup) => ApplicationGroup
  readonly isUnchanged: (group: ApplicationGroup) => boolean
}

export interface RiskOptions
  extends RunOptions,
    Pick<
      RiskSearch,
      'traces' | 'showsAll' | 'skipsFixTrials' | 'triesOnlyPatches' | 'onRisk' | 'onRanked' | 'families'
    > {
  /** `--application` */
  readonly applicationName?: string | undefined
  /** Repeats one search of an earlier run: that of the group which has the application with this name. */
  readonly onlyGroupOf?: string | undefined
  /** `--time` */
  readonly hasTimeBudget?: boolean | undefined
  /** `loadRiskChange`, without which `base` has no effect. */
  readonly loadChange?: (files: FileTree, options: RiskOptions) => RiskChange | undefined
}

export interface Examinations {
  readonly revision: Revision
  readonly secrets: Secrets
  /** All groups of the input. */
  readonly groups: readonly ApplicationGroup[]
  readonly unchanged: readonly ApplicationGroup[]
  /** If there is nothing to examine, it has one without applications. */
  readonly examinations: readonly Examination[]
  /** What did not load outside the groups. It may be the application that the user came for. */
  readonly loadProblems: readonly Finding[]
}

function searchOf(
  { files, environment, applications }: Revision,
  group: ApplicationGroup,
  options: RiskOptions,
  secrets: Secrets,
): RiskSearch {
  const path = group[0]?.path ?? options.paths[0] ?? '.'
  const inputs = {
    ...mergeLoaded(group),
    manifests: withoutChecks(manifestsOfAll(group)),
    applications: group,
    releases: group.filter(({ delivery }) => delivery?.release),
    files: {},
  }
  const checkedPaths = editablePathsOf(files, options).map((checked) => files.normalize(checked))
  return {
    ...options,
    whyNotProduction: nonProductionAmong(group, applications, checkedPaths),
    path,
    inputs,
    environment,
    builtImages: group.length > 0 ? builtImageFinder(files)(path) : [],
    secrets,
  }
}

function wantedGroups(
  { files, applications }: Revision,
  groups: readonly ApplicationGroup[],
  { applicationName, onlyGroupOf }: RiskOptions,
): readonly ApplicationGroup[] {
  if (applicationName !== undefined && groups.length > 0) return [namedGroup(files, applications, applicationName)]
  if (onlyGroupOf === undefined) return groups
  return groups.filter((group) => group.map(applicationFlagValue).includes(onlyGroupOf)).slice(0, 1)
}

export function examinationsOf(files: FileTree, options: RiskOptions): Examinations {
  const change = options.loadChange?.(files, options)
  const revision = change?.after ?? loadRevision(files, revisionOptionsOf({ ...options, skipsCiValues: true }))
  if (!change) requireInput(files, revision.sources, options.paths)
  const secrets = secretsOfInput(change ? [change.before, revision] : [revision], options.base)
  const groups = groupApplications(files, revision.applications, options.paths)
  const wanted = wantedGroups(revision, groups, options)
  const unchanged = wanted.filter((group) => change?.isUnchanged(group))
  const changed = wanted.filter((group) => !unchanged.includes(group))
  // Until all experiments have run, it is not known whether the base or the baseline has a risk.
  const onRisk = change || options.baseline !== undefined ? undefined : options.onRisk
  const examinations = (changed.length > 0 ? changed : [[]]).map((examined, index): Examination => {
    const position = changed.length > 1 ? `application ${index + 1} of ${changed.length}: ` : ''
    const own = { ...options, onRisk, onProgress: (text: string) => options.onProgress?.(position + text) }
    const old = change?.oldGroupOf(examined) ?? []
    const oldWorkloads = oldWorkloadsOf(manifestsOfAll(old), manifestsOfAll(examined))
    return {
      examined,
      search: { ...searchOf(revision, examined, own, secrets), oldWorkloads, batch: 2 * index },
      oldSearch: old.length > 0 ? { ...searchOf(change!.before, old, own, secrets), batch: 2 * index + 1 } : undefined,
    }
  })
  const grouped = new Set(groups.flat())
  const isConcerned = (one: Application): boolean =>
    options.applicationName === undefined || groups.length === 0 || one.manifests.length === 0
  const outside = revision.applications.filter(
    (one) => !grouped.has(one) && isConcerned(one) && !change?.isUnchanged([one]),
  )
  const loadProblems = [...outside.flatMap(({ findings }) => findings), ...revision.findings].filter(leavesInputUnread)
  return { revision, secrets, groups, unchanged, examinations, loadProblems }
}
