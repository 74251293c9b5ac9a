/** The rule `project-violation`. */

import { sourceText } from '../../model/files/remote-source.ts'
import { type Place, placeText } from '../../model/findings/finding.ts'
import { unseen, withEvidence } from '../doubts.ts'
import type { FindingText, Rule } from '../rule.ts'

/** What an AppProject does not permit. */
export type RefusedByProject =
  | { readonly type: 'repository'; readonly url: string }
  | { readonly type: 'destination'; readonly cluster: string; readonly namespace: string }
  | { readonly type: 'application-namespace'; readonly namespace: string }
  | { readonly type: 'kind'; readonly kind: string }
  | { readonly type: 'created-namespace' }

interface NotPermitted {
  readonly type: 'not-permitted'
  readonly project: string
  readonly refused: RefusedByProject
  /** The field in the spec of the project that decides, and its place. */
  readonly field: string
  readonly definedAt: Place
  /** False if there is a sign that something outside the input lifts the restriction. */
  readonly isCertain: boolean
}

interface MissingProject {
  readonly type: 'missing-project'
  readonly project: string
  readonly similarName: string | undefined
  /** The name is misspelt, and everything that could deploy the project has been rendered. */
  readonly isCertain: boolean
}

export type ProjectViolationCause = NotPermitted | MissingProject

function refusedText(refused: RefusedByProject): string {
  switch (refused.type) {
    case 'repository':
      return `the repository ${sourceText({ type: 'url', url: refused.url })}`
    case 'destination':
      return `namespace "${refused.namespace}" of the cluster ${refused.cluster}`
    case 'application-namespace':
      return `Applications in namespace "${refused.namespace}"`
    case 'kind':
      return `this ${refused.kind}`
    case 'created-namespace':
      return 'the Namespace that CreateNamespace=true adds'
  }
}

function describeNotPermitted({ project, refused, field, definedAt, isCertain }: NotPermitted): FindingText {
  const caveats = isCertain ? [] : ['An object that is not in the input may lift this restriction.']
  const alternative =
    refused.type === 'created-namespace'
      ? 'create the Namespace elsewhere and remove that option'
      : 'use another project'
  return {
    doubt: !isCertain && unseen('an object that is not in the input may lift the restriction'),
    message: `AppProject "${project}" does not permit ${refusedText(refused)}, so Argo CD syncs nothing`,
    because: [`The restriction is spec.${field} (${placeText(definedAt)}).`, ...caveats],
    fix: `Change that field, or ${alternative}.`,
  }
}

const describeMissingProject = ({ project, similarName, isCertain }: MissingProject): FindingText => ({
  doubt: !isCertain && withEvidence(unseen('the AppProject may be managed elsewhere'), similarName !== undefined),
  message: `spec.project: AppProject "${project}" is not in the input, and without it Argo CD syncs nothing`,
  fix: similarName ? `Did you mean "${similarName}"?` : 'Correct the name, or add the AppProject to the manifests.',
})

export const projectViolationRule: Rule<ProjectViolationCause> = {
  name: 'project-violation',
  severity: 'error',
  description:
    "An Application names an AppProject that is missing, or that does not permit the Application's repository, destination or objects.",
  why: 'Argo CD then refuses the whole sync. A cluster-scoped kind is permitted only if the AppProject lists that kind.',
  fix: 'Change the AppProject to permit what the message names, or correct the Application.',
  describe: (cause) => (cause.type === 'missing-project' ? describeMissingProject(cause) : describeNotPermitted(cause)),
}
