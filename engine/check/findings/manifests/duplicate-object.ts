/** The rule `duplicate-object`. */
import { type Place, placeText } from '../../model/findings/finding.ts'
import type { FindingText, Rule } from '../rule.ts'

type Repetition =
  | { readonly type: 'defined-twice'; readonly kind: string; readonly earlier: Place }
  | { readonly type: 'repeated-in-argocd-source'; readonly earlier: Place }

/** Helm installs a chart whose `crds/` folder repeats a definition, but not one whose templates do. */
const isInCrdsFolder = (kind: string, { file }: Place): boolean =>
  kind === 'CustomResourceDefinition' && /(?:^|\/)crds\//.test(file) && !/(?:^|\/)templates\//.test(file)

export type DuplicateObjectCause = Repetition & { readonly isIdentical?: boolean }

function describeDuplicateObject(cause: DuplicateObjectCause): FindingText {
  const message = `the object is already defined at ${placeText(cause.earlier)}`
  if (cause.type === 'repeated-in-argocd-source')
    return {
      severity: 'warning',
      message: `${message}, and Argo CD applies only the last definition`,
      fix: 'Rename or remove one of the two.',
    }
  return {
    severity: cause.kind === 'Namespace' || isInCrdsFolder(cause.kind, cause.earlier) ? 'warning' : 'error',
    message,
    fix: 'Rename or remove one of the two: the one that is applied last overwrites the other.',
  }
}

export const duplicateObjectRule: Rule<DuplicateObjectCause> = {
  name: 'duplicate-object',
  severity: 'error',
  description: 'An object is defined twice.',
  why: 'The definition that is applied last overwrites the other. The finding is only a warning if the object is a Namespace, is in a `crds/` folder, or is deployed by an Argo CD Application.',
  fix: 'Rename or remove one of the two.',
  describe: (cause) => ({ ...describeDuplicateObject(cause), ...(cause.isIdentical && { isAdvice: true }) }),
}
