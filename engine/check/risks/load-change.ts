/** Loads both revisions for `kubefold risks --base`. The course does not bundle this stage. */
import { jsonEquals } from '../../std/json-value.ts'
import { unique } from '../../std/lists.ts'
import { affectedPairs } from '../changes/changed-applications.ts'
import { loadChange } from '../changes/load-base.ts'
import { bestMatches, pairApplications } from '../changes/select/pairs.ts'
import { requireInput } from '../load/discovery/require-input.ts'
import type { Revision } from '../load/revision.ts'
import { NO_SECRETS } from '../load/secrets/secrets.ts'
import type { Application } from '../model/applications/application.ts'
import type { FileTree } from '../model/files/file-tree.ts'
import { applicationOptionsOf, revisionOptionsOf } from '../options.ts'
import { type ApplicationGroup, groupApplications, manifestsOfAll } from './choose.ts'
import type { RiskChange, RiskOptions } from './examinations.ts'
import { counterpartsOf } from './gate/counterparts.ts'

/** Undefined without a base. */
export function loadRiskChange(files: FileTree, options: RiskOptions): RiskChange | undefined {
  const { base, kubernetesVersion, isSelfContained } = options
  if (!base) return undefined
  if ('dump' in base)
    return files.reject(`the base "${base.info.name}" is a file. To compare risks, name a git ref or a folder`)
  if (options.writesBaseline)
    files.reject('a baseline needs all risks, so it cannot be written with a base. Leave out the base')
  const withOptions = (one: Revision) => ({ ...one, options: applicationOptionsOf(one, options, NO_SECRETS) })
  const { before, revision: after } = loadChange(files, revisionOptionsOf(options), {
    base,
    kubernetesVersion,
    isSelfContained,
    environmentName: undefined,
    rendersAll: true,
    applicationOptionsOf: (one) => withOptions(one).options,
  })
  if (before.applications.length === 0) requireInput(files, after.sources, options.paths)
  const pairs = pairApplications(before.applications, after.applications)
  const paired = new Map(pairs.flatMap((one) => (one.before && one.after ? [[one.after, one.before] as const] : [])))
  // An application whose folder and objects are all renamed at once is recognised by what it runs.
  const renamed = bestMatches(
    pairs.flatMap((one) => (one.after ? [] : one.before!)),
    pairs.flatMap((one) => (one.before ? [] : one.after!)),
    (old, next) => counterpartsOf(old.manifests, next.manifests).size,
  )
  const oldOf = (one: Application): Application | undefined => paired.get(one) ?? renamed.get(one)
  const oldGroups = groupApplications(
    before.files,
    before.applications,
    options.applicationName === undefined ? base.paths : [],
  )
  const oldGroupOf = (group: ApplicationGroup): ApplicationGroup =>
    unique(
      group
        .flatMap((one) => oldOf(one) ?? [])
        .flatMap((old) => oldGroups.find((members) => members.includes(old)) ?? [old]),
    )
  const affected = affectedPairs(withOptions(before), withOptions(after))
  const isAffected = ({ name, environment }: Application): boolean =>
    affected.some((pair) => pair.after?.name === name && pair.after.environment === environment)
  const isUnchanged = (group: ApplicationGroup): boolean =>
    jsonEquals(before.environment.config.traffic, after.environment.config.traffic) &&
    group.every((one) => paired.has(one) && !isAffected(one)) &&
    manifestsOfAll(oldGroupOf(group)).length === manifestsOfAll(group).length
  return { before, after, oldGroupOf, isUnchanged }
}
