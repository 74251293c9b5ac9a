/**
 * An application that the user has named is known, even if kubefold has not understood every step of Flux or Argo CD.
 *
 * For a named path such as `clusters/prod`, only three doubts still lower an error to a warning: a Flux or Argo CD
 * object that may deploy the folder cannot be rendered, the `discover` rule of a plugin may match the folder, or an
 * app-of-apps chart was rendered with its default values.
 */
import type { Application } from '../../model/applications/application.ts'

/** Only the doubts that come from a guess still lower its errors. */
export function asNamed(application: Application): Application {
  if (!application.doubts && !application.fileDoubts) return application
  const { doubts = [], fileDoubts: _, ...rest } = application
  const guessed = doubts.filter(({ guessedSubject }) => guessedSubject !== undefined)
  const overruledDoubts = doubts.filter((doubt) => !guessed.includes(doubt))
  return { ...rest, overruledDoubts, ...(guessed.length > 0 && { doubts: guessed }) }
}
