/** For calls to the file system whose failure is no error. */

/** Undefined if the call throws. */
export function unlessFailing<Result>(call: () => Result): Result | undefined {
  try {
    return call()
  } catch {
    return undefined
  }
}
