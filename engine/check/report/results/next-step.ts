/** Decides which command a text report suggests in its last line. The host writes that command, because it knows the flags. */
import { awaitsAnswer } from '../../model/grade.ts'
import { kindInTitle } from '../../model/identity.ts'
import type { Report } from '../../model/report.ts'
import { EXIT_CODES, exitCodeOf } from './exit-code.ts'
import { allFindings } from './findings.ts'
import { hasFixableFailure } from './fixable.ts'

export const FIND_FIXES_PURPOSE = 'To search for a verified fix'

export const FIND_RISKS_PURPOSE = 'To test rollouts, drains and the loss of a node'

export const awaitsFixSearch = (report: Report): boolean => !report.fixSearch && hasFixableFailure(report)

const LONG_RUNNING_KINDS: readonly string[] = ['Deployment', 'StatefulSet', 'DaemonSet', 'ReplicaSet']

/** Errors and questions come first, and scenarios have tested much the same. */
export const isReadyForRisks = (report: Report): boolean =>
  !report.isStatic &&
  exitCodeOf(report) === EXIT_CODES.passed &&
  !allFindings(report).some(awaitsAnswer) &&
  report.applications.every(({ scenarios }) => scenarios.length === 0) &&
  report.applications.some(({ objects }) =>
    objects.some(({ object }) => LONG_RUNNING_KINDS.includes(kindInTitle(object))),
  )
