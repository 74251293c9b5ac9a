/**
 * `kubectl apply`. Client-side apply sends a three-way merge patch computed from the last-applied configuration, the
 * manifest and the live object. With --server-side, the API server merges the manifest using managed fields.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/cmd/apply
 */
import { kindOfObject } from '../../api/schema-table.ts'
import { goJsonOf } from '../../std/go-value.ts'
import type { Millis } from '../../std/time.ts'
import { isList, isMap, type Tree, type TreeMap, treeAt, withoutKey, withTreeAt } from '../../std/tree.ts'
import type { FileContent } from '../client.ts'
import { type Command, type Ending, goOn, type Invocation } from '../command.ts'
import { pathOf } from '../discovery.ts'
import { ALL_FLAG, changeFlags, SELECTOR_FLAG, SUBRESOURCE_FLAG } from '../flag-groups.ts'
import { applyPatch } from '../local-patch.ts'
import { type DryRun, dryRunOf, dryRunSuffix, type Printer, printerFor } from '../printers/output.ts'
import {
  isNotFound,
  isRefusal,
  messageOf,
  type Refusal,
  refuse,
  severalRefusals,
  usageRefusal,
  withContext,
} from '../refusal.ts'
import { ask, warn } from '../session.ts'
import { threeWayMergePatch, threeWayPatch } from '../strategic-diff.ts'
import { FILENAME_FLAGS, filesOf, getTarget, planTargets, type Target, targetPath } from '../targets.ts'
import { validator } from '../validation.ts'
import {
  type ApplySet,
  applySetConflict,
  applySetOf,
  applySetProblem,
  marked,
  openApplySet,
  pruneApplySet,
} from './apply/apply-set.ts'
import { deletionOf } from './apply/deletion.ts'
import { editLastApplied, setLastApplied, viewLastApplied } from './apply/last-applied.ts'
import { migrated } from './apply/migration.ts'
import { kindsToPrune, prune, type Visited } from './apply/prune.ts'
import { fieldValidationOf, LAST_APPLIED, managerOf, VALIDATE_FLAG } from './create/generator.ts'

/** Returns the object without its last-applied-configuration annotation. */
export function withoutNote(object: TreeMap): TreeMap {
  const metadata = isMap(object.metadata) ? object.metadata : {}
  const annotations = isMap(metadata.annotations) ? withoutKey(metadata.annotations, LAST_APPLIED) : {}
  return { ...object, metadata: { ...metadata, annotations } }
}

/** Returns the manifest with the last-applied-configuration annotation that the next apply compares against. */
export function withNote(object: TreeMap): TreeMap {
  const bare = withoutNote(object)
  return withTreeAt(bare, ['metadata', 'annotations', LAST_APPLIED], `${goJsonOf(bare)}\n`) as TreeMap
}

export function lastAppliedOf(object: TreeMap): TreeMap | undefined {
  const text = treeAt(object, 'metadata', 'annotations', LAST_APPLIED)
  if (typeof text !== 'string') return undefined
  const parsed: unknown = JSON.parse(text)
  return isMap(parsed) ? parsed : undefined
}

export function describeTarget({ resource, name, namespace }: Target): string {
  const { group, version, plural, kind } = resource
  return `Resource: "${group}/${version}, Resource=${plural}", GroupVersionKind: "${group}/${version}, Kind=${kind}"\nName: "${name}", Namespace: "${namespace}"`
}

const MERGE_PATCH = 'application/merge-patch+json'

/** Computes the three-way patch from the live object to the desired one. */
export function applyPatchFor(
  target: Target,
  live: TreeMap,
  wanted: TreeMap = withNote(target.object),
): { readonly patch: TreeMap; readonly contentType: string } {
  const last = lastAppliedOf(live) ?? {}
  const type = kindOfObject(String(target.object.apiVersion), target.resource.kind)?.type
  return type
    ? { patch: threeWayPatch(last, wanted, live, type), contentType: 'application/strategic-merge-patch+json' }
    : { patch: threeWayMergePatch(last, wanted, live), contentType: MERGE_PATCH }
}

interface Setting {
  readonly invocation: Invocation
  readonly dryRun: DryRun
  readonly query: Readonly<Record<string, string>>
}

/** Drops null fields on create, so that the result is the same as after a second apply. */
function withoutNulls(value: Tree): Tree {
  if (isList(value)) return value.map(withoutNulls)
  if (!isMap(value)) return value
  const kept = Object.entries(value).filter(([, inner]) => inner !== null)
  return Object.fromEntries(kept.map(([key, inner]) => [key, withoutNulls(inner)]))
}

function createMissing({ invocation, dryRun, query }: Setting, target: Target): TreeMap | Refusal {
  const object = withoutNulls(withNote(target.object)) as TreeMap
  if (dryRun === 'client') return object
  const created = ask(invocation.session, {
    method: 'POST',
    path: pathOf(target.resource, target.namespace || undefined),
    query,
    contentType: 'application/json',
    body: object,
  })
  return isRefusal(created) ? withContext(created, `error when creating "${target.source}": `) : created
}

function warnOfMissingNote({ session }: Invocation, target: Target, live: TreeMap): void {
  if (lastAppliedOf(live)) return
  warn(
    session,
    `resource ${target.resource.plural}/${target.name} is missing the kubectl.kubernetes.io/last-applied-configuration annotation which is required by kubectl apply. kubectl apply should only be used on resources created declaratively by either kubectl create --save-config or kubectl apply. The missing annotation will be patched automatically.`,
  )
}

interface Applied {
  readonly object: TreeMap
  readonly operation: string
}

/** The old object is still being deleted. */
const WAITING = 'waiting'

type Outcome = Applied | Refusal | typeof WAITING

/** Creates the new object once the old one is deleted. */
function takePlace(setting: Setting, target: Target): Outcome {
  const live = ask(setting.invocation.session, { method: 'GET', path: targetPath(target) })
  if (!isRefusal(live)) return WAITING
  if (!isNotFound(live)) return live
  const created = createMissing(setting, target)
  return isRefusal(created) ? created : { object: created, operation: 'configured' }
}

/** Without --timeout, the deadline for the deletion expires immediately. */
const tooLate = (target: Target): Refusal =>
  refuse(
    `error when applying patch:\n${goJsonOf(withNote(target.object))}\n\nto:\n${describeTarget(target)}\nfor: "${target.source}": context deadline exceeded`,
  )

/** With --force, an object whose patch is rejected is deleted and recreated. */
function byForce(setting: Setting, target: Target): Outcome {
  const { invocation, dryRun } = setting
  const deleted = ask(invocation.session, {
    method: 'DELETE',
    path: targetPath(target),
    contentType: 'application/json',
    body: deletionOf(invocation, dryRun),
  })
  return isRefusal(deleted) ? deleted : takePlace(setting, target)
}

const mayBeForced = (refusal: Refusal): boolean =>
  refusal.by === 'server' && (refusal.status.reason === 'Conflict' || refusal.status.reason === 'Invalid')

function patchLive(setting: Setting, target: Target, live: TreeMap): Outcome {
  const { invocation, dryRun, query } = setting
  warnOfMissingNote(invocation, target, live)
  const { patch, contentType } = applyPatchFor(target, live)
  if (Object.keys(patch).length === 0) return { object: live, operation: 'unchanged' }
  if (dryRun === 'client') {
    const object = applyPatch(live, patch, contentType === MERGE_PATCH ? 'merge' : 'strategic')
    return isRefusal(object) ? object : { object: object as TreeMap, operation: 'configured' }
  }
  const patched = ask(invocation.session, {
    method: 'PATCH',
    path: targetPath(target),
    query,
    contentType,
    body: patch,
  })
  if (isRefusal(patched) && invocation.flags.on('force') && mayBeForced(patched)) return byForce(setting, target)
  if (isRefusal(patched))
    return withContext(
      patched,
      `error when applying patch:\n${goJsonOf(patch)}\nto:\n${describeTarget(target)}\nfor: "${target.source}": error when patching "${target.source}": `,
    )
  return { object: patched, operation: 'configured' }
}

function applyHere(setting: Setting, target: Target): Outcome {
  const live = getTarget(setting.invocation.session, target)
  if (!isRefusal(live)) return patchLive(setting, target, live)
  if (!isNotFound(live))
    return withContext(
      live,
      `error when retrieving current configuration of:\n${describeTarget(target)}\nfrom server for: "${target.source}": `,
    )
  const created = createMissing(setting, target)
  return isRefusal(created) ? created : { object: created, operation: 'created' }
}

const CONFLICT_HELP = `
Please review the fields above--they currently have other managers. Here
are the ways you can resolve this warning:
* If you intend to manage all of these fields, please re-run the apply
  command with the \`--force-conflicts\` flag.
* If you do not intend to manage all of the fields, please edit your
  manifest to remove references to the fields that should keep their
  current managers.
* You may co-own fields by updating your manifest to match the existing
  value; in this case, you'll become the manager if the other manager(s)
  stop managing the field (remove it from their configuration).
See https://kubernetes.io/docs/reference/using-api/server-side-apply/#conflicts`

function applyThere({ invocation, query }: Setting, target: Target): Applied | Refusal {
  const { flags, session } = invocation
  const apply = (): TreeMap | Refusal =>
    ask(session, {
      method: 'PATCH',
      path: targetPath(target, flags.text('subresource') || undefined),
      query: { ...query, force: String(flags.on('force-conflicts')) },
      contentType: 'application/apply-patch+yaml',
      body: target.object,
    })
  const applied = apply()
  if (!isRefusal(applied)) {
    const migration = { session, target, manager: query.fieldManager ?? '', query }
    return { object: migrated(migration, applied, apply), operation: 'serverside-applied' }
  }
  const conflict = applied.by === 'server' && applied.status.reason === 'Conflict'
  return conflict ? refuse(`${messageOf(applied)}${CONFLICT_HELP}`) : applied
}

function applyOne(setting: Setting, target: Target): Outcome {
  const generateName = treeAt(target.object, 'metadata', 'generateName')
  if (target.name === '' && typeof generateName === 'string' && generateName)
    return refuse(`from ${generateName}: cannot use generate name with apply`)
  return setting.invocation.flags.on('server-side') ? applyThere(setting, target) : applyHere(setting, target)
}

function sideProblem({ flags }: Invocation, dryRun: DryRun): Refusal | undefined {
  if (flags.on('force-conflicts') && !flags.on('server-side'))
    return refuse('--force-conflicts only works with --server-side')
  if (dryRun === 'client' && flags.on('server-side'))
    return refuse("--dry-run=client doesn't work with --server-side (did you mean --dry-run=server instead?)")
  if (flags.on('force') && flags.on('server-side')) return refuse('--force cannot be used with --server-side')
  if (flags.on('force') && dryRun === 'server') return refuse('--dry-run=server cannot be used with --force')
  return flags.on('all') && flags.text('selector')
    ? refuse('cannot set --all and --selector at the same time')
    : undefined
}

function selectionProblem(invocation: Invocation, applySet: Target | undefined): Refusal | undefined {
  const { flags } = invocation
  if (!flags.on('prune')) return undefined
  if (flags.on('force')) return refuse('--force cannot be used with --prune')
  if (applySet) return applySetConflict(invocation)
  if (!flags.on('all') && !flags.text('selector'))
    return refuse(
      'all resources selected for prune without explicitly passing --all. To prune all resources, pass the --all flag. If you did not mean to prune all resources, specify a label selector',
    )
  return flags.on('server-side')
    ? refuse("--prune is in alpha and doesn't currently work on objects created by server-side apply")
    : undefined
}

function problemWith(invocation: Invocation, dryRun: DryRun, applySet: Target | undefined): Refusal | undefined {
  const { flags } = invocation
  return (
    sideProblem(invocation, dryRun) ??
    (applySet && applySetProblem(invocation, applySet)) ??
    selectionProblem(invocation, applySet) ??
    (flags.text('subresource') && !flags.on('server-side')
      ? refuse('--subresource can only be specified for --server-side')
      : undefined)
  )
}

const CASCADE = ['background', 'foreground', 'orphan', 'true', 'false']

export const cascadeProblem = (value: string): Refusal | undefined =>
  CASCADE.includes(value)
    ? undefined
    : refuse(`invalid cascade value (${value}). Must be "background", "foreground", or "orphan"`)

/** Requires exactly one of -f and -k. */
export function filenameProblem({ flags }: Invocation): Refusal | undefined {
  const [files, kustomize] = [flags.list('filename'), flags.text('kustomize')]
  if (files.length === 0 && !kustomize) return refuse('must specify one of -f and -k')
  return files.length > 0 && kustomize ? refuse('only one of -f or -k can be specified') : undefined
}

const ALLOWED_KIND = /^[^/]*\/[^/]+\/[^/]+$/

function pruneProblem(invocation: Invocation): Refusal | undefined {
  const allowed = invocation.flags.on('prune') ? invocation.flags.list('prune-allowlist') : []
  if (allowed.length === 0) return undefined
  const wrong = allowed.find((text) => !ALLOWED_KIND.test(text))
  if (wrong) return refuse(`invalid GroupVersionKind format: ${wrong}, please follow <group/version/kind>`)
  const kinds = kindsToPrune(invocation)
  return isRefusal(kinds) ? kinds : undefined
}

function run(invocation: Invocation): Ending {
  const { flags, session } = invocation
  const dryRun = dryRunOf(session, flags)
  if (isRefusal(dryRun)) return dryRun
  const { args, path } = invocation
  const applySet = args.length > 0 ? undefined : applySetOf(invocation)
  if (isRefusal(applySet)) return applySet
  const problem =
    (args.length > 0 ? usageRefusal(path, `Unexpected args: [${args.join(' ')}]`) : filenameProblem(invocation)) ??
    problemWith(invocation, dryRun, applySet) ??
    cascadeProblem(flags.text('cascade')) ??
    pruneProblem(invocation)
  if (problem) return problem
  const fieldValidation = fieldValidationOf(flags)
  if (isRefusal(fieldValidation)) return fieldValidation
  return applyAll(invocation, { dryRun, fieldValidation, done: 0, refusals: [], uids: [], namespaces: [] })
}

/** The progress of an apply. It is suspended only while --force waits for a deletion. */
interface Walk extends Visited {
  readonly dryRun: DryRun
  readonly fieldValidation: string
  readonly done: number
  readonly refusals: readonly Refusal[]
  /** The deadline, set while waiting for a deletion. */
  readonly until?: Millis
  /** Saved because standard input can be read only once. */
  readonly stdin?: FileContent
}

function goFurther(invocation: Invocation, { stdin = '', ...walk }: Walk): Ending {
  const { session } = invocation
  return applyAll({ ...invocation, session: { ...session, client: { ...session.client, stdin } } }, walk)
}

const textsOf = (...texts: readonly unknown[]): readonly string[] =>
  texts.filter((text): text is string => typeof text === 'string' && text !== '')

function applyAll(invocation: Invocation, walk: Walk): Ending {
  const { flags, session } = invocation
  const { dryRun, fieldValidation } = walk
  const plan = planTargets(session, {
    args: [],
    ...filesOf(flags),
    labelSelector: flags.text('selector'),
    check: validator(session, fieldValidation),
  })
  if (isRefusal(plan)) return plan
  if (plan.is !== 'targets') return refuse('no objects passed to apply')
  const refusals: Refusal[] = walk.done > 0 || walk.until ? [...walk.refusals] : [...plan.refusals]
  if (refusals.length === 0 && plan.targets.length === 0) return refuse('no objects passed to apply')
  const together = inApplySet(invocation, plan.targets, dryRun)
  if (isRefusal(together)) return together
  const { targets, applySet } = together
  const serverSide = flags.on('server-side')
  const manager = serverSide && !flags.given('field-manager') ? { fieldManager: 'kubectl' } : managerOf(flags)
  const query = { ...(dryRun === 'server' && { dryRun: 'All' }), ...manager, fieldValidation }
  const printers = new Map<string, Printer | Refusal>()
  const setting = { invocation, dryRun, query }
  let visited: Visited = walk
  for (const [index, target] of targets.entries()) {
    if (index < walk.done) continue
    const isAwaited = index === walk.done && walk.until !== undefined
    const outcome = isAwaited ? takePlace(setting, target) : applyOne(setting, target)
    const { now, stdin = '' } = session.client
    const until = (isAwaited ? walk.until : undefined) ?? now + flags.number('timeout')
    if (outcome === WAITING && now < until)
      return goOn({ ...walk, ...visited, done: index, refusals, until, stdin }, 1000)
    const applied = outcome === WAITING ? tooLate(target) : outcome
    const refusal = isRefusal(applied) ? applied : printApplied(invocation, printers, applied, dryRun)
    if (refusal) refusals.push(refusal)
    const uid = isRefusal(applied) ? undefined : treeAt(applied.object, 'metadata', 'uid')
    visited = {
      uids: [...visited.uids, ...textsOf(uid)],
      namespaces: [...new Set([...visited.namespaces, ...textsOf(target.namespace)])],
    }
  }
  if (refusals.length > 0 || !flags.on('prune')) return severalRefusals(togetherFirst(refusals, plan.refusals.length))
  return applySet ? pruneApplySet(invocation, applySet, visited.uids, dryRun) : prune(invocation, dryRun, visited)
}

interface Together {
  readonly targets: readonly Target[]
  readonly applySet?: ApplySet
}

/** With --applyset, labels the objects as members and updates the ApplySet parent before they are applied. */
function inApplySet(invocation: Invocation, targets: readonly Target[], dryRun: DryRun): Together | Refusal {
  const parent = applySetOf(invocation)
  if (!parent || isRefusal(parent)) return parent ?? { targets }
  const ours = targets.map((target) => marked(target, parent))
  const refusal = ours.find(isRefusal)
  const applySet = refusal ?? openApplySet(invocation, parent, targets, dryRun)
  return isRefusal(applySet) ? applySet : { targets: ours as readonly Target[], applySet }
}

/** Aggregates the manifest read errors into one if other errors follow. */
function togetherFirst(refusals: readonly Refusal[], unread: number): readonly Refusal[] {
  if (unread < 2 || unread === refusals.length) return refusals
  const messages = refusals.slice(0, unread).map(messageOf)
  return [refuse(`[${messages.join(', ')}]`), ...refusals.slice(unread)]
}

/** Keeps one printer per operation, so that documents are separated. */
function printApplied(
  { flags, session }: Invocation,
  printers: Map<string, Printer | Refusal>,
  { object, operation }: Applied,
  dryRun: DryRun,
): Refusal | undefined {
  const key = flags.text('output') || flags.text('template') ? '' : operation
  const printer = printers.get(key) ?? printerFor(session, flags, { operation: `${operation}${dryRunSuffix(dryRun)}` })
  printers.set(key, printer)
  return isRefusal(printer) ? printer : printer.print(object)
}

export const applyCommand: Command = {
  name: 'apply',
  usage: '(-f FILENAME | -k DIRECTORY)',
  short: 'Apply a configuration to a resource by file name or stdin',
  group: 'Advanced Commands',
  help: 'Create or update objects so that they match the manifests.',
  examples: [
    'kubectl apply -f deployment.yaml',
    'cat pod.yaml | kubectl apply -f -',
    'kubectl apply --server-side -f app/',
  ],
  flags: {
    ...ALL_FLAG,
    applyset: {
      kind: 'string',
      hidden: true,
      switchedBy: 'KUBECTL_APPLYSET',
      help: 'The ApplySet parent object, as TYPE/NAME. Requires --prune.',
    },
    cascade: {
      kind: 'string',
      default: 'background',
      alone: 'background',
      help: 'Cascading deletion policy for dependents: background, orphan or foreground.',
    },
    ...changeFlags('kubectl-client-side-apply'),
    ...FILENAME_FLAGS('A file, directory or - with the objects to apply.'),
    force: { kind: 'bool', help: 'Delete and recreate an object if the patch is rejected.' },
    'force-conflicts': { kind: 'bool', help: 'With --server-side, take fields over from other managers.' },
    'grace-period': {
      kind: 'int',
      default: '-1',
      help: 'Termination grace period in seconds for objects that are deleted.',
    },
    'openapi-patch': { kind: 'bool', default: 'true', help: 'Use the schema of the server to compute differences.' },
    overwrite: {
      kind: 'bool',
      default: 'true',
      help: 'Resolve conflicts with the live object in favor of the manifest.',
    },
    prune: { kind: 'bool', help: 'Delete previously applied objects that are no longer in the manifests.' },
    'prune-allowlist': { kind: 'stringArray', help: 'Kinds, as group/version/kind, that --prune may delete.' },
    ...SELECTOR_FLAG,
    ...SUBRESOURCE_FLAG,
    'server-side': { kind: 'bool', help: 'Use server-side apply, which tracks field ownership.' },
    timeout: { kind: 'duration', default: '0s', help: 'How long to wait for deletions.' },
    ...VALIDATE_FLAG,
    wait: { kind: 'bool', help: 'Wait until deleted objects are gone.' },
  },
  commands: [editLastApplied, setLastApplied, viewLastApplied],
  run,
  follow: (invocation, progress) => goFurther(invocation, progress as Walk),
}
