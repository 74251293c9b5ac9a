/** Why the condition of an expectation has the wrong value in one state of the simulated cluster. */

/** A request of a step that should have been refused for a certain reason. */
export interface UnrefusedRequest {
  readonly verb: string
  /** With its subresource, such as `pods/eviction`. */
  readonly resource: string
  readonly group: string
  readonly namespace: string
  readonly name: string
  /** The user of `--as`, if there is one. */
  readonly impersonated: string
  /** Empty if the API server accepted it. */
  readonly error: string
}

export interface ViolationExplanation {
  /** What was observed. It is the last entry in the timeline of a counterexample. */
  readonly message: string
  /** The Events and container states of an object that is not ready. */
  readonly details?: readonly string[]
  readonly request?: UnrefusedRequest | undefined
  /** With `forEach` and a deadline: the titles of the items that missed it. */
  readonly lateItems?: readonly string[]
  /** For `all` or `exists`: the macro's result, and the part of the message that names the deciding item and explains it. */
  readonly quantified?: { readonly actual: boolean; readonly text: string }
}
