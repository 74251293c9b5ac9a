/**
 * A guess is one reading of a repository that can be read in several ways, such as "these two folders are deployed together". An
 * application records the guesses that it depends on. Each is listed as an assumption, and `rules/guesses/` gives a doubt to the
 * errors that rest on one. Unlike with other doubts, it is known which findings a wrong guess could cause.
 */

import type { Question } from '../findings/doubt.ts'
import type { Finding } from '../findings/finding.ts'
import type { Assumption } from '../objects/assumption.ts'
import type { Application } from './application.ts'

export interface Guess {
  /** Its message also says what the user can specify to make the guess unnecessary. */
  readonly assumption: Assumption
  /** What states the fact. Without it, the user can list the file of the assumption under `confirm`. */
  readonly answer?: Omit<Question, 'text'>
  /** Names the reading, if it was chosen among several by how well the repository builds. */
  readonly choice?: string
  /** With `--base`, it counts as certain if nothing in the base speaks against it. */
  readonly isConfirmedByBase?: boolean
  /** Only an error shows whether there is another reading, so a report mentions the guess only with such an error. */
  readonly isLatent?: boolean
  /** The objects of the other reading may have other names and namespaces, so errors are compared by their place. */
  readonly renamesObjects?: boolean
  /** Whether a wrong guess could lead to the finding. A guess without it is only listed, and `rules/guesses/variables.ts` varies it. */
  readonly mayCause?: ((finding: Finding) => boolean) | undefined
  /**
   * The applications that take the place of this one if the guess is wrong. An error that one of them has too does not rest on the guess.
   * It is called only for errors, so it may be slow.
   */
  readonly otherReading?: (finding: Finding) => readonly Application[]
}

export function withGuesses<One extends Pick<Application, 'assumptions' | 'guesses'>>(
  application: One,
  guesses: readonly Guess[],
): One {
  if (guesses.length === 0) return application
  return {
    ...application,
    assumptions: [
      ...application.assumptions,
      ...guesses.filter(({ isLatent }) => !isLatent).map(({ assumption }) => assumption),
    ],
    guesses: [...(application.guesses ?? []), ...guesses],
  }
}

/** The `choice` of each guess that has one, by its subject. */
export const choicesOf = (applications: readonly Application[]): ReadonlyMap<string, string> =>
  new Map(
    applications
      .flatMap(({ guesses = [] }) => guesses)
      .flatMap(({ assumption, choice }) => (choice === undefined ? [] : [[assumption.subject, choice] as const])),
  )

/**
 * Drops the guesses that the base confirms; they stay listed as assumptions. If the base had every path that it used with a URL, or
 * every value that a chart requires, one that is missing now is a mistake of the change.
 */
export function withoutGuessesProvenByBase(
  applications: readonly Application[],
  base: readonly Application[],
): readonly Application[] {
  const uses = base.flatMap(({ guesses = [], findings }) =>
    guesses
      .filter(({ isConfirmedByBase }) => isConfirmedByBase)
      .map(({ assumption, mayCause }) => ({
        subject: assumption.subject,
        isDoubtful: findings.some((one) => mayCause?.(one)),
      })),
  )
  const confirmed = new Set(uses.map(({ subject }) => subject))
  for (const { subject, isDoubtful } of uses) if (isDoubtful) confirmed.delete(subject)
  const isOpen = ({ isConfirmedByBase, assumption }: Guess): boolean =>
    !isConfirmedByBase || !confirmed.has(assumption.subject)
  return applications.map((one) => (one.guesses ? { ...one, guesses: one.guesses.filter(isOpen) } : one))
}

/** Whether the application could not be read, built or rendered at all. */
export const failsToBuild = ({ manifests, findings }: Pick<Application, 'manifests' | 'findings'>): boolean =>
  manifests.length === 0 && findings.some(({ severity }) => severity === 'error')
