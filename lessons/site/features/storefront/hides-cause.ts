/** Decides where the customer's window leaves the diagnosis to the learner. */

export const hidesCause = (isInExercise: boolean, pathname: string): boolean =>
  isInExercise || /\/troubleshooting\/[^/]+\/?$/.test(pathname)
