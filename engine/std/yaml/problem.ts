/** YAML errors. They are thrown inside the reader and become values at its entry points. */

/** Lines and columns count from one. */
export interface Position {
  readonly line: number
  readonly column: number
}

export interface YamlProblem {
  /** The line to show to the user, counted from one; 0 if the problem concerns the whole document. */
  readonly line: number
  readonly column?: number
  readonly message: string
  /** go-yaml's text, with its own line number: `line 3: did not find expected key`. */
  readonly fullMessage: string
}

export interface YamlFailure {
  readonly ok: false
  readonly problem: YamlProblem
}

/** Throws a problem. `reportedLine` is the number that go-yaml prints, or 0 where it prints none. */
export function fail(message: string, { line, column }: Position, reportedLine = 0): never {
  const fullMessage = reportedLine === 0 ? message : `line ${reportedLine}: ${message}`
  throw Object.assign(new Error(fullMessage), { yamlProblem: { line, column, message, fullMessage } })
}

/** Runs `read` and returns the problem that it throws, if any, as a value. */
export function catchProblem<Result>(read: () => Result): Result | YamlFailure {
  try {
    return read()
  } catch (error) {
    const { yamlProblem } = error as { readonly yamlProblem?: YamlProblem }
    if (!yamlProblem) throw error
    return { ok: false, problem: yamlProblem }
  }
}
