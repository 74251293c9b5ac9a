/**
 * A doubt is something that the checker does not know, and that could make a finding false. Rules and loaders only state their doubts.
 * `grade.ts` decides what follows from them, and reports show each as a question.
 */
import type { Place } from './finding.ts'
import type { ValuePath } from './values-candidate.ts'

/** What the user can tell the checker, to remove a doubt. */
export interface Question {
  /** One sentence, such as `Which values does charts/shop get?` Doubts with the same text are one question. */
  readonly text: string
  /** The lines of `kubefold.yaml` that answer it. */
  readonly config?: string
  /** The command that answers it. */
  readonly command?: string
}

/** Limits what an unknown can change, and so the findings that it can make false. */
export interface Reach {
  /** Only these plain manifests. A deploy command may also list folders here. */
  readonly paths?: readonly string[]
  /** Only the objects of this type, as kubectl takes it: `deploy` or `nodes`. */
  readonly resource?: string
  /** Only the objects with these names. */
  readonly names?: readonly string[]
  /** Only the fields whose text has all the words of one of these lists. A key can change only if it has such a word itself. */
  readonly fields?: readonly (readonly string[])[]
  /** With `fields`: the words match in upper and lower case. */
  readonly ignoresCase?: boolean
  /** With `fields`: a key can also change if the words are elsewhere on its line. */
  readonly replacesLine?: boolean
  /** With `fields`: such a field is added where it is missing. */
  readonly addsFields?: boolean
  /** Only what differs when the chart is rendered with other values at these paths. */
  readonly chartValues?: readonly ValuePath[]
  /** With `fields`: the unknown is the name of a Helm release. */
  readonly isReleaseName?: boolean
  /**
   * - `namespace`: the objects are as written, but may go to another namespace.
   * - `exit-status`: the objects are as written, but the command may be meant to fail.
   * - `applied-objects`: the objects change after the API server has accepted them.
   */
  readonly only?: 'namespace' | 'exit-status' | 'applied-objects'
}

export const ONLY_IMAGES: Reach = { fields: [['image:']] }

/** An empty list of words matches every value and no key. */
export const ONLY_VALUES: Reach = { fields: [[]] }

export const ONLY_NAMESPACE: Reach = { only: 'namespace' }

export interface Doubt {
  /**
   * - `use`: whether the file is deployed at all.
   * - `content`: what is done to the file on its way to the cluster, such as values, patches, substitutions and the namespace.
   * - `surroundings`: what the cluster or an image has besides the input.
   * - `intent`: whether the author wants what the finding describes.
   * - `tried-values`: whether a user would set the values that `--search-values` made up. Nothing answers this.
   */
  readonly about: 'use' | 'content' | 'surroundings' | 'intent' | 'tried-values'
  /** What was not understood, as a clause: `the flag --post-renderer is not understood`. It never quotes a value, which may be secret. */
  readonly reason: string
  /** Where that stands. */
  readonly place?: Place
  /** For a doubt about an application or a file. Without it, the doubt applies to all of their findings. It is not reported. */
  readonly reach?: Reach | undefined
  /** Without one, a doubt about `use` or `content` gets the usual question about its application, and any other has no known answer. */
  readonly question?: Question
  /** If it comes from a guess (`guess.ts`), the subject of that guess. */
  readonly guessedSubject?: string
  /** The finding did not occur with another plausible value for that guess. The Config's `severity` cannot then make it an error. */
  readonly isCuredByOtherValue?: boolean
  /** For a guess that may well be right, the file or chart whose entry under `confirm` says so. A report has that line instead. */
  readonly confirmedBy?: string
  /** The input has evidence for the mistake all the same, such as a near miss. Reports then show the finding in full. */
  readonly hasEvidence?: boolean
}

/** Lets a rule write `doubt: condition && …`. */
export type OptionalDoubt = Doubt | false | undefined
