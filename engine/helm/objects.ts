/**
 * Applies and deletes a release's objects. Helm uses server-side apply as the field manager `helm`, so another
 * manager's change to its fields causes a conflict. A label and annotations record the owning release.
 *
 * Upstream: helm.sh/helm/v4/pkg/kube/client.go, pkg/action/validate.go
 * Left out: client-side apply, `--force-replace`.
 */
import { pathOf, type Resource, resourceForKind } from '../kubectl/discovery.ts'
import { isNotFound, isRefusal, messageOf, type Refusal } from '../kubectl/refusal.ts'
import { ask } from '../kubectl/session.ts'
import { fail } from '../lang/go-template/fault.ts'
import { goQuote } from '../std/go-text.ts'
import { isMap, type TreeMap, treeAt, withTreeAt } from '../std/tree.ts'
import { faultOf, find, type Work } from './work.ts'

export interface Item {
  readonly resource: Resource
  readonly name: string
  /** Empty for cluster-scoped objects. */
  readonly namespace: string
  readonly object: TreeMap
}

const textAt = (object: TreeMap, ...path: readonly string[]): string => {
  const value = treeAt(object, ...path)
  return typeof value === 'string' ? value : ''
}

function itemOf(work: Work, object: TreeMap, home: string): Item {
  const [apiVersion, kind, name] = [
    textAt(object, 'apiVersion'),
    textAt(object, 'kind'),
    textAt(object, 'metadata', 'name'),
  ]
  if (kind === '') fail(`Object 'Kind' is missing in '${JSON.stringify(object)}'`)
  const resource = resourceForKind(work.session, apiVersion, kind)
  if (isRefusal(resource)) return fail(faultOf(resource).fault)
  const named = textAt(object, 'metadata', 'namespace')
  if (!resource)
    return fail(
      `resource mapping not found for name: ${goQuote(name)} namespace: ${goQuote(named)} from "": no matches for kind ${goQuote(kind)} in version ${goQuote(apiVersion)}\nensure CRDs are installed first`,
    )
  const namespace = resource.namespaced ? named || home : ''
  const placed = namespace ? (withTreeAt(object, ['metadata', 'namespace'], namespace) as TreeMap) : object
  return { resource, name, namespace, object: placed }
}

const unpacked = (object: TreeMap): readonly TreeMap[] =>
  /List$/.test(String(object.kind)) && Array.isArray(object.items)
    ? (object.items as TreeMap[]).flatMap(unpacked)
    : [object]

export const itemsOf = (work: Work, objects: readonly TreeMap[], home: string): readonly Item[] =>
  objects.flatMap(unpacked).map((object) => itemOf(work, object, home))

export const pathTo = ({ resource, namespace, name }: Item): string => pathOf(resource, namespace || undefined, name)

export const current = (work: Work, item: Item): TreeMap | undefined =>
  find(work, { method: 'GET', path: pathTo(item) })

export const sameItem = (a: Item, b: Item): boolean =>
  a.resource.kind === b.resource.kind &&
  a.resource.group === b.resource.group &&
  a.name === b.name &&
  a.namespace === b.namespace

interface Owner {
  readonly name: string
  readonly namespace: string
}

const MANAGED_BY = 'app.kubernetes.io/managed-by'
const RELEASE_NAME = 'meta.helm.sh/release-name'
const RELEASE_NAMESPACE = 'meta.helm.sh/release-namespace'

export function owned(item: Item, { name, namespace }: Owner): Item {
  const labels = { ...((treeAt(item.object, 'metadata', 'labels') ?? {}) as TreeMap), [MANAGED_BY]: 'Helm' }
  const annotations = {
    ...((treeAt(item.object, 'metadata', 'annotations') ?? {}) as TreeMap),
    [RELEASE_NAME]: name,
    [RELEASE_NAMESPACE]: namespace,
  }
  const metadata = { ...((item.object.metadata ?? {}) as TreeMap), labels, annotations }
  return { ...item, object: { ...item.object, metadata } }
}

function wrongValue(object: TreeMap, place: 'labels' | 'annotations', key: string, wanted: string): string | undefined {
  const map = treeAt(object, 'metadata', place)
  const value = isMap(map) ? map[key] : undefined
  if (value === wanted) return undefined
  const what = place === 'labels' ? 'label' : 'annotation'
  return value === undefined
    ? `${what} validation error: missing key ${goQuote(key)}: must be set to ${goQuote(wanted)}`
    : `${what} validation error: key ${goQuote(key)} must equal ${goQuote(wanted)}: current value is ${goQuote(String(value))}`
}

/** Fails if an existing object does not belong to the release. */
export function checkOwners(work: Work, items: readonly Item[], owner: Owner): void {
  for (const item of items) {
    const there = current(work, item)
    const problems =
      there &&
      [
        wrongValue(there, 'labels', MANAGED_BY, 'Helm'),
        wrongValue(there, 'annotations', RELEASE_NAME, owner.name),
        wrongValue(there, 'annotations', RELEASE_NAMESPACE, owner.namespace),
      ].filter(Boolean)
    if (problems && problems.length > 0)
      fail(
        `${item.resource.kind} ${goQuote(item.name)} in namespace ${goQuote(item.namespace)} exists and cannot be imported into the current release: invalid ownership metadata; ${problems.join('; ')}`,
      )
  }
}

/** `default/web apps/v1, Kind=Deployment` */
function called({ resource, name, namespace }: Item): string {
  const version = resource.group ? `${resource.group}/${resource.version}` : `/${resource.version}`
  return `${namespace}/${name} ${version}, Kind=${resource.kind}`
}

const isConflict = (refusal: Refusal): boolean => refusal.by === 'server' && refusal.status.code === 409

export const MANAGER = 'helm'

export function applyItem(work: Work, item: Item): TreeMap {
  const answer = ask(work.session, {
    method: 'PATCH',
    path: pathTo(item),
    query: {
      fieldManager: MANAGER,
      fieldValidation: 'Strict',
      force: String(work.flags.names.includes('force-conflicts')),
    },
    contentType: 'application/apply-patch+yaml',
    body: item.object,
  })
  if (!isRefusal(answer)) return answer
  const what = isConflict(answer) ? 'conflict occurred while applying object' : 'server-side apply failed for object'
  return fail(`${what} ${called(item)}: ${messageOf(answer)}`)
}

export type Propagation = 'Background' | 'Foreground' | 'Orphan'

export function deleteItem(work: Work, item: Item, propagationPolicy: Propagation = 'Background'): void {
  const body = { kind: 'DeleteOptions', apiVersion: 'v1', propagationPolicy }
  const answer = ask(work.session, { method: 'DELETE', path: pathTo(item), body })
  if (isRefusal(answer) && !isNotFound(answer)) fail(messageOf(answer))
}

/** Objects annotated with `helm.sh/resource-policy: keep` are not deleted with their release. */
export const isKept = (object: TreeMap): boolean =>
  treeAt(object, 'metadata', 'annotations', 'helm.sh/resource-policy') === 'keep'

/** Applies the desired objects and deletes those that were removed. Update errors are reported together. */
export function changeItems(work: Work, before: readonly Item[], wanted: readonly Item[]): void {
  const problems: string[] = []
  for (const item of wanted) {
    const isNew = !current(work, item)
    try {
      applyItem(work, item)
    } catch (thrown) {
      const { fault } = thrown as { readonly fault?: string }
      if (fault === undefined) throw thrown
      if (isNew) fail(`failed to create resource: ${fault}`)
      problems.push(fault)
    }
  }
  if (problems.length > 0) fail(problems.join(' && '))
  for (const item of before.filter((old) => !wanted.some((other) => sameItem(old, other)))) {
    const there = current(work, item)
    if (there && !isKept(there)) deleteItem(work, item)
  }
}
