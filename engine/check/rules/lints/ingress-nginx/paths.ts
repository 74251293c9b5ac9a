/**
 * Compares the paths of an Ingress with the annotations that make ingress-nginx rewrite them or read them as regular expressions.
 *
 * Upstream: internal/ingress/controller/template/template.go (buildLocation, buildProxyPass) and internal/ingress/inspector of ingress-nginx
 */

import type { ConfigMap, Ingress } from '../../../../api/types.generated.ts'
import { ANNOTATION_PREFIX } from '../../../../controllers/ingress/settings.ts'
import { isGoTrue } from '../../../../std/go-bool.ts'
import { getOwn } from '../../../../std/own.ts'
import { mayBeMeant, unseen } from '../../../findings/doubts.ts'
import { joinNames, quote } from '../../../findings/wording.ts'
import { clusterInventoriesOf } from '../input/cluster-index.ts'
import type { LintContext, LintResult } from '../input/lint.ts'
import type { LintInput } from '../input/lint-input.ts'
import { hasStandIn } from '../input/stand-ins.ts'
import { isServedByNginx, nginxAnnotation } from './controller.ts'

interface IngressPath {
  readonly host: string | undefined
  readonly path: string
  readonly pathType: string
  readonly field: readonly string[]
}

/** A variable that a script or Flux replaces. A plain `$` is an anchor here. */
const VARIABLE = /\$\{|\$[A-Z]|\{\{/

const pathsOf = ({ spec }: Ingress): readonly IngressPath[] =>
  (spec?.rules ?? [])
    .flatMap((rule, ruleIndex) =>
      (rule?.http?.paths ?? []).map((entry, index) => ({
        host: rule.host,
        path: entry?.path || '/',
        pathType: entry?.pathType,
        field: ['spec', 'rules', `${ruleIndex}`, 'http', 'paths', `${index}`, 'path'],
      })),
    )
    .filter(({ path }) => !VARIABLE.test(path))

/** Counts the opening parentheses that capture, outside escapes and character classes. */
const captureGroupsIn = (path: string): number =>
  path.replace(/\\.|\[[^[\]]*\]/g, '').match(/\((?![?*])|\(\?P?<(?![=!])/g)?.length ?? 0

const REWRITE_TARGET = `${ANNOTATION_PREFIX}rewrite-target`

const pathList = (paths: readonly IngressPath[]): string =>
  joinNames([...new Set(paths.map(({ path }) => quote(path)))])

const REGEX_SYNTAX = /[(*[|^]|\.\+|\$$/

/** Such a prefix usually has more than one page under it. */
const PREFIX_OF_MANY_URLS = /\/(?:api|static|assets|media|uploads)(?:\/|$)/

/** A path stands for one URL if it is exact, or if a pattern beside it takes the rest, as `/app/(.*)` does beside `/app`. */
function standsForOneUrl({ host, path, pathType }: IngressPath, all: readonly IngressPath[]): boolean {
  const folder = path.endsWith('/') ? path : `${path}/`
  const hasCompanion = all.some((other) => other.host === host && other.path.startsWith(`${folder}(.`))
  return pathType === 'Exact' || path.endsWith('$') || hasCompanion
}

export function lostPaths(ingress: Ingress, { lintInput, manifest }: LintContext): LintResult {
  const target = nginxAnnotation(ingress, 'rewrite-target')?.trim()
  if (!target || !isServedByNginx(ingress, lintInput)) return undefined
  // A snippet comes first in the location, so its own rewrite takes precedence.
  if (/\brewrite\s/.test(nginxAnnotation(ingress, 'configuration-snippet') ?? '')) return undefined
  const path = ['metadata', 'annotations', REWRITE_TARGET]
  const all = pathsOf(ingress)
  const prefixes = all.filter((entry) => !standsForOneUrl(entry, all) && !hasStandIn(lintInput, manifest, entry.field))
  // A target such as /$1$2 serves paths with one group and with two.
  const [lowestGroup = 0] = (target.match(/(?<=\$)[1-9]/g) ?? []).map(Number).sort()
  const lacking = prefixes.filter((entry) => captureGroupsIn(entry.path) < lowestGroup)
  if (lacking.length > 0) {
    const message = `annotation ${REWRITE_TARGET} uses $${lowestGroup}, but there is no such capture group in the path ${pathList(lacking)}`
    return { message, path }
  }
  // A target such as /metrics names one page on purpose. ingress-nginx does not rewrite a path that equals the target.
  const collapsed = target === '/' ? prefixes.filter((entry) => entry.path !== target) : []
  if (collapsed.length === 0) return undefined
  const message = `annotation ${REWRITE_TARGET} uses no capture group, so every request under ${pathList(collapsed)} is rewritten to "/"`
  const expectsRest = collapsed.some((entry) => REGEX_SYNTAX.test(entry.path) || PREFIX_OF_MANY_URLS.test(entry.path))
  return {
    message,
    path,
    doubt: !expectsRest && mayBeMeant('it is the usual way to publish a backend that has one page'),
  }
}

/** One Ingress that rewrites or sets use-regex turns all paths of its host into regular expressions. */
function usesRegexFor(ingress: Ingress, host: string | undefined): boolean {
  const target = nginxAnnotation(ingress, 'rewrite-target')
  const isEnabled = isGoTrue(nginxAnnotation(ingress, 'use-regex'))
  return pathsOf(ingress).some((entry) => entry.host === host && (isEnabled || (target && target !== entry.path)))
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
  const patterns = pathsOf(ingress).filter(({ path }) => REGEX_SYNTAX.test(path))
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
