/** The rule `not-followed`. */
import type { Gap } from '../../model/findings/finding.ts'
import type { FindingText, Rule } from '../rule.ts'

export type UnknownFluxContent =
  | { readonly type: 'variable-in-path'; readonly path: string }
  | { readonly type: 'no-source-name'; readonly field: string }
  /** `source` is a title. */
  | { readonly type: 'source-not-in-input'; readonly source: string }
  /** `source` is the title of a Bucket or an ExternalArtifact. */
  | { readonly type: 'unreadable-source'; readonly source: string }

export type NotFollowedCause = UnknownFluxContent & {
  /** The title of the object that was not followed. */
  readonly fluxObject: string
}

const VARIABLE_IN_PATH_GAP: Gap = { reason: 'a path holds a variable', remedy: 'set it under "variables"' }
const MISSING_SOURCE_GAP: Gap = {
  reason: 'a Flux source is not in the input',
  remedy: 'add its file to cluster.assume',
}
const UNREADABLE_SOURCE_GAP: Gap = { reason: 'a Flux source cannot be read', remedy: 'check its content on its own' }

function describeNotFollowed(cause: NotFollowedCause): FindingText {
  const opening = `${cause.fluxObject} was not followed, because`
  switch (cause.type) {
    case 'variable-in-path':
      return {
        message: `${opening} its path "${cause.path}" holds a variable without a value`,
        gap: VARIABLE_IN_PATH_GAP,
      }
    case 'no-source-name':
      return { message: `${opening} ${cause.field} names no source`, gap: MISSING_SOURCE_GAP }
    case 'source-not-in-input':
      return { message: `${opening} ${cause.source} is not in the input`, gap: MISSING_SOURCE_GAP }
    case 'unreadable-source':
      return { message: `${opening} kubefold cannot read the content of ${cause.source}`, gap: UNREADABLE_SOURCE_GAP }
  }
}

export const notFollowedRule: Rule<NotFollowedCause> = {
  name: 'not-followed',
  severity: 'note',
  description: 'The source or the path of a Flux object is not known, so what it deploys was not checked.',
  why: 'kubefold cannot find the files that the object deploys. Either its source, such as a GitRepository, is not in your files or has a type that kubefold cannot read, or its path contains a variable that has no value.',
  fix: 'In kubefold.yaml, list the file that defines the source under cluster.assume, or give the variable a value under "variables". Otherwise, run kubefold on the content of the source separately.',
  describe: describeNotFollowed,
}
