/**
 * Keeps what the commands of one job may have done to the files of the repository, so that a later deploy command knows whether it reads them as they
 * are committed. A job is what runs in one checkout: a CI job, a recipe with its prerequisites, or a script, each with all that it calls.
 */

import { spend } from '../../../std/budget.ts'
import { isWithin } from '../../../std/paths.ts'
import type { Doubt } from '../../model/doubt.ts'
import { baseName, join, segmentsOf } from '../../model/paths.ts'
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
export const mayHaveChangedAll = ({ job }: Call): boolean => job.changes.at(-1)?.path === CHECKOUT

export function noteChange(call: Call, path: string, doubt: Doubt): void {
  if (!mayHaveChangedAll(call)) call.job.changes.push({ path, doubt })
}

/** Notes a command or a step that is not known to leave the files alone. */
export function noteUnknownStep(call: Call, reason = 'an earlier step is not known to leave the files alone'): void {
  noteChange(call, CHECKOUT, doubtAt(call, reason))
}

const PLAIN_NAME = /^[a-z][\w./+-]{0,79}$/i

/** Notes such a step by the name of its program or action. Its arguments may be secret. */
export function noteNamedStep(call: Call, name = baseName(call.words[0] ?? '')): void {
  if (!PLAIN_NAME.test(name)) return noteUnknownStep(call)
  noteUnknownStep(call, `an earlier step, which runs ${name}, is not known to leave the files alone`)
}

const OUTSIDE_CHECKOUT = /^(?:~|\uE000(?:HOME|KUBECONFIG|TMPDIR|RUNNER_TEMP|runner_temp|GITHUB_[A-Z_]+)\uE001)/

/** Notes that a command writes or removes a path. A pattern stands for the folder in which it begins. */
export function noteWrite(call: Call, path: string): void {
  if (OUTSIDE_CHECKOUT.test(path)) return
  const filled = withDefaults(path)
  const absolute = filled.startsWith('\uE000') ? filled : join(withDefaults(call.shell.folder), filled)
  const segments = segmentsOf(absolute)
  const end = segments.findIndex((segment) => hasUnknown(segment) || isGlob(segment))
  const fixed = end === 0 ? CHECKOUT : `/${segments.slice(0, end < 0 ? undefined : end).join('/')}`
  if (isWithin(fixed, CHECKOUT)) noteChange(call, fixed, doubtAt(call, 'an earlier command changes the files'))
}

/** The first change that may reach a source with these paths and values files. A chart or a kustomization may include any other one. */
export function earlierChange(
  { reading: { repository }, job }: Call,
  type: NamedSource['type'],
  paths: readonly string[],
): Doubt | undefined {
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
  return job.changes.find(({ path }) => mayReach(path))?.doubt
}

/** Adds a doubt to the commands that the job has run so far. */
export function doubtEarlierCommands(call: Call, reason: string): void {
  const { commands, repository } = call.reading
  spend(repository.budget, (commands.length - call.job.firstCommand) / 8)
  for (let at = call.job.firstCommand; at < commands.length; at++)
    commands[at] = withDoubt(commands[at]!, doubtAt(call, reason))
}
