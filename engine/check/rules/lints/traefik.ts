/**
 * Lints about the routes of Traefik.
 *
 * Upstream: pkg/provider/kubernetes/ingress/annotations.go of github.com/traefik/traefik
 */

import type { Ingress, Service } from '../../../api/types.generated.ts'
import { serviceBackendsOf } from '../../../links/backends.ts'
import { isSlip } from '../../../links/names/slips.ts'
import { isMisspelling } from '../../../std/similar-name.ts'
import { referencesByNameOf } from '../../load/references/edges.ts'
import { isTraefikResource, isTraefikRoute } from '../../load/references/traefik.ts'
import { isBuiltIn, kindOf, nameOf, namespaceOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { annotationText } from '../../model/objects/metadata.ts'
import { clusterInventoriesOf, objectFromManifests } from './input/cluster-index.ts'
import { hasDummyValue } from './input/dummy-values.ts'
import type { LintContext, LintProblem, LintResult, Lints } from './input/lint.ts'
import type { LintInput } from './input/lint-input.ts'
import { missingBackends } from './references/checks.ts'
import { isReplacedLater, notInInput, referenceCheck } from './references/missing-targets.ts'
import { hasKnownNamespace, lookupsOf } from './references/view.ts'

const PREFIX = 'traefik.ingress.kubernetes.io/'
const MIDDLEWARES = `${PREFIX}router.middlewares`
const PROVIDER = '@kubernetescrd'

const isMiddleware = (manifest: Manifest): boolean => kindOf(manifest) === 'Middleware' && isTraefikResource(manifest)

/** Traefik joins the words of a name with hyphens. With its option `safeNaming`, an underscore follows the namespace. */
const normalized = (name: string): string => name.replace(/[^a-z\d]+/gi, '-')

const qualifiedNameOf = (middleware: Manifest): string => normalized(`${namespaceOf(middleware)}-${nameOf(middleware)}`)

const MAX_NAMESPACE_LENGTH = 63

/** The namespace may hold hyphens itself, so each hyphen may be the one after it. */
const existsInCluster = (name: string, lintInput: LintInput): boolean =>
  [...name.slice(0, MAX_NAMESPACE_LENGTH + 1).matchAll(/-/g)].some(({ index }) =>
    clusterInventoriesOf(lintInput).some(({ ofKind }) =>
      ofKind('Middleware', name.slice(0, index)).some((one) => qualifiedNameOf(one) === name),
    ),
  )

const listed = ({ object }: Manifest): readonly string[] =>
  (annotationText(object, MIDDLEWARES) ?? '').split(',').flatMap((name) => name.trim() || [])

/** The Middlewares that neither an Ingress nor an IngressRoute names. */
function unusedMiddlewares(manifests: readonly Manifest[]): readonly Manifest[] {
  const annotated = new Set(manifests.flatMap(listed).map(normalized))
  const routed = manifests
    .filter(isTraefikRoute)
    .flatMap((route) => referencesByNameOf(route, 'middleware'))
    .map(({ target }) => target.name)
  return manifests
    .filter(isMiddleware)
    .filter((one) => !annotated.has(normalized(qualifiedNameOf(one) + PROVIDER)) && !routed.includes(nameOf(one) ?? ''))
}

const impactOfMissing = (name: string, unused: readonly Manifest[]): 'error' | 'warning' =>
  unused.some((one) => isSlip(name, qualifiedNameOf(one), { isUsed: false })) ? 'error' : 'warning'

/** A Middleware may be installed with Traefik, so one counts as missing only if the application has another that nothing names. */
function annotatedMiddlewares(manifest: Manifest, { lintInput }: LintContext): readonly LintProblem[] {
  const path = ['metadata', 'annotations', MIDDLEWARES]
  if (listed(manifest).length === 0 || lintInput.hasUnreadInput) return []
  if (hasDummyValue(lintInput, manifest, path)) return []
  const { manifests } = lookupsOf(lintInput).inventory
  const unused = unusedMiddlewares(manifests)
  const middlewares = manifests.filter(isMiddleware)
  return listed(manifest).flatMap((reference) => {
    const [written = '', provider] = reference.split('@')
    const name = normalized(written)
    const isForCrd = provider === undefined || `@${provider}` === PROVIDER || isMisspelling(`@${provider}`, PROVIDER)
    if (!isForCrd || isReplacedLater(reference)) return []
    // Without a namespace of its own, a Middleware goes where `kubectl apply -n` puts it.
    const mayBeNamed = (one: Manifest): boolean =>
      !hasKnownNamespace(lintInput, one) && name.endsWith(`-${normalized(nameOf(one) ?? '')}`)
    const isWellFormed = reference.endsWith(PROVIDER)
    if (isWellFormed && (existsInCluster(name, lintInput) || middlewares.some(mayBeNamed))) return []
    const meant = unused.find((one) => resembles(name, one))
    if (!meant && isWellFormed) return []
    return {
      message: `annotation ${MIDDLEWARES} names "${reference}", which is no Middleware of the manifests`,
      path,
      impact: impactOfMissing(name, unused),
      fix: meant ? `Did you mean "${qualifiedNameOf(meant)}${PROVIDER}"?` : `Write it as NAMESPACE-NAME${PROVIDER}.`,
    }
  })
}

/** The reference has another namespace or none, a typing error, or the right namespace and a word of the name. */
function resembles(reference: string, middleware: Manifest): boolean {
  const name = normalized(nameOf(middleware) ?? '')
  if (`-${reference}`.endsWith(`-${name}`) || isMisspelling(reference, qualifiedNameOf(middleware))) return true
  const namespace = `${namespaceOf(middleware)}-`
  const words = reference.startsWith(namespace) ? reference.slice(namespace.length).split('-') : []
  return words.some((word) => name.split('-').includes(word))
}

const missingRouteMiddlewares = referenceCheck('middleware', notInInput)

/** Traefik reads the annotations that begin with `router.` from an Ingress, and those with `service.` from its Services. */
function misplacedAnnotations(ingress: Ingress, { lintInput }: LintContext): LintResult {
  const keys = Object.keys(ingress.metadata.annotations ?? {}).filter((key) => key.startsWith(`${PREFIX}service.`))
  const isOnService = (key: string): boolean =>
    serviceBackendsOf(ingress).some(({ namespace, name }) => {
      const service = objectFromManifests<Service>(lintInput, 'Service', namespace, name)
      return !service || annotationText(service, key) !== undefined
    })
  const key = keys.find((one) => !isOnService(one))
  if (!key) return undefined
  return { message: `annotation ${key} has no effect on an Ingress`, path: ['metadata', 'annotations', key] }
}

export const TRAEFIK: Lints = {
  'missing-traefik-backend': {
    subject: 'CustomResource',
    description: 'A Traefik IngressRoute forwards to a Service or a Service port that does not exist.',
    why: 'Traefik drops the route, so its requests get the status 404.',
    fix: 'Name a Service and one of its ports.',
    field: 'spec.routes',
    check: (manifest, context) => isTraefikRoute(manifest) && missingBackends(manifest, context),
  },
  'missing-middleware': {
    subject: 'Manifest',
    description: 'An Ingress or an IngressRoute names a Traefik Middleware that does not exist.',
    why: 'Traefik disables the route, so its requests get the status 404.',
    fix: 'Correct the name and the namespace of the Middleware.',
    field: 'spec',
    check: (manifest, context) =>
      isBuiltIn(manifest, 'Ingress')
        ? annotatedMiddlewares(manifest, context)
        : missingRouteMiddlewares(manifest, context),
  },
  'service-annotation-on-ingress': {
    subject: 'Ingress',
    description: 'An Ingress has an annotation that Traefik reads only from a Service.',
    why: 'The setting, such as a sticky cookie or the scheme of the backend, does not take effect.',
    fix: 'Move the annotations that begin with "service." to the Service.',
    field: 'metadata.annotations',
    holdsWithDummyValue: true,
    check: misplacedAnnotations,
  },
}
