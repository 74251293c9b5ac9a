/**
 * Decides whether a reference to an absent object is a mistake. The object may be installed separately, so it is reported only with
 * `Evidence` that it belongs in the input, such as a similar name. An edge is a reference from one manifest (`from`) to another object
 * (`target`), and its purpose says what it is for, such as `backend`. `viewOf` looks objects up in the checked manifests (`own`), also in
 * what shares their cluster (`cluster`), or also in what may share it (`anywhere`).
 */
import { memoize } from '../../../std/cache.ts'
import { generatedObjects } from '../../cluster/generated-objects.ts'
import { isAlwaysPresent } from '../../cluster/missing-objects.ts'
import { possibleCreator } from '../../cluster/operators.ts'
import { isDefaultRole, specOf } from '../../graph/built-in-edges.ts'
import { type NamedEdge, type Purpose, type Target, targetTitle } from '../../graph/edge.ts'
import { edgesOf, isNamed, namedEdgesOf } from '../../graph/edges.ts'
import { textAt } from '../../graph/fields.ts'
import { isOfKind, labelsOf, scopeOf } from '../../graph/lookup.ts'
import { kindOf, nameOf, namespaceOf, titleOf } from '../../manifests/identity.ts'
import type { Manifest } from '../../manifests/manifest.ts'
import { isMisspelling } from '../../manifests/similar-name.ts'
import { lacksService, mayCreateNamed, serviceNamed } from '../cluster-index.ts'
import type { IndexedLintInput } from '../indexed-input.ts'
import type { Context, Problem } from '../lint.ts'
import type { LintInput } from '../lint-input.ts'
import { hasUnseenObjects, isPlaced, problemAt, RELEASE_LABELS, viewOf } from './view.ts'

export interface Evidence {
  /** Why the target should be in the input. */
  readonly reason?: string
  readonly fix?: string
}

/** Whether the text looks like a variable that is replaced later. */
export const isPlaceholder = (text: string): boolean => /[$<{]|^[A-Z_]+$/.test(text)

const WORKLOAD_KIND = /^(?:Deployment|StatefulSet|DaemonSet|Rollout)$/

/** `Issuer` and `ClusterIssuer`, or two kinds of workload. */
const isConfusable = (one: string, other: string): boolean =>
  one === `Cluster${other}` || other === `Cluster${one}` || (WORKLOAD_KIND.test(one) && WORKLOAD_KIND.test(other))

/** An object with the same name, in another namespace or of a kind that is easily confused. */
function namesake(lintInput: LintInput, { from, target, purpose }: NamedEdge): Evidence | undefined {
  const { own, cluster } = viewOf(lintInput)
  // Many applications have a ServiceAccount, a Role or a Secret of the same name, each for its own use.
  const lookup = /^(?:Service|Gateway|Cluster.*)$|Issuer$|Store$/.test(target.kind) ? cluster : own
  const intended = new Set(namedEdgesOf(from, purpose).flatMap((edge) => lookup.find(edge.target)))
  const others = lookup.named(target.name).filter((one) => !intended.has(one))
  const confused = others.find(
    (one) =>
      isConfusable(kindOf(one), target.kind) && ['', target.namespace || namespaceOf(from)].includes(scopeOf(one)),
  )
  // A Role and a ClusterRole often share a name, each with its own binding.
  const isBound = confused && purpose === 'role' && referencedIn(lintInput).has(`${purpose} ${titleOf(confused)}`)
  if (confused && !isBound)
    return { fix: `The input has a ${kindOf(confused)} of that name. Correct the kind in the reference.` }
  const moved = others.find((one) => isOfKind(one, target) && isPlaced(lintInput, one))
  if (!moved || (!isPlaced(lintInput, from) && target.namespace === namespaceOf(from))) return undefined
  return {
    fix: `The input has it in namespace "${namespaceOf(moved)}". Correct the namespace of the ${target.kind} or of the reference.`,
  }
}

/** All references in the checked manifests, each as its purpose and the kind and name of its target. */
const referencedIn = memoize((lintInput: LintInput): ReadonlySet<string> => {
  const edges = viewOf(lintInput).inventory.manifests.flatMap(edgesOf).filter(isNamed)
  return new Set(edges.map(({ purpose, target }) => `${purpose} ${targetTitle(target)}`))
})

const extendsName = (long: string, short: string): boolean => long.startsWith(`${short}-`) || long.endsWith(`-${short}`)

function misspelling(lintInput: LintInput, { target }: NamedEdge): Evidence | undefined {
  const names = viewOf(lintInput)
    .cluster.siblings(target)
    .flatMap((one) => nameOf(one) ?? [])
  const meant = names.find((name) => isMisspelling(target.name, name))
  return meant === undefined ? undefined : { fix: `Did you mean "${meant}"?` }
}

/** The same name with a prefix or a suffix, as kustomize and charts add them, on an object that nothing else uses in this way. */
function renamed(lintInput: LintInput, { target, purpose }: NamedEdge): Evidence | undefined {
  const { own } = viewOf(lintInput)
  const generated = generatedObjects(own.inNamespace(target.namespace)).filter(({ kind }) => kind === target.kind)
  const meant = [...own.siblings(target).flatMap((one) => nameOf(one) ?? []), ...generated.map(({ name }) => name)]
    .filter(
      (name) => extendsName(name, target.name) || extendsName(target.name, name) || isMisspelling(name, target.name),
    )
    .find((name) => !referencedIn(lintInput).has(`${purpose} ${targetTitle({ ...target, name })}`))
  return meant === undefined ? undefined : { fix: `Did you mean "${meant}"?` }
}

/** Users supply these to a chart, under a name that the chart proposes. */
const SUPPLIED_BY_USERS = /^(?:Secret|Gateway|ClusterIssuer|.*Store)$/

/** Suggests a headless Service that selects the StatefulSet's Pods. Many StatefulSets need no DNS names, so absence is not enough. */
function headlessService(lintInput: LintInput, { from, target }: NamedEdge): Evidence | undefined {
  const { own } = viewOf(lintInput)
  const meant = own
    .siblings(target)
    .find(
      (one) => textAt(specOf(one), 'clusterIP') === 'None' && own.podsOf(one).some(({ manifest }) => manifest === from),
    )
  return meant && { fix: `Did you mean "${nameOf(meant)}"?` }
}

/** Evidence that the target is named after the Helm release, so that the chart should have rendered it. */
function sameRelease(lintInput: LintInput, { from, target }: NamedEdge): Evidence | undefined {
  const { own, inventory } = viewOf(lintInput)
  if (!lintInput.isRelease || SUPPLIED_BY_USERS.test(target.kind) || inventory.workloads.length === 0) return undefined
  if (
    target.namespace !== '' &&
    own.selected({ kind: 'Pod', namespaces: [target.namespace], selector: {} }).length === 0
  )
    return undefined
  const releases = RELEASE_LABELS.flatMap((label) => labelsOf(from)[label] ?? [])
  const isOwnName = [nameOf(from) ?? '', ...releases].some((name) => `${target.name}-`.startsWith(`${name}-`))
  return isOwnName
    ? { reason: 'Its name belongs to this release, and the chart does not render it with these values.' }
    : undefined
}

/** Evidence that the input describes this part of the cluster completely. An empty object means: report it, without details. */
function describedCluster(lintInput: IndexedLintInput, { from, target, purpose }: NamedEdge): Evidence | undefined {
  const { kind, namespace, name } = target
  if (kind === 'Service' && lacksService(lintInput, namespace, name)) return {}
  if (purpose === 'role' && !lintInput.isIncomplete(namespaceOf(from))) return {}
  if (lintInput.isClosed && namespace !== 'kube-system') return { reason: 'It is not in cluster.existing either.' }
  const { cluster } = viewOf(lintInput)
  if (!lintInput.unrenderedIn || namespace === 'kube-system') return undefined
  const isDeclaredKind = purpose === 'parent' || purpose === 'issuer' || purpose === 'scale-target'
  const others = isDeclaredKind ? cluster.siblings(target) : []
  return others.length > 0
    ? {
        reason: `The environment has only ${others.slice(0, 3).map(titleOf).join(', ')}${others.length > 3 ? ' and others' : ''}.`,
      }
    : undefined
}

function mayBeCreated(lintInput: LintInput, { from, target }: NamedEdge): boolean {
  const { cluster, inventory } = viewOf(lintInput)
  const resource = `${target.kind.toLowerCase()}s`
  if (target.kind === 'Secret' && possibleCreator({ ...inventory, manifests: [] }, resource)) return true
  return cluster.inNamespace(target.namespace).some((one) => one !== from && mayCreateNamed(one, resource, target.name))
}

function isPresent(lintInput: LintInput, target: Target): boolean {
  const { anywhere } = viewOf(lintInput)
  if (anywhere.find(target).length > 0 || anywhere.generated(target).length > 0) return true
  if (isDefaultRole(target) || isAlwaysPresent(target)) return true
  return target.kind === 'Service' && serviceNamed(lintInput, target.namespace, target.name) !== undefined
}

function evidenceOf(lintInput: IndexedLintInput, edge: NamedEdge): Evidence | undefined {
  const { target, isOptional } = edge
  if (isOptional || lintInput.hasUnreadInput) return undefined
  if (isPlaceholder(target.name) || isPlaceholder(target.namespace)) return undefined
  // Pods that run as the same ServiceAccount agree with the binding. The rule missing-object judges their reference.
  if (edge.purpose === 'subject' && referencedIn(lintInput).has(`dependency ${targetTitle(target)}`)) return undefined
  const isCertain = target.kind === 'Service' && lacksService(lintInput, target.namespace, target.name)
  const isOpen = !isCertain && (hasUnseenObjects(lintInput, target.namespace) || mayBeCreated(lintInput, edge))
  if (isOpen) return misspelling(lintInput, edge) ?? (edge.purpose === 'parent' ? namesake(lintInput, edge) : undefined)
  if (edge.purpose === 'governing-service')
    return (
      misspelling(lintInput, edge) ??
      namesake(lintInput, edge) ??
      headlessService(lintInput, edge) ??
      describedCluster(lintInput, edge)
    )
  return (
    misspelling(lintInput, edge) ??
    namesake(lintInput, edge) ??
    renamed(lintInput, edge) ??
    describedCluster(lintInput, edge) ??
    sameRelease(lintInput, edge)
  )
}

function missingTarget(lintInput: IndexedLintInput, edge: NamedEdge, message: string): readonly Problem[] {
  const evidence = evidenceOf(lintInput, edge)
  return evidence ? [problemAt(edge.path, message, evidence.fix, evidence.reason ? [evidence.reason] : [])] : []
}

export const notInInput = ({ target }: NamedEdge): string => `${targetTitle(target)} is not in the manifests`

/** A check for all edges of a purpose: the target is missing, or `inspect` finds that it lacks a part. */
export const checkEdges =
  (
    purpose: Purpose,
    messageOf: (edge: NamedEdge) => string,
    inspect: (edge: NamedEdge, lintInput: IndexedLintInput) => readonly Problem[] = () => [],
  ) =>
  (manifest: Manifest, { lintInput }: Context): readonly Problem[] =>
    namedEdgesOf(manifest, purpose).flatMap((edge) =>
      isPresent(lintInput, edge.target) ? inspect(edge, lintInput) : missingTarget(lintInput, edge, messageOf(edge)),
    )
