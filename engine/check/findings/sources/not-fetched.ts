/** The rule `not-fetched`. */
import { type RemoteSource, sourceText } from '../../model/files/remote-source.ts'
import type { Rule } from '../rule.ts'

export interface NotFetchedCause {
  readonly type: 'not-fetched'
  /** What needs the source, such as `HelmRelease shop/web`. */
  readonly subject: string
  readonly source: RemoteSource
}

export const notFetchedRule: Rule<NotFetchedCause> = {
  name: 'not-fetched',
  severity: 'note',
  description: 'A remote source has not been fetched, so what it deploys was not checked.',
  why: 'kubefold downloads a chart or a repository only if you ask for it.',
  fix: 'Add --fetch, or run "kubefold fetch" once. Later runs use the cache.',
  describe: ({ subject, source }) => ({
    message: `${subject} needs ${sourceText(source)}, which has not been fetched`,
    gap: { reason: 'a remote source has not been fetched', remedy: 'add --fetch' },
  }),
}
