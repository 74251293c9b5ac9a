/** Finds annotations for ingress-nginx that it does not read or cannot parse. */

import type { Ingress, Service } from '../../../../api/types.generated.ts'
import { ANNOTATION_PREFIX } from '../../../../controllers/ingress/settings.ts'
import { serviceBackendsOf } from '../../../../links/backends.ts'
import { distinctBy } from '../../../../std/lists.ts'
import { getOwn } from '../../../../std/own.ts'
import { isMisspelling, similarName } from '../../../../std/similar-name.ts'
import { unseen } from '../../../findings/doubts.ts'
import { INGRESS_NGINX_ANNOTATIONS, type NginxAnnotations } from '../../../knowledge/ingress-nginx-annotations.ts'
import type { LintContext, LintProblem, LintResult } from '../input/lint.ts'
import { storedObjects } from '../input/lint-input.ts'
import { isReplacedLater } from '../references/missing-targets.ts'
import { annotationKeysOf, hasNginxClass, isServedByNginx, nginxAnnotation } from './controller.ts'

const NAMES = INGRESS_NGINX_ANNOTATIONS.flatMap(({ formats }) => Object.keys(formats))

const rowOf = (name: string): NginxAnnotations | undefined =>
  INGRESS_NGINX_ANNOTATIONS.find(({ formats }) => Object.hasOwn(formats, name))

const pathOf = (key: string): readonly string[] => ['metadata', 'annotations', key]

/** The entries that have the prefix of ingress-nginx, without it. */
const prefixedEntries = (entries: Readonly<Record<string, string>> = {}): readonly (readonly [string, string])[] =>
  Object.entries(entries)
    .filter(([key]) => key.startsWith(ANNOTATION_PREFIX))
    .map(([key, value]) => [key.slice(ANNOTATION_PREFIX.length), value.trim()])

const sortedWords = (name: string): string => name.toLowerCase().split(/[-_.]/).sort().join()

function intendedName(name: string): string | undefined {
  if (INGRESS_NGINX_ANNOTATIONS.some(({ removedNames }) => removedNames?.includes(name))) return undefined
  const [listed] = INGRESS_NGINX_ANNOTATIONS.flatMap(
    ({ mistakenNames }) => getOwn(mistakenNames, name.replaceAll('_', '-')) ?? [],
  )
  return listed ?? NAMES.find((known) => sortedWords(known) === sortedWords(name)) ?? similarName(name, NAMES)
}

const ON_BY_DEFAULT = ['ssl-redirect', 'enable-access-log', 'enable-global-auth', 'cors-allow-credentials']

/** An unknown name that resembles none may belong to an older version or to a fork, so it is only advice. */
function unknownName(ingress: Ingress, name: string, value: string): readonly LintProblem[] {
  const meant = intendedName(name)
  const isDefault = value === 'false' && !ON_BY_DEFAULT.includes(meant ?? '')
  const isHarmless = meant === undefined || nginxAnnotation(ingress, meant) !== undefined || isDefault
  return [
    {
      message: `ingress-nginx has no annotation ${ANNOTATION_PREFIX}${name}`,
      path: pathOf(ANNOTATION_PREFIX + name),
      fix: isHarmless ? 'Remove the annotation.' : `Did you mean ${ANNOTATION_PREFIX}${meant}?`,
      isAdvice: isHarmless,
    },
  ]
}

/** Old versions of ingress-nginx read this prefix, and other controllers still do. */
const FORMER_PREFIX = 'ingress.kubernetes.io/'

function isWrongPrefix(prefix: string, name: string, isNginxClass: boolean): boolean {
  // F5's controller, whose class has the same name, reads `ssl-redirect` under this prefix.
  if (prefix === FORMER_PREFIX) return isNginxClass && name !== 'ssl-redirect'
  const labels = prefix.slice(0, -1).split(/[.-]/)
  const isRearranged =
    labels.includes('nginx') && labels.every((label) => /^(?:nginx|ingress|kubernetes|k8s|io)$/.test(label))
  return prefix !== ANNOTATION_PREFIX && (isRearranged || isMisspelling(prefix, ANNOTATION_PREFIX))
}

const wrongPrefixes = (ingress: Ingress, isNginxClass: boolean): readonly LintProblem[] =>
  annotationKeysOf(ingress).flatMap((key) => {
    const name = key.slice(key.indexOf('/') + 1)
    const prefix = key.slice(0, -name.length)
    const isLost = NAMES.includes(name) && nginxAnnotation(ingress, name) === undefined
    if (!isLost || !isWrongPrefix(prefix, name, isNginxClass)) return []
    const message = `ingress-nginx does not read the annotation ${key}, because of its prefix`
    // With the right prefix, this target would change nothing, or would send every request to "/".
    if (name === 'rewrite-target' && ingress.metadata.annotations?.[key] === '/')
      return { message, path: pathOf(key), fix: 'Remove the annotation.', isAdvice: true }
    return { message, path: pathOf(key), fix: `Did you mean ${ANNOTATION_PREFIX}${name}?` }
  })

function missingPartners(ingress: Ingress): readonly LintProblem[] {
  const entries = prefixedEntries(ingress.metadata.annotations)
  // A misspelt partner has its own finding.
  const present = entries.map(([name]) => (rowOf(name) ? name : intendedName(name)))
  const lacking = entries.flatMap(([name, value]) => {
    const partner = rowOf(name)?.needs
    const isInUse = !['', 'false', 'off'].includes(value)
    return partner && isInUse && !present.includes(partner) ? [{ name, partner }] : []
  })
  return distinctBy(lacking, ({ partner }) => partner).map(({ name, partner }) => ({
    message: `annotation ${ANNOTATION_PREFIX}${name} does not work without ${ANNOTATION_PREFIX}${partner}`,
    path: pathOf(ANNOTATION_PREFIX + name),
    ...(name === 'auth-type' && { why: 'ingress-nginx answers every request with 503.' }),
    fix: `Set ${ANNOTATION_PREFIX}${partner} too, or remove the annotation.`,
  }))
}

const writtenAsLabels = (ingress: Ingress): readonly LintProblem[] =>
  prefixedEntries(ingress.metadata.labels)
    .filter(([name]) => NAMES.includes(name) && nginxAnnotation(ingress, name) === undefined)
    .map(([name]) => ({
      message: `${ANNOTATION_PREFIX}${name} is a label, and ingress-nginx reads only annotations`,
      path: ['metadata', 'labels', ANNOTATION_PREFIX + name],
      fix: 'Move it to metadata.annotations.',
    }))

export function ignoredAnnotations(ingress: Ingress, { lintInput }: LintContext): LintResult {
  const isNginxClass = hasNginxClass(ingress, lintInput)
  if (isNginxClass === false) return undefined
  const unknown = prefixedEntries(ingress.metadata.annotations).filter(([name]) => !rowOf(name))
  return [
    ...unknown.flatMap(([name, value]) => unknownName(ingress, name, value)),
    ...wrongPrefixes(ingress, isNginxClass === true),
    ...missingPartners(ingress),
    ...writtenAsLabels(ingress),
  ]
}

export function invalidAnnotations(ingress: Ingress, { lintInput }: LintContext): LintResult {
  if (!isServedByNginx(ingress, lintInput)) return undefined
  return prefixedEntries(ingress.metadata.annotations).flatMap(([name, value]) => {
    const row = rowOf(name)
    const format = row?.formats[name]
    if (!format || value === '' || format.isValid(value) || isReplacedLater(value)) return []
    return {
      message: `annotation ${ANNOTATION_PREFIX}${name} has the value ${JSON.stringify(value)}, which ingress-nginx cannot parse`,
      path: pathOf(ANNOTATION_PREFIX + name),
      ...(row.failsClosed && { why: 'ingress-nginx answers every request with 503.' }),
      fix: `Use ${format.expected}.`,
      doubt: unseen('the value may be replaced before it reaches the controller'),
    }
  })
}

/** Charts often give every object the same annotations, so one counts only if an Ingress of the Service lacks it. */
export function annotationsOnService({ metadata }: Service, { lintInput }: LintContext): LintResult {
  const entries = prefixedEntries(metadata.annotations).filter(([name]) => NAMES.includes(name))
  if (entries.length === 0) return undefined
  const ingresses = storedObjects<Ingress>(lintInput.world, 'ingresses.networking.k8s.io', metadata.namespace).filter(
    (ingress) =>
      hasNginxClass(ingress, lintInput) !== false &&
      serviceBackendsOf(ingress).some(({ name }) => name === metadata.name),
  )
  return entries
    .filter(([name]) => ingresses.length > 0 && ingresses.every((one) => nginxAnnotation(one, name) === undefined))
    .map(([name]) => ({
      message: `annotation ${ANNOTATION_PREFIX}${name} has no effect on a Service`,
      path: pathOf(ANNOTATION_PREFIX + name),
      fix: `Move it to Ingress "${ingresses[0]!.metadata.name}".`,
    }))
}
