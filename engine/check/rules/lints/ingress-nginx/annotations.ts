/** Reports annotations for ingress-nginx that it does not read or cannot parse. */

import type { Ingress, Service } from '../../../../api/types.generated.ts'
import { ANNOTATION_PREFIX } from '../../../../controllers/ingress/settings.ts'
import {
  type AnnotationMistake,
  misplacedAnnotationsOf,
  nginxAnnotation,
  pathOfMistake,
  rowOf,
  unparsableAnnotationsOf,
  unreadAnnotationsOf,
} from '../../../../links/ingress/annotations.ts'
import { unseen } from '../../../findings/doubts.ts'
import type { LintContext, LintProblem, LintResult } from '../input/lint.ts'
import { storedObjects } from '../input/lint-input.ts'
import { isReplacedLater } from '../references/missing-targets.ts'
import { hasNginxClass, isServedByNginx } from './controller.ts'

const FAILS_CLOSED = { why: 'ingress-nginx answers every request with 503.' }

function problemOf(mistake: AnnotationMistake): LintProblem {
  const { type, key, meant, isHarmless = false, pathToRemove } = mistake
  const path = pathOfMistake(mistake)
  if (type === 'annotation-as-label')
    return {
      message: `${key} is a label, and ingress-nginx reads only annotations`,
      path,
      fix: 'Move it to metadata.annotations.',
    }
  if (type === 'annotation-on-service')
    return { message: `annotation ${key} has no effect on a Service`, path, fix: `Move it to Ingress "${meant}".` }
  if (type === 'annotation-without-partner')
    return {
      message: `annotation ${key} does not work without ${meant}`,
      path,
      ...(key === `${ANNOTATION_PREFIX}auth-type` && FAILS_CLOSED),
      fix: `Set ${meant} too, or remove the annotation.`,
    }
  const message =
    type === 'unknown-annotation'
      ? `ingress-nginx has no annotation ${key}`
      : `ingress-nginx does not read the annotation ${key}, because of its prefix`
  if (pathToRemove)
    return {
      message,
      path,
      fix: `If the backend serves ${pathToRemove} itself, remove the annotation. Otherwise, set ${meant} to /$2, and write each path like ${pathToRemove}(/|$)(.*), with pathType ImplementationSpecific.`,
    }
  return { message, path, fix: isHarmless ? 'Remove the annotation.' : `Did you mean ${meant}?`, isAdvice: isHarmless }
}

export function ignoredAnnotations(ingress: Ingress, { lintInput }: LintContext): LintResult {
  const isNginxClass = hasNginxClass(ingress, lintInput)
  return isNginxClass !== false && unreadAnnotationsOf(ingress, isNginxClass === true).map(problemOf)
}

export function invalidAnnotations(ingress: Ingress, { lintInput }: LintContext): LintResult {
  if (!isServedByNginx(ingress, lintInput)) return undefined
  return unparsableAnnotationsOf(ingress).flatMap((mistake) => {
    const name = mistake.key.slice(ANNOTATION_PREFIX.length)
    const value = nginxAnnotation(ingress, name)!.trim()
    const { failsClosed, formats } = rowOf(name)!
    if (isReplacedLater(value)) return []
    return {
      message: `annotation ${mistake.key} has the value ${JSON.stringify(value)}, which ingress-nginx cannot parse`,
      path: pathOfMistake(mistake),
      ...(failsClosed && FAILS_CLOSED),
      fix: `Use ${formats[name]!.expected}.`,
      doubt: unseen('the value may be replaced before it reaches the controller'),
    }
  })
}

export const annotationsOnService = (service: Service, { lintInput }: LintContext): LintResult =>
  misplacedAnnotationsOf(service, () =>
    storedObjects<Ingress>(lintInput.world, 'ingresses.networking.k8s.io', service.metadata.namespace).filter(
      (ingress) => hasNginxClass(ingress, lintInput) !== false,
    ),
  ).map(problemOf)
