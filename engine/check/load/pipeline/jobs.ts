/**
 * Keeps what the commands of one job may have done to the files of the repository, so that a later deploy command knows whether it reads them as they
 * are committed. A job is what runs in one checkout: a CI job, a recipe with its prerequisites, or a script, each with all that it calls.
 */

import { spend } from '../../../std/budget.ts'
import { isWithin } from '../../../std/paths.ts'
import { join, segmentsOf } from '../../model/files/paths.ts'
import type { Doubt, Reach } from '../../model/findings/doubt.ts'
import { isChart, kustomizationFile } from '../files/source-folders.ts'
import { type Call, doubtAt, type NamedSource, withDoubt } from './reading.ts'
import { CHECKOUT, foldersAbove, isFolderAt, isGlob, treePath } from './repository.ts'
import { hasUnknown, withDefaults } from './unknowns.ts'

/** Starts a job. It inherits the changes so far, such as those of the `before_script` that GitLab runs in every job. */
export function inNewJob(call: Call): Call {
  const { reading, job } = call
  spend(reading.repository.budget, job.changes.length / 8)
  return { ...call, job: { firstCommand: reading.commands.length, changes: [...job.changes] } }
}

/** Whether any file may have changed, so that further commands can add no doubt. */
export const mayHaveChangedAll = ({ job }: Call): boolean =>
  job.changes.at(-1)?.path === CHECKOUT && !job.changes.at(-1)!.doubt.reach

export function noteChange(call: Call, path: string, doubt: Doubt): void {
  if (!mayHaveChangedAll(call)) call.job.changes.push({ path, doubt })
}

/** Notes a step that may change any file, because its code was not read. */
export function noteUnknownStep(call: Call, reason = 'an earlier step is not known to leave the files alone'): void {
  noteChange(call, CHECKOUT, doubtAt(call, reason))
}

const OUTSIDE_CHECKOUT = /^(?:~|\uE000(?:HOME|KUBECONFIG|TMPDIR|RUNNER_TEMP|runner_temp|GITHUB_[A-Z_]+)\uE001)/

export const isOutsideCheckout = (path: string): boolean => OUTSIDE_CHECKOUT.test(path)

/** Notes that a command writes or removes a path. A pattern stands for the folder in which it begins. */
export function noteWrite(call: Call, path: string, reach?: Reach): void {
  if (isOutsideCheckout(path)) return
  const filled = withDefaults(path)
  const absolute = filled.startsWith('\uE000') ? filled : join(withDefaults(call.shell.folder), filled)
  const segments = segmentsOf(absolute)
  const end = segments.findIndex((segment) => hasUnknown(segment) || isGlob(segment))
  const fixed = end === 0 ? CHECKOUT : `/${segments.slice(0, end < 0 ? undefined : end).join('/')}`
  if (isWithin(fixed, CHECKOUT)) noteChange(call, fixed, doubtAt(call, 'an earlier command changes the files', reach))
}

/** A change of one plain manifest leaves the others alone, while any file of a chart or a kustomization may shape all of its objects. */
export const limitedTo = (paths: readonly string[], type: NamedSource['type'], doubt: Doubt): Doubt =>
  type === 'manifests' ? { ...doubt, reach: { ...doubt.reach, paths } } : doubt

/** The changes that may reach a source with these paths and values files. A chart or a kustomization may include any other one. */
export function earlierChanges(
  { reading: { repository }, job }: Call,
  type: NamedSource['type'],
  paths: readonly string[],
): readonly Doubt[] {
  const { files, budget } = repository
  const isOfSameType = (folder: string): boolean =>
    type === 'helm'
      ? isChart(files, treePath(repository, folder))
      : kustomizationFile(files, treePath(repository, folder)) !== undefined
  const mayReach = (changed: string): boolean =>
    changed === CHECKOUT ||
    paths.some((path) => isWithin(changed, path) || isWithin(path, changed)) ||
    (type !== 'manifests' &&
      [changed, ...foldersAbove(changed)].some((folder) => isFolderAt(repository, folder) && isOfSameType(folder)))
  spend(budget, (job.changes.length * (8 + paths.length)) / 16)
  return job.changes
    .filter(({ path }) => mayReach(path))
    .map(({ path, doubt }) => (path === CHECKOUT ? doubt : limitedTo([treePath(repository, path)], type, doubt)))
}

/** Adds a doubt to the commands that the job has run so far. */
export function doubtEarlierCommands(call: Call, reason: string, reach: Reach): void {
  const { commands, repository } = call.reading
  spend(repository.budget, (commands.length - call.job.firstCommand) / 8)
  for (let at = call.job.firstCommand; at < commands.length; at++)
    commands[at] = withDoubt(commands[at]!, doubtAt(call, reason, reach))
}
