/** The rule `stale-baseline`. */
import type { Rule } from '../rule.ts'

interface StaleEntryCause {
  readonly type: 'no-longer-occurs' | 'occurs-less-often'
  /** The rule of the accepted finding. */
  readonly acceptedRule: string
  /** Its object, or else its file. */
  readonly subject: string
}

/** The baseline has an earlier format, and turns off settings in the repository's commands. */
interface OldFormatCause {
  readonly type: 'old-format'
}

export type StaleBaselineCause = StaleEntryCause | OldFormatCause

const OLD_FORMAT = {
  message:
    "the baseline has an earlier format, so values, release names, namespaces or variables in the repository's commands were not used",
  fix: 'Write the baseline again with --write-baseline.',
}

const FIX = 'Remove the entry, or write the baseline again with --write-baseline.'

export const staleBaselineRule: Rule<StaleBaselineCause> = {
  name: 'stale-baseline',
  severity: 'note',
  description: 'A finding that the baseline accepts no longer occurs.',
  why: 'The baseline is the file of accepted findings that --write-baseline writes. If the problem came back, the outdated entry would hide it.',
  fix: FIX,
  describe: (cause) => {
    if (cause.type === 'old-format') return OLD_FORMAT
    const { type, acceptedRule, subject } = cause
    const state = type === 'occurs-less-often' ? 'occurs less often' : 'no longer occurs'
    return { message: `the accepted ${acceptedRule} finding of ${subject} ${state}`, fix: FIX }
  },
}
