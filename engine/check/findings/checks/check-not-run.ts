/** The rule `check-not-run`. */
import type { FindingText, Rule } from '../rule.ts'

export type CheckNotRunCause =
  | { readonly type: 'static-run' }
  /** `problem` says which file is missing or unusable. It may be one that a build generates. */
  | { readonly type: 'unread-input'; readonly problem: string }

function describeCheckNotRun(cause: CheckNotRunCause): FindingText {
  if (cause.type === 'static-run')
    return {
      message: 'this Check was not run, because of --static',
      gap: { reason: 'Checks need the simulation', remedy: 'run without --static' },
    }
  return {
    message: `the files of this Check were not validated: ${cause.problem}`,
    fix: 'Generate the file first, or correct the path. Without --static, this is an error.',
    gap: { reason: 'a Check names a file that cannot be read', remedy: 'generate it, or correct the path' },
  }
}

export const checkNotRunRule: Rule<CheckNotRunCause> = {
  name: 'check-not-run',
  severity: 'note',
  description: 'A Check was not run, because of --static.',
  why: 'A Check needs the simulation, so its expectations were not tested.',
  fix: 'Run without --static.',
  describe: describeCheckNotRun,
}
