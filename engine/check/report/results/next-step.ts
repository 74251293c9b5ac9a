/**
 * Decides which command a text report suggests in its last line. The caller, which is the CLI or the course's terminal, adds the user's
 * paths and flags with `commandLineOf`, so that the command works as printed.
 */
import { pathArgument } from '../../../std/shell-word.ts'
import { awaitsAnswer } from '../../model/findings/grade.ts'
import { kindInTitle } from '../../model/objects/identity.ts'
import type { Report } from '../../model/results/report.ts'
import { EXIT_CODES, exitCodeOf } from './exit-code.ts'
import { allFindings } from './findings.ts'
import { hasFixableFailure } from './fixable.ts'

export interface SuggestedCommand {
  readonly purpose: string
  readonly command: 'check' | 'risks'
  readonly addedFlags: readonly string[]
}

export const FIND_FIXES: SuggestedCommand = {
  purpose: 'To search for a verified fix',
  command: 'check',
  addedFlags: ['--find-fixes'],
}

export const FIND_RISKS: SuggestedCommand = {
  purpose: 'To test rollouts, drains and the loss of a node',
  command: 'risks',
  addedFlags: [],
}

const LONG_RUNNING_KINDS: readonly string[] = ['Deployment', 'StatefulSet', 'DaemonSet', 'ReplicaSet']

/**
 * Whether `kubefold risks` is a useful next step: a workload that keeps running was simulated, and the check has passed. Errors and open
 * questions should be dealt with first. If scenarios have run, they have already tested much the same.
 */
const isReadyForRisks = (report: Report): boolean =>
  !report.isStatic &&
  exitCodeOf(report) === EXIT_CODES.passed &&
  !allFindings(report).some(awaitsAnswer) &&
  report.applications.every(({ scenarios }) => scenarios.length === 0) &&
  report.applications.some(({ objects }) =>
    objects.some(({ object }) => LONG_RUNNING_KINDS.includes(kindInTitle(object))),
  )

/** Suggests a search for fixes after a scenario or a Check has failed, and `kubefold risks` after a pass. An audit gets no suggestion. */
export function suggestedCommandOf(report: Report): SuggestedCommand | undefined {
  if (report.audited) return undefined
  if (!report.fixSearch && hasFixableFailure(report)) return FIND_FIXES
  return isReadyForRisks(report) ? FIND_RISKS : undefined
}

/** @param flags The user's flags that the command repeats, already quoted for a shell. */
export const commandLineOf = (
  { command, addedFlags }: SuggestedCommand,
  paths: readonly string[],
  flags: readonly string[],
): string => ['kubefold', command, ...paths.map(pathArgument), ...flags, ...addedFlags].join(' ')
