/**
 * ApplySet-based pruning (`apply --prune --applyset NAME`). A parent object records the kinds and namespaces of the
 * set, and each member carries the part-of label. Members that are no longer in the manifests are deleted.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/cmd/apply/applyset.go, applyset_pruner.go
 * Left out: the deprecated contains-group-resources annotation.
 */
import { encodeBase64 } from '../../../std/base64.ts'
import { sha256 } from '../../../std/digests.ts'
import { goQuote } from '../../../std/go-text.ts'
import { isList, type TreeMap, treeAt, withTreeAt } from '../../../std/tree.ts'
import type { Invocation } from '../../command.ts'
import { mapAt, textAt } from '../../describe/text.ts'
import { groupKind, groupVersion, type Resource, resourceFor, resourceForKind, resourceName } from '../../discovery.ts'
import { type DryRun, dryRunSuffix, printerFor } from '../../printers/output.ts'
import { isNotFound, isRefusal, messageOf, type Refusal, refuse } from '../../refusal.ts'
import { ask, type Question } from '../../session.ts'
import { getListing, itemsOf, type Target, targetOf, targetPath } from '../../targets.ts'
import { goes } from './prune.ts'

const TOOL = 'kubectl'
const TOOLING = 'applyset.kubernetes.io/tooling'
const NAMESPACES = 'applyset.kubernetes.io/additional-namespaces'
const KINDS = 'applyset.kubernetes.io/contains-group-kinds'
const ID = 'applyset.kubernetes.io/id'
const PART_OF = 'applyset.kubernetes.io/part-of'
const IS_PARENT = 'applyset.kubernetes.io/is-parent-type'

/** The group kinds, such as `Deployment.apps`, and the namespaces of a set's members. */
interface Extent {
  readonly kinds: readonly string[]
  readonly namespaces: readonly string[]
}

export interface ApplySet {
  readonly parent: Target
  readonly id: string
  /** The scope recorded by the previous apply. */
  readonly before: Extent
  readonly now: Extent
}

function idOf({ name, namespace, resource }: Target): string {
  const bytes = sha256([name, namespace, resource.kind, resource.group].join('.')).match(/../g)!
  const text = encodeBase64(bytes.map((byte) => Number.parseInt(byte, 16)))
  return `applyset-${text.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')}-v1`
}

/** Parses --applyset: the `NAME` of a Secret, or `TYPE/NAME`. */
function parentOf({ flags, session }: Invocation): Target | Refusal {
  const text = flags.text('applyset')
  const slash = text.indexOf('/')
  const name = text.slice(slash + 1)
  const resource = name
    ? resourceFor(session, slash < 0 ? 'secrets' : text.slice(0, slash))
    : refuse('name cannot be blank')
  if (isRefusal(resource)) return refuse(`invalid parent reference ${goQuote(text)}: ${messageOf(resource)}`)
  const namespace = resource.namespaced && flags.given('namespace') ? flags.text('namespace') : ''
  return { resource, name, namespace, source: '', object: {} }
}

const USUAL = ['secrets', 'configmaps']

/** A custom resource can be a parent if its CRD has the is-parent-type label. */
function isPermitted({ session }: Invocation, resource: Resource): boolean | Refusal {
  if (USUAL.includes(resourceName(resource))) return true
  const path = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions'
  const list = ask(session, { method: 'GET', path, query: { labelSelector: IS_PARENT } })
  if (isRefusal(list)) return list
  return isList(list.items) && list.items.some((item) => textAt(item, 'metadata', 'name') === resourceName(resource))
}

/** The parent reference, not yet fetched. Undefined without --applyset. */
export function applySetOf(invocation: Invocation): Target | Refusal | undefined {
  return invocation.flags.given('applyset') ? parentOf(invocation) : undefined
}

export function applySetProblem(invocation: Invocation, { resource, namespace }: Target): Refusal | undefined {
  if (!invocation.flags.on('prune')) return refuse('--applyset requires --prune')
  if (resource.namespaced && !namespace) return refuse('namespace is required to use namespace-scoped ApplySet')
  const permitted = isPermitted(invocation, resource)
  if (isRefusal(permitted)) return permitted
  const about = `${resource.group ? '' : '/'}${groupVersion(resource)}, Resource=${resource.plural}`
  return permitted ? undefined : refuse(`resource ${goQuote(about)} is not permitted as an ApplySet parent`)
}

/** --applyset excludes the other flags that select objects to prune. */
export function applySetConflict({ flags }: Invocation): Refusal | undefined {
  const other = flags.on('all') ? 'all' : flags.text('selector') ? 'selector' : 'prune-allowlist'
  return flags.given(other) ? refuse(`--${other} is incompatible with --applyset`) : undefined
}

const parts = (text: string): readonly string[] => text.split(',').filter(Boolean)

/** Validates the parent's annotations and label, and returns the scope that they record. */
function extentOf({ resource, name, namespace }: Target, object: TreeMap, id: string): Extent | Refusal {
  const about = `ApplySet parent object ${goQuote(`${resource.plural}.${resource.group}/${name}`)}`
  const notes = mapAt(object, 'metadata', 'annotations')
  const tool = notes[TOOLING]
  if (typeof tool !== 'string')
    return refuse(`${about} already exists and is missing required annotation ${goQuote(TOOLING)}`)
  const owner = tool.replace(/\/[^/]*$/, '')
  if (owner !== TOOL)
    return refuse(`${about} already exists and is managed by tooling ${goQuote(owner)} instead of "kubectl"`)
  const label = treeAt(object, 'metadata', 'labels', ID)
  if (label === undefined) return refuse(`${about} exists and does not have required label ${ID}`)
  if (label !== id)
    return refuse(`${about} exists and has incorrect value for label ${goQuote(ID)} (got: ${label}, want: ${id})`)
  if (typeof notes[KINDS] !== 'string')
    return refuse(
      `parsing ApplySet annotation on ${goQuote(`${resource.plural}.${resource.group}/${name}`)}: kubectl requires the ${goQuote(KINDS)} annotation to be set on all ApplySet parent objects`,
    )
  const elsewhere = parts(textAt(object, 'metadata', 'annotations', NAMESPACES))
  return { kinds: parts(notes[KINDS]), namespaces: [...new Set([...elsewhere, ...(namespace ? [namespace] : [])])] }
}

const NOTHING: Extent = { kinds: [], namespaces: [] }

const listText = (items: readonly string[]): string => [...new Set(items)].sort().join(',')

/** Records the scope on the parent with server-side apply. */
function remember(invocation: Invocation, set: ApplySet, extent: Extent, dryRun: DryRun): Refusal | undefined {
  if (dryRun === 'client') return undefined
  const { parent, id } = set
  const { resource, name, namespace } = parent
  const elsewhere = extent.namespaces.filter((one) => one !== namespace)
  const question: Question = {
    method: 'PATCH',
    path: targetPath(parent),
    contentType: 'application/apply-patch+yaml',
    body: {
      kind: resource.kind,
      apiVersion: groupVersion(resource),
      metadata: {
        name,
        ...(namespace && { namespace }),
        labels: { [ID]: id },
        annotations: {
          [NAMESPACES]: listText(elsewhere),
          [KINDS]: listText(extent.kinds),
          [TOOLING]: `${TOOL}/v1.36.3`,
        },
      },
    },
  }
  const query = { fieldManager: `${TOOL}-applyset`, ...(dryRun === 'server' && { dryRun: 'All' }) }
  const write = (force: string) => ask(invocation.session, { ...question, query: { ...query, force } })
  const first = write('false')
  const isTaken = isRefusal(first) && first.by === 'server' && first.status.reason === 'Conflict'
  const written = isTaken ? write('true') : first
  return isRefusal(written) ? refuse(`failed to update ApplySet: ${messageOf(written)}`) : undefined
}

/** Records the union of the old and new scopes before applying, so that an interrupted apply orphans no members. */
export function openApplySet(
  invocation: Invocation,
  parent: Target,
  targets: readonly Target[],
  dryRun: DryRun,
): ApplySet | Refusal {
  const id = idOf(parent)
  const object = ask(invocation.session, { method: 'GET', path: targetPath(parent) })
  if (isRefusal(object) && !isNotFound(object)) return object
  const isUsual = USUAL.includes(resourceName(parent.resource))
  if (isRefusal(object) && !isUsual) return refuse('custom resource ApplySet parents cannot be created automatically')
  const before = isRefusal(object) ? NOTHING : extentOf(parent, object, id)
  if (isRefusal(before)) return before
  const now = {
    kinds: targets.map(({ resource }) => groupKind(resource)),
    namespaces: targets.map(({ namespace }) => namespace).filter(Boolean),
  }
  const set = { parent, id, before, now }
  const all = { kinds: [...before.kinds, ...now.kinds], namespaces: [...before.namespaces, ...now.namespaces] }
  return remember(invocation, set, all, dryRun) ?? set
}

/** Adds the part-of label to a manifest. */
export function marked(target: Target, parent: Target): Target | Refusal {
  if (treeAt(target.object, 'metadata', 'labels', PART_OF) !== undefined)
    return refuse(`ApplySet label ${goQuote(PART_OF)} already set in input data`)
  const object = withTreeAt(target.object, ['metadata', 'labels', PART_OF], idOf(parent)) as TreeMap
  return { ...target, object }
}

/** Lists the members that were not applied in this run. */
function leftOver(
  { session }: Invocation,
  { id, before }: ApplySet,
  uids: readonly string[],
): readonly Target[] | Refusal {
  const found: Target[] = []
  for (const text of before.kinds) {
    const [kind = '', ...group] = text.split('.')
    const resource = resourceForKind(session, group.length > 0 ? `${group.join('.')}/v1` : 'v1', kind)
    if (isRefusal(resource)) return resource
    if (!resource) return refuse(`no matches for kind ${goQuote(kind)} in group ${goQuote(group.join('.'))}`)
    for (const namespace of resource.namespaced ? before.namespaces : [undefined]) {
      const list = getListing(session, { resource, namespace, labelSelector: `${PART_OF}=${id}`, fieldSelector: '' })
      if (isRefusal(list)) return list
      found.push(...itemsOf(list, resource).map((object) => targetOf(resource, object)))
    }
  }
  return found.filter(({ object }) => !uids.includes(textAt(object, 'metadata', 'uid')))
}

export function pruneApplySet(
  invocation: Invocation,
  set: ApplySet,
  uids: readonly string[],
  dryRun: DryRun,
): Refusal | undefined {
  const printer = printerFor(invocation.session, invocation.flags, { operation: `pruned${dryRunSuffix(dryRun)}` })
  if (isRefusal(printer)) return printer
  const targets = leftOver(invocation, set, uids)
  if (isRefusal(targets)) return targets
  for (const target of targets) {
    const refusal = goes(invocation, target, dryRun) ?? printer.print(target.object)
    if (refusal) return refusal
  }
  return remember(invocation, set, set.now, dryRun)
}
