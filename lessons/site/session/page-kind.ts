/** The kinds of page that have a workspace, and what each allows. A page states its kind. */

export type PageKind =
  | 'lesson'
  /** One troubleshooting exercise, without an essay. */
  | 'scenario'
  | 'project'
  | 'playground'
  | 'drill'
  | 'practice'
  | 'embed'
  | 'exam'
  /** It has only the terminal and the editor, and its time only runs forwards. */
  | 'strict-exam'
  /** A question that is opened again after the exam. */
  | 'exam-review'

/** A page that tests the learner has no share links, pictures or invariants. */
export const isAssessment = (kind: PageKind): boolean =>
  kind === 'practice' || kind === 'exam-review' || withholdsHelp(kind)

/** A running exam has no `why`, "Why?" or `hint`. */
export const withholdsHelp = (kind: PageKind): boolean => kind === 'exam' || kind === 'strict-exam'
