/**
 * Compares the paths of an Ingress with the annotations that make ingress-nginx rewrite them or read them as regular expressions.
 *
 * Upstream: internal/ingress/controller/template/template.go (buildLocation, buildProxyPass) and internal/ingress/inspector of ingress-nginx
 */

import type { Ingress } from '../../api/types.generated.ts'
import { ANNOTATION_PREFIX } from '../../controllers/ingress/settings.ts'
import { isGoTrue } from '../../std/go-bool.ts'
import { nginxAnnotation } from './annotations.ts'

export interface IngressPath {
  readonly host: string | undefined
  readonly path: string
  readonly pathType: string
  readonly field: readonly string[]
}

/** A variable that a script or Flux replaces. A plain `$` is an anchor here. */
const VARIABLE = /\$\{|\$[A-Z]|\{\{/

export const pathsOf = ({ spec }: Ingress): readonly IngressPath[] =>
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

export const REWRITE_TARGET = `${ANNOTATION_PREFIX}rewrite-target`

export const REGEX_SYNTAX = /[(*[|^]|\.\+|\$$/

/** A path stands for one URL if it is exact, or if a pattern beside it takes the rest, as `/app/(.*)` does beside `/app`. */
function standsForOneUrl({ host, path, pathType }: IngressPath, all: readonly IngressPath[]): boolean {
  const folder = path.endsWith('/') ? path : `${path}/`
  const hasCompanion = all.some((other) => other.host === host && other.path.startsWith(`${folder}(.`))
  return pathType === 'Exact' || path.endsWith('$') || hasCompanion
}

/** One Ingress that rewrites or sets use-regex turns all paths of its host into regular expressions. */
export function usesRegexFor(ingress: Ingress, host: string | undefined): boolean {
  const target = nginxAnnotation(ingress, 'rewrite-target')
  const isEnabled = isGoTrue(nginxAnnotation(ingress, 'use-regex'))
  return pathsOf(ingress).some((entry) => entry.host === host && (isEnabled || (target && target !== entry.path)))
}

export const patternsOf = (ingress: Ingress): readonly IngressPath[] =>
  pathsOf(ingress).filter(({ path }) => REGEX_SYNTAX.test(path))

/** The paths under which every request is rewritten to the same URL, because the target uses no capture group, or one that they lack. */
export function pathsLostInRewrite(
  ingress: Ingress,
  isKnown: (path: IngressPath) => boolean = () => true,
): { readonly paths: readonly IngressPath[]; readonly missingGroup?: number } | undefined {
  const target = nginxAnnotation(ingress, 'rewrite-target')?.trim()
  // A snippet comes first in the location, so its own rewrite takes precedence.
  if (!target || /\brewrite\s/.test(nginxAnnotation(ingress, 'configuration-snippet') ?? '')) return undefined
  const all = pathsOf(ingress)
  const prefixes = all.filter((entry) => !standsForOneUrl(entry, all) && isKnown(entry))
  // A target such as /$1$2 serves paths with one group and with two.
  const [lowestGroup = 0] = (target.match(/(?<=\$)[1-9]/g) ?? []).map(Number).sort()
  const lacking = prefixes.filter((entry) => captureGroupsIn(entry.path) < lowestGroup)
  if (lacking.length > 0) return { paths: lacking, missingGroup: lowestGroup }
  // A target such as /metrics names one page on purpose. ingress-nginx does not rewrite a path that equals the target.
  const collapsed = target === '/' ? prefixes.filter((entry) => entry.path !== target) : []
  return collapsed.length > 0 ? { paths: collapsed } : undefined
}
