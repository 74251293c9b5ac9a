/** A problem that the checker reports: its place, severity, object, cause and fix. */
import type { Trigger } from '../values/result.ts'

export type Severity = 'error' | 'warning' | 'note'

export interface Place {
  readonly file: string
  /** 1-based. */
  readonly line: number
  readonly column: number
  /** Only for a place in the base of `--base`, whose `file` may be `REF:path`: the path of that file in the new revision. */
  readonly pathInChange?: string
}

/** Why part of the input was left out. Reports count the gaps that have the same reason. */
export interface Gap {
  /** The same words for every gap of its kind: `a remote source has not been fetched`. */
  readonly reason: string
  /** The flag or command that would cover it: `add --fetch`. */
  readonly remedy: string
}

export interface Finding {
  readonly severity: Severity
  /** The name of the lint that found it, if one did. For a renamed lint this is the former name, and `rule` is the current one. */
  readonly lint?: string
  /** The kind of problem, if no lint found it: `invalid-manifest`, `not-ready`, `scenario/drain`. */
  readonly rule?: string
  /** The checker could not decide. If nothing worse is found, the exit code is 4. */
  readonly isInconclusive?: true
  /** For the finding of a scenario, the lints that predict it. What accepts one of them accepts this too. */
  readonly predictedBy?: readonly string[]
  /** Something was not checked. */
  readonly gap?: Gap
  readonly place: Place
  /** `Deployment default/web`; absent if the document could not be read as an object. */
  readonly object?: string
  readonly message: string
  /** Set when a value in the message is masked: the `id` that a baseline has for the original message. */
  readonly baselineId?: string
  /** Details, one line each: Events, container states, a timeline. */
  readonly because?: readonly string[]
  /** What the user can do about it, as a sentence. */
  readonly fix?: string
  /** For a finding of `--search-values`, the values with which it occurs. */
  readonly trigger?: Trigger
}

/** `Deployment default/web: it runs only one replica [single-replica]` */
export const headline = ({ object, message, lint, rule }: Finding): string =>
  `${object ? `${object}: ` : ''}${message}${lint ? ` [${rule ?? lint}]` : ''}`

export const placeText = ({ file, line, column }: Place): string => `${file}:${line}:${column}`

/** The headline, with the details and the fix indented below it. */
export function findingText(finding: Finding): string {
  const { severity, place, because = [], fix } = finding
  const details = [...because, ...(fix ? [`Fix: ${fix}`] : [])]
  return [`${placeText(place)}: ${severity}: ${headline(finding)}`, ...details.map((line) => `    ${line}`)].join('\n')
}
