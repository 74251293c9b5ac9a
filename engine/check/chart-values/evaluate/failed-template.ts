/** Names the template in which a failure shows, so that the search for its cause need not render the others. */
import { helmFailureOf } from '../../findings/helm/helm-render.ts'
import { parseHelmError } from '../../load/charts/parse-helm-error.ts'
import type { RenderedCandidate } from '../../model/applications/values-renderer.ts'
import { templateNameOf } from '../../model/findings/values-candidate.ts'

/** The template that refused the values or failed, as a value for `onlyTemplates`. */
export function failedTemplateOf({ rejection, findings }: RenderedCandidate): string | undefined {
  const error = rejection === undefined ? findings.map(helmFailureOf).find(Boolean)?.error : parseHelmError(rejection)
  return templateNameOf(error?.renderedTemplate ?? '')
}
