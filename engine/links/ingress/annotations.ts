/** Finds annotations for ingress-nginx that it does not read or cannot parse. */

import type { Ingress, Service } from '../../api/types.generated.ts'
import { ANNOTATION_PREFIX } from '../../controllers/ingress/settings.ts'
import { distinctBy } from '../../std/lists.ts'
import { getOwn } from '../../std/own.ts'
import { isMisspelling, similarName } from '../../std/similar-name.ts'
import { serviceBackendsOf } from '../backends.ts'
import { INGRESS_NGINX_ANNOTATIONS, type NginxAnnotations } from './known-annotations.ts'

export interface AnnotationMistake {
  readonly type:
    | 'unknown-annotation'
    | 'wrong-annotation-prefix'
    | 'annotation-without-partner'
    | 'annotation-as-label'
    | 'invalid-annotation'
    | 'annotation-on-service'
  readonly key: string
  /** The annotation that is meant or missing, or the Ingress to which it belongs. */
  readonly meant?: string | undefined
  /** Correcting it would change nothing, or would do harm. */
  readonly isHarmless?: boolean
  /**
   * The path, such as "/api", that an ignored `rewrite-target` of "/" was meant to remove from requests. To correct only the annotation's key
   * would do harm, because ingress-nginx would then rewrite every request under that path to "/".
   */
  readonly pathToRemove?: string
}

export const pathOfMistake = ({ type, key }: AnnotationMistake): readonly string[] => [
  'metadata',
  type === 'annotation-as-label' ? 'labels' : 'annotations',
  key,
]

export const annotationKeysOf = ({ metadata }: Ingress): readonly string[] => Object.keys(metadata.annotations ?? {})

/** @param name Without the prefix. */
export const nginxAnnotation = ({ metadata }: Ingress, name: string): string | undefined =>
  getOwn(metadata.annotations, ANNOTATION_PREFIX + name)

const NAMES = INGRESS_NGINX_ANNOTATIONS.flatMap(({ formats }) => Object.keys(formats))

export const rowOf = (name: string): NginxAnnotations | undefined =>
  INGRESS_NGINX_ANNOTATIONS.find(({ formats }) => Object.hasOwn(formats, name))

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

/** The plain segments with which a path begins: "/api/v1" of "/api/v1/(.*)". The path "/" has none. */
const LEADING_SEGMENTS = /^(?:\/\w+(?:[.-]\w+)*)+/

/** Judges an ignored annotation that was meant as `rewrite-target: /`. It is harmless if no path of the Ingress has anything to remove. */
function ignoredRewriteToRoot({ spec }: Ingress): Pick<AnnotationMistake, 'isHarmless' | 'pathToRemove'> {
  const [pathToRemove] = (spec?.rules ?? [])
    .flatMap((rule) => rule?.http?.paths ?? [])
    .flatMap((entry) => LEADING_SEGMENTS.exec(entry?.path ?? '')?.[0] ?? [])
  return pathToRemove ? { pathToRemove } : { isHarmless: true }
}

/** An unknown name that resembles none may belong to an older version or to a fork. */
function unknownName(ingress: Ingress, name: string, value: string): AnnotationMistake {
  const meant = intendedName(name)
  const isDefault = value === 'false' && !ON_BY_DEFAULT.includes(meant ?? '')
  const isHarmless = meant === undefined || nginxAnnotation(ingress, meant) !== undefined || isDefault
  return {
    type: 'unknown-annotation',
    key: ANNOTATION_PREFIX + name,
    meant: meant && ANNOTATION_PREFIX + meant,
    isHarmless,
    ...(!isHarmless && meant === 'rewrite-target' && value === '/' && ignoredRewriteToRoot(ingress)),
  }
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

const wrongPrefixes = (ingress: Ingress, isNginxClass: boolean): readonly AnnotationMistake[] =>
  annotationKeysOf(ingress).flatMap((key) => {
    const name = key.slice(key.indexOf('/') + 1)
    const prefix = key.slice(0, -name.length)
    const isLost = NAMES.includes(name) && nginxAnnotation(ingress, name) === undefined
    if (!isLost || !isWrongPrefix(prefix, name, isNginxClass)) return []
    const isToRoot = name === 'rewrite-target' && ingress.metadata.annotations?.[key] === '/'
    return {
      type: 'wrong-annotation-prefix',
      key,
      meant: ANNOTATION_PREFIX + name,
      ...(isToRoot && ignoredRewriteToRoot(ingress)),
    }
  })

function missingPartners(ingress: Ingress): readonly AnnotationMistake[] {
  const entries = prefixedEntries(ingress.metadata.annotations)
  // A misspelt partner has its own finding.
  const present = entries.map(([name]) => (rowOf(name) ? name : intendedName(name)))
  const lacking = entries.flatMap(([name, value]) => {
    const partner = rowOf(name)?.needs
    const isInUse = !['', 'false', 'off'].includes(value)
    return partner && isInUse && !present.includes(partner) ? [{ name, partner }] : []
  })
  return distinctBy(lacking, ({ partner }) => partner).map(({ name, partner }) => ({
    type: 'annotation-without-partner',
    key: ANNOTATION_PREFIX + name,
    meant: ANNOTATION_PREFIX + partner,
  }))
}

const writtenAsLabels = (ingress: Ingress): readonly AnnotationMistake[] =>
  prefixedEntries(ingress.metadata.labels)
    .filter(([name]) => NAMES.includes(name) && nginxAnnotation(ingress, name) === undefined)
    .map(([name]) => ({ type: 'annotation-as-label', key: ANNOTATION_PREFIX + name }))

export const unreadAnnotationsOf = (ingress: Ingress, isNginxClass: boolean): readonly AnnotationMistake[] => [
  ...prefixedEntries(ingress.metadata.annotations).flatMap(([name, value]) =>
    rowOf(name) ? [] : unknownName(ingress, name, value),
  ),
  ...wrongPrefixes(ingress, isNginxClass),
  ...missingPartners(ingress),
  ...writtenAsLabels(ingress),
]

export const unparsableAnnotationsOf = ({ metadata }: Ingress): readonly AnnotationMistake[] =>
  prefixedEntries(metadata.annotations)
    .filter(([name, value]) => value !== '' && rowOf(name)?.formats[name]?.isValid(value) === false)
    .map(([name]) => ({ type: 'invalid-annotation', key: ANNOTATION_PREFIX + name }))

/** Charts often give every object the same annotations, so one counts only if the Ingresses of the Service lack it. */
export const misplacedAnnotationsOf = (
  { metadata }: Service,
  ingressesBeside: () => readonly Ingress[],
): readonly AnnotationMistake[] =>
  prefixedEntries(metadata.annotations).flatMap(([name]) => {
    const ingresses = ingressesBeside().filter((ingress) =>
      serviceBackendsOf(ingress).some((backend) => backend.name === metadata.name),
    )
    const isLost = NAMES.includes(name) && ingresses.every((ingress) => nginxAnnotation(ingress, name) === undefined)
    const meant = ingresses[0]?.metadata.name
    return isLost && meant ? { type: 'annotation-on-service', key: ANNOTATION_PREFIX + name, meant } : []
  })
