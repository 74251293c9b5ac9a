/** Reports the paths of an Ingress that ingress-nginx rewrites or matches otherwise than was meant. */

import type { ConfigMap, Ingress } from '../../../../api/types.generated.ts'
import { ANNOTATION_PREFIX } from '../../../../controllers/ingress/settings.ts'
import {
  type IngressPath,
  pathsLostInRewrite,
  patternsOf,
  REGEX_SYNTAX,
  REWRITE_TARGET,
  usesRegexFor,
} from '../../../../links/ingress/paths.ts'
import { getOwn } from '../../../../std/own.ts'
import { mayBeMeant, unseen } from '../../../findings/doubts.ts'
import { joinNames, quote } from '../../../findings/wording.ts'
import { clusterInventoriesOf } from '../input/cluster-index.ts'
import { hasDummyValue } from '../input/dummy-values.ts'
import type { LintContext, LintResult } from '../input/lint.ts'
import type { LintInput } from '../input/lint-input.ts'
import { isServedByNginx } from './controller.ts'

const pathList = (paths: readonly IngressPath[]): string =>
  joinNames([...new Set(paths.map(({ path }) => quote(path)))])

/** Such a prefix usually has more than one page under it. */
const PREFIX_OF_MANY_URLS = /\/(?:api|static|assets|media|uploads)(?:\/|$)/

export function lostPaths(ingress: Ingress, { lintInput, manifest }: LintContext): LintResult {
  const lost = pathsLostInRewrite(ingress, ({ field }) => !hasDummyValue(lintInput, manifest, field))
  if (!lost || !isServedByNginx(ingress, lintInput)) return undefined
  const { paths, missingGroup } = lost
  const path = ['metadata', 'annotations', REWRITE_TARGET]
  if (missingGroup) {
    const message = `annotation ${REWRITE_TARGET} uses $${missingGroup}, but there is no such capture group in the path ${pathList(paths)}`
    return { message, path }
  }
  const message = `annotation ${REWRITE_TARGET} uses no capture group, so every request under ${pathList(paths)} is rewritten to "/"`
  const expectsRest = paths.some((entry) => REGEX_SYNTAX.test(entry.path) || PREFIX_OF_MANY_URLS.test(entry.path))
  return {
    message,
    path,
    doubt: !expectsRest && mayBeMeant('it is the usual way to publish a backend that has one page'),
  }
}

const isRegexHost = (host: string | undefined, lintInput: LintInput): boolean =>
  clusterInventoriesOf(lintInput).some(({ all }) =>
    all<Ingress>('Ingress').some(({ object }) => usesRegexFor(object, host)),
  )

const allowsAnyPathType = (lintInput: LintInput): boolean =>
  clusterInventoriesOf(lintInput).some(({ all }) =>
    all<ConfigMap>('ConfigMap').some(({ object }) => getOwn(object.data, 'strict-validate-path-type') === 'false'),
  )

export function unusableRegexPaths(ingress: Ingress, { lintInput }: LintContext): LintResult {
  const patterns = patternsOf(ingress)
  if (patterns.length === 0 || !isServedByNginx(ingress, lintInput)) return undefined
  const literal = patterns.filter(({ host }) => !isRegexHost(host, lintInput))
  if (literal[0])
    return {
      message: `the path ${pathList(literal)} is a pattern, but ${ANNOTATION_PREFIX}use-regex is not "true"`,
      path: literal[0].field,
    }
  const mistyped = patterns.filter(({ pathType }) => pathType !== 'ImplementationSpecific')
  if (!mistyped[0] || allowsAnyPathType(lintInput)) return undefined
  return {
    message: `the path ${pathList(mistyped)} is a regular expression, but its pathType is ${mistyped[0].pathType}`,
    path: mistyped[0].field,
    why: 'Since v1.12, the admission webhook of ingress-nginx rejects such an Ingress, unless strict-validate-path-type is off.',
    fix: 'Set pathType: ImplementationSpecific.',
    doubt: unseen('it works with earlier versions of ingress-nginx, and without the webhook'),
  }
}
