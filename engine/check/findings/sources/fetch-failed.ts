/** The rule `fetch-failed`. */
import { type RemoteSource, sourceText } from '../../model/files/remote-source.ts'
import type { Rule } from '../rule.ts'

export interface FetchFailedCause {
  readonly type: 'source-unavailable'
  /** What needs the source, such as `HelmRelease shop/web`. */
  readonly subject: string
  readonly source: RemoteSource
  /** Why the download failed. */
  readonly error: string
}

export const fetchFailedRule: Rule<FetchFailedCause> = {
  name: 'fetch-failed',
  severity: 'warning',
  description: 'A remote source could not be downloaded.',
  why: 'kubefold could not check what the source deploys, so the result is inconclusive: the run neither passes nor fails.',
  fix: 'Check the address and your credentials, or use --mirror.',
  describe: ({ subject, source, error }) => ({
    isInconclusive: true,
    message: `${subject} needs ${sourceText(source)}: ${error}`,
    fix: 'Check the address and your credentials, or use --mirror.',
    gap: { reason: 'a remote source could not be fetched', remedy: 'log in to it, or use --mirror' },
  }),
}
