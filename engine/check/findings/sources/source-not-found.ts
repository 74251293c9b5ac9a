/** The rule `source-not-found`. */
import { type RemoteSource, sourceText } from '../../model/files/remote-source.ts'
import type { Rule } from '../rule.ts'

export interface SourceNotFoundCause {
  readonly type: 'source-not-found'
  /** What needs the source, such as `HelmRelease shop/web`. */
  readonly subject: string
  readonly source: RemoteSource
  /** What is missing, according to the server. */
  readonly error: string
}

export const sourceNotFoundRule: Rule<SourceNotFoundCause> = {
  name: 'source-not-found',
  severity: 'error',
  description: 'The server says that a remote chart, version, revision or file does not exist.',
  why: 'The deployment tool cannot download it either. The source may also be private, because some servers answer "not found" to a client that has no access.',
  fix: 'Correct the name or the version. If the source is private, check your credentials.',
  describe: ({ subject, source, error }) => ({
    message: `${subject} needs ${sourceText(source)}: ${error}`,
    fix: 'Correct the name or the version.',
  }),
}
