/** The rule `not-generated`. */
import type { FindingText, Rule } from '../rule.ts'

/** `applicationSet` is a title. */
export type NotGeneratedCause =
  | { readonly type: 'dynamic-provider'; readonly provider: string }
  | { readonly type: 'no-provider' }
  /** `original` is `NAMESPACE/NAME`. */
  | { readonly type: 'no-copy-source'; readonly original: string }
  | { readonly type: 'no-cluster-selected'; readonly applicationSet: string }
  | { readonly type: 'needs-live-service'; readonly applicationSet: string; readonly generatorType: string }

function describeNotGenerated(cause: NotGeneratedCause): FindingText {
  switch (cause.type) {
    case 'dynamic-provider':
      return {
        message: `${cause.provider} needs a live service, so the objects for its inputs were not checked`,
        gap: {
          reason: 'an input provider of a ResourceSet needs a live service',
          remedy: 'flux-operator build resourceset -f FILE --inputs-from INPUTS | kubefold check . -',
        },
      }
    case 'no-provider':
      return {
        message:
          'spec.inputsFrom selects no ResourceSetInputProvider in the input, so the objects for its inputs were not checked',
        gap: {
          reason: 'an input provider of a ResourceSet is not in the input',
          remedy: 'add its file to cluster.assume',
        },
      }
    case 'no-copy-source':
      return {
        message: `it is a copy of ${cause.original}, which is not in the input, so it was not checked`,
        gap: {
          reason: 'a ResourceSet copies an object that is not in the input',
          remedy: 'add its file to cluster.assume',
        },
      }
    case 'no-cluster-selected':
      return {
        message: `${cause.applicationSet} selects no cluster that has a Secret in the input, so its Applications were not checked`,
        gap: {
          reason: 'the clusters of an ApplicationSet are not in the input',
          remedy: 'add a file with their Secrets, without credentials, to cluster.assume',
        },
      }
    case 'needs-live-service':
      return {
        message: `${cause.applicationSet}: the ${cause.generatorType} generator needs a live service, so its Applications were not checked`,
        gap: {
          reason: 'an ApplicationSet generator needs a live service',
          remedy: 'argocd appset generate FILE -o yaml | kubefold check . -',
        },
      }
  }
}

export const notGeneratedRule: Rule<NotGeneratedCause> = {
  name: 'not-generated',
  severity: 'note',
  description:
    'kubefold cannot tell what an ApplicationSet or a ResourceSet generates, so those Applications or objects were not checked.',
  why: 'The generator or input provider asks a live service, or needs objects that are not in the input, such as the Secrets of clusters.',
  fix: 'Add those objects to the input, or pipe the output of "argocd appset generate FILE -o yaml" to "kubefold check . -".',
  describe: describeNotGenerated,
}
