/**
 * Finds the namespaces into which an application may be installed if nothing states one.
 *
 * An object without a namespace goes wherever kubectl or Helm is pointed. If the Service beside it says `namespace: shop`, or a container
 * calls `db.shop.svc`, that may well be `shop`.
 */

import { dnsLabel } from '../../../api/validate/formats.ts'
import { NAMESPACE_NAME_LABEL } from '../../../api/well-known-names.ts'
import { groupBy } from '../../../std/group-by.ts'
import { isMisspelling } from '../../../std/similar-name.ts'
import type { Application } from '../../model/applications/application.ts'
import type { Environment } from '../../model/applications/environment.ts'
import { kindOf, nameOf } from '../../model/objects/identity.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { referencesOf } from '../../model/objects/references.ts'
import { scalarFieldsIn } from '../prepare/dummy-value-guesses.ts'
import { type ClusterQueries, namespaceOrEmptyOf } from '../references/cluster-queries.ts'
import { referencesByNameOf } from '../references/edges.ts'
import { namespacesWherePoliciesExpectPods, peerNamespacesIn } from './peer-namespaces.ts'

/** What is known besides the application. */
export interface NamespaceContext {
  readonly environment: Environment
  readonly neighbours?: ClusterQueries | undefined
}

export type NamespacedManifests = Pick<Application, 'manifests' | 'installNamespace'>

/** The most namespaces to try. Each one costs a simulation. */
const MAX_NAMESPACES = 4

export const guessedNamespaceOf = ({ installNamespace }: NamespacedManifests): string => installNamespace ?? 'default'

/**
 * Captures the Service and the namespace in an address such as `db.shop`, also within
 * `postgres://db-0.db.shop.svc:5432`.
 */
const ADDRESS = /(?<![\w-])([a-z][a-z\d-]{0,62})(?=\.([a-z\d-]{1,63})(?:\.svc\b|(?![\w.-])))/g

/** The objects whose fields may name a namespace. */
const withoutDefinitions = (manifests: readonly Manifest[]): readonly Manifest[] =>
  manifests.filter((manifest) => !['Namespace', 'CustomResourceDefinition'].includes(kindOf(manifest) ?? ''))

const namesOfKind = (manifests: readonly Manifest[], kind: string): readonly string[] =>
  manifests.filter((manifest) => kindOf(manifest) === kind).flatMap((manifest) => nameOf(manifest) ?? [])

const namespacesInAddresses = (text: string, services: readonly string[]): readonly string[] =>
  [...text.matchAll(ADDRESS)].flatMap(([, service, namespace]) => (services.includes(service!) ? namespace! : []))

/**
 * Lists each mention of a namespace in the objects: `metadata.namespace`, the namespace of an RBAC subject or a
 * backend, or an address that begins with the name of one of their Services.
 */
function mentionedNamespaces(manifests: readonly Manifest[]): readonly string[] {
  const services = namesOfKind(manifests, 'Service')
  return manifests.flatMap((manifest) => {
    if (kindOf(manifest) === 'Namespace') return nameOf(manifest) ?? []
    if (kindOf(manifest) === 'CustomResourceDefinition') return []
    return scalarFieldsIn(manifest.object).flatMap(({ path, text }) =>
      path.at(-1) === 'namespace' ? text : namespacesInAddresses(text, services),
    )
  })
}

/**
 * The namespaces that selectors name. A selector usually names a peer, such as `monitoring`. So it only adds weight to a namespace that
 * something else names, and never to kube-system, which nearly every policy admits for DNS.
 */
const selectedNamespaces = (manifests: readonly Manifest[], named: readonly string[]): readonly string[] =>
  withoutDefinitions(manifests)
    .flatMap(({ object }) => scalarFieldsIn(object))
    .flatMap(({ path, text }) => (path.at(-1) === NAMESPACE_NAME_LABEL ? text : []))
    .filter((name) => name !== 'kube-system' && named.includes(name))

/**
 * The namespaces in which the files expect the very objects that kubefold has put into the namespace `guessed`: an address, a subject or a
 * NetworkPolicy looks for one of them there, or the files define a Namespace that would otherwise stay empty.
 */
function expectedNamespaces(manifests: readonly Manifest[], guessed: string): readonly string[] {
  const placed = manifests.filter((manifest) => namespaceOrEmptyOf(manifest) === guessed)
  const services = namesOfKind(placed, 'Service')
  const inAddresses = withoutDefinitions(manifests)
    .flatMap(({ object }) => scalarFieldsIn(object))
    .flatMap(({ text }) => namespacesInAddresses(text, services))
  const inSubjects = manifests
    .flatMap((manifest) => referencesByNameOf(manifest, 'subject'))
    .flatMap(({ target }) => (namesOfKind(placed, target.kind).includes(target.name) ? target.namespace : []))
  const used = manifests.map(namespaceOrEmptyOf)
  const empty = namesOfKind(manifests, 'Namespace').filter((name) => !used.includes(name))
  return [
    ...inAddresses,
    ...inSubjects,
    ...namespacesWherePoliciesExpectPods(indexManifests(manifests), guessed),
    ...empty,
  ]
}

/**
 * Whether the namespace seems to be that of other applications: a NetworkPolicy names it, and nothing expects the
 * application's own objects there. The files may still put a single object into it, such as a dashboard into
 * `monitoring`.
 */
export const isNamespaceOfPeers = (installed: NamespacedManifests, namespace: string): boolean =>
  peerNamespacesIn(indexManifests(installed.manifests)).includes(namespace) &&
  !expectedNamespaces(installed.manifests, guessedNamespaceOf(installed)).includes(namespace)

/** The namespaces in which the cluster or another application has an object that the manifests refer to. */
function namespacesOfTargets(manifests: readonly Manifest[], context: NamespaceContext): readonly string[] {
  const { environment, neighbours } = context
  return referencesOf(indexManifests(manifests)).flatMap(({ kind, name }) => [
    ...[...(neighbours?.withName(name) ?? []), ...environment.existing]
      .filter((one) => kindOf(one) === kind && nameOf(one) === name)
      .map(namespaceOrEmptyOf),
    ...(environment.config.assumed ?? []).flatMap((one) =>
      one.kind === kind && one.name === name ? (one.namespace ?? []) : [],
    ),
  ])
}

/**
 * Returns the namespaces to try besides the guessed one, the most often named first. One that looks like a misspelling
 * of the guess, or of a namespace that is named more often, is taken for a mistake and left out. The list is empty if
 * no object is in the guessed namespace.
 */
export function otherNamespacesOf(installed: NamespacedManifests, context: NamespaceContext): readonly string[] {
  const { manifests } = installed
  const guessed = guessedNamespaceOf(installed)
  if (!manifests.some((manifest) => namespaceOrEmptyOf(manifest) === guessed)) return []
  const named = [
    ...mentionedNamespaces(manifests),
    ...namespacesOfTargets(manifests, context),
    ...namespacesWherePoliciesExpectPods(indexManifests(manifests), guessed),
  ]
  const mentions = [...named, ...selectedNamespaces(manifests, named)]
  const ranked = [...groupBy(mentions, (name) => name)]
    .filter(([name]) => name !== guessed && dnsLabel(name).length === 0)
    .toSorted(([, one], [, other]) => other.length - one.length)
  const isMistyped = (name: string, count: number): boolean =>
    isMisspelling(name, guessed) || ranked.some(([other, { length }]) => length > count && isMisspelling(name, other))
  return ranked
    .slice(0, 2 * MAX_NAMESPACES)
    .flatMap(([name, { length }]) => (isMistyped(name, length) ? [] : name))
    .slice(0, MAX_NAMESPACES)
}
