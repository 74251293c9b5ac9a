/** Why an expectation is violated, a step failed, or a verdict cannot be trusted. It becomes a finding. */

export interface Problem {
  readonly message: string
  readonly details?: readonly string[]
  readonly fix?: string
  /** The field of the Check that it is about. */
  readonly path?: readonly string[]
}
