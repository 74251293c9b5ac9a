/**
 * A guess is one reading of a repository that can be read in several ways, such as "these two folders are deployed together". An
 * application records the guesses that it depends on. Each is listed as an assumption, and `guessed-findings.ts` lowers the errors that
 * rest on one to warnings.
 */
import type { Assumption } from '../manifests/assumption.ts'
import type { Finding } from '../manifests/finding.ts'
import type { Application } from './application.ts'

export interface Guess {
  /** Its message also says how to state the fact. */
  readonly assumption: Assumption
  /** Names the reading, if it was chosen among several by how well the repository builds. */
  readonly choice?: string
  /** Whether a wrong guess could lead to the finding. */
  readonly mayCause: (finding: Finding) => boolean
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
    assumptions: [...application.assumptions, ...guesses.map(({ assumption }) => assumption)],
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

/** Whether the application could not be read, built or rendered at all. */
export const failsToBuild = ({ manifests, findings }: Pick<Application, 'manifests' | 'findings'>): boolean =>
  manifests.length === 0 && findings.some(({ severity }) => severity === 'error')
