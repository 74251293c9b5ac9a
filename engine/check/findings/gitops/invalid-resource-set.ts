/** The rule `invalid-resource-set`. */
import { unseen, withEvidence } from '../doubts.ts'
import type { FindingText, Rule } from '../rule.ts'

export type ResourceSetProblem =
  /** `error` is the text of the Go template engine. */
  | { readonly type: 'template-error'; readonly error: string }
  /** `line` counts in the rendered document. The parser's text is left out, because it may quote a secret. */
  | { readonly type: 'output-not-yaml'; readonly line: number | undefined }
  | { readonly type: 'output-without-kind' }
  | { readonly type: 'steps-beside-resources' }
  | { readonly type: 'empty-step' }
  | { readonly type: 'object-in-two-steps'; readonly object: string }
  | { readonly type: 'no-namespace'; readonly object: string }
  | { readonly type: 'invalid-copy-source'; readonly object: string }
  | { readonly type: 'unknown-strategy'; readonly strategy: string }
  | { readonly type: 'misspelt-provider'; readonly name: string; readonly meant: string }

export type InvalidResourceSetCause = ResourceSetProblem & {
  readonly field: string
  /** A parent outside the input may add inputs, or a variable has a made-up value. */
  readonly mayBeIncomplete: boolean
}

function describeProblem(problem: ResourceSetProblem): FindingText {
  switch (problem.type) {
    case 'template-error':
      return { message: problem.error }
    case 'output-not-yaml':
      return {
        message: `line ${problem.line ?? 1} of a rendered document is not valid YAML`,
        fix: 'Check the indentation, and pass text through quote.',
      }
    case 'output-without-kind':
      return { message: 'the template gives a document without a kind', fix: 'Add apiVersion and kind.' }
    case 'steps-beside-resources':
      return {
        message: 'cannot be combined with spec.resources or spec.resourcesTemplate',
        fix: 'Move those into a step.',
      }
    case 'empty-step':
      return { message: 'has neither resources nor resourcesTemplate', fix: 'Add one, or remove the step.' }
    case 'object-in-two-steps':
      return { message: `${problem.object} is also in an earlier step`, fix: 'Keep it in one step.' }
    case 'no-namespace':
      return {
        message: `${problem.object} has no namespace, and the Flux Operator has no default`,
        fix: 'Set metadata.namespace.',
      }
    case 'invalid-copy-source':
      return { message: `the annotation copyFrom of ${problem.object} is invalid`, fix: 'Write NAMESPACE/NAME.' }
    case 'unknown-strategy':
      return { message: `"${problem.strategy}" is not an input strategy`, fix: 'Use Flatten or Permute.' }
    case 'misspelt-provider':
      return {
        message: `ResourceSetInputProvider "${problem.name}" is not deployed`,
        fix: `Did you mean "${problem.meant}"?`,
      }
  }
}

function describeInvalidResourceSet(cause: InvalidResourceSetCause): FindingText {
  const text = describeProblem(cause)
  const doubt = cause.mayBeIncomplete && withEvidence(unseen('the ResourceSet may get other inputs or variables'))
  return { ...text, message: `${cause.field}: ${text.message}`, doubt }
}

export const invalidResourceSetRule: Rule<InvalidResourceSetCause> = {
  name: 'invalid-resource-set',
  severity: 'error',
  description: 'The Flux Operator cannot build or apply the objects of a ResourceSet.',
  why: 'The ResourceSet does not become ready. The finding is only a warning if files outside the input may complete the ResourceSet.',
  fix: "Give each entry of the ResourceSet's inputs all the keys that its templates read. Read an optional key with the template function get.",
  describe: describeInvalidResourceSet,
}
