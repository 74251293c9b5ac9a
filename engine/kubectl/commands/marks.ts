/**
 * The shared implementation of `kubectl label` and `kubectl annotate`. `KEY=VALUE` sets a key, `KEY-` removes it, and
 * changing an existing value requires --overwrite.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/cmd/{label,annotate}
 */
import { isMap, sortedKeysOf, type Tree, type TreeMap, treeAt, withoutKey, withTreeAt } from '../../std/tree.ts'
import type { Command, Ending, Invocation } from '../command.ts'
import { typeThenNames } from '../complete-values.ts'
import {
  ALL_FLAG,
  ALL_NAMESPACES_FLAG,
  changeFlags,
  FIELD_SELECTOR_FLAG,
  LOCAL_FLAG,
  RECORD_FLAG,
  SELECTOR_FLAG,
} from '../flag-groups.ts'
import { type Changes, splitPairs } from '../pairs.ts'
import { type DryRun, dryRunOf, dryRunSuffix, type Printer, printerFor } from '../printers/output.ts'
import { isRefusal, type Refusal, refuse, severalRefusals } from '../refusal.ts'
import { ask, say } from '../session.ts'
import { mergeDiff } from '../strategic-diff.ts'
import { FILENAME_FLAGS, filesOf, planTargets, type Target, targetPath, visitObjects } from '../targets.ts'
import { managerOf } from './create/generator.ts'

export interface Marks {
  readonly verb: 'label' | 'annotate'
  readonly noun: 'label' | 'annotation'
  readonly field: 'labels' | 'annotations'
  /** The file name used in example messages. */
  readonly exampleFile: string
  readonly parse: (pairs: readonly string[]) => Changes | Refusal
  /** Returns an error if a key already has a different value. Skipped with --overwrite. */
  readonly taken: (marks: TreeMap, set: Changes['set']) => Refusal | undefined
  /** The operation to print, such as `labeled`. Undefined if nothing changes; no patch is sent then. */
  readonly deed: (marks: TreeMap, changes: Changes) => string | undefined
  /** All objects share one printer, so -o yaml separates them as documents. */
  readonly isOneStream?: true
  /** The message for a key to remove that does not exist. */
  readonly missing?: (key: string) => string
}

interface Task {
  readonly invocation: Invocation
  readonly marks: Marks
  readonly changes: Changes
  readonly dryRun: DryRun
  readonly single: boolean
  readonly printer: (operation: string) => Printer | Refusal
}

function marksOf(object: TreeMap, field: Marks['field']): TreeMap {
  const marks = treeAt(object, 'metadata', field)
  return isMap(marks) ? marks : {}
}

function marked(object: TreeMap, { marks, changes, invocation }: Task): TreeMap {
  const after: Record<string, Tree> = { ...marksOf(object, marks.field), ...changes.set }
  for (const key of changes.remove) delete after[key]
  const version = invocation.flags.text('resource-version')
  const changed = withTreeAt(object, ['metadata', marks.field], after) as TreeMap
  return version ? (withTreeAt(changed, ['metadata', 'resourceVersion'], version) as TreeMap) : changed
}

function list({ invocation, marks, single }: Task, { resource, name }: Target, object: TreeMap): undefined {
  const all = marksOf(object, marks.field)
  const heading = single ? '' : `Listing ${marks.field} for ${resource.kind}.${resource.group}/${name}:\n`
  const lines = sortedKeysOf(all).map((key) => `${single ? '' : ' '}${key}=${String(all[key])}\n`)
  say(invocation.session, heading + lines.join(''))
}

function send({ invocation, dryRun }: Task, target: Target, object: TreeMap): TreeMap | Refusal {
  const { flags, session } = invocation
  const isVersioned = flags.text('resource-version') !== ''
  const before = isVersioned
    ? { ...target.object, metadata: withoutKey(target.object.metadata as TreeMap, 'resourceVersion') }
    : target.object
  return ask(session, {
    method: 'PATCH',
    path: targetPath(target),
    query: { ...(dryRun === 'server' && { dryRun: 'All' }), ...managerOf(flags) },
    contentType: 'application/merge-patch+json',
    body: mergeDiff(before, object),
  })
}

function markOne(task: Task, target: Target): Refusal | undefined {
  const { invocation, marks, changes, dryRun } = task
  const { flags, session } = invocation
  const before = marksOf(target.object, marks.field)
  const isHere = dryRun === 'client' || flags.on('local') || flags.on('list')
  if (!isHere && marks.missing) for (const key of changes.remove) if (!(key in before)) say(session, marks.missing(key))
  const problem = flags.on('overwrite') ? undefined : marks.taken(before, changes.set)
  if (problem) return problem
  const deed = marks.deed(before, changes)
  const object = deed === undefined ? target.object : marked(target.object, task)
  if (flags.on('list')) return list(task, target, object)
  const after = isHere || deed === undefined ? object : send(task, target, object)
  if (isRefusal(after)) return after
  const printer = task.printer(`${deed ?? `not ${marks.verb}ed`}${dryRunSuffix(dryRun)}`)
  return isRefusal(printer) ? printer : printer.print(after)
}

function localProblem(resources: readonly string[], hasFiles: boolean, file: string, dryRun: DryRun) {
  if (dryRun === 'server') return refuse('cannot specify --local and --dry-run=server - did you mean --dry-run=client?')
  const example = `-f ${file}.yaml or --filename=${file}.json`
  if (resources.length > 0) return refuse(`can only use local files by ${example} when --local=true is set`)
  return hasFiles ? undefined : refuse(`one or more files must be specified as ${example}`)
}

function problemWith({ invocation, marks, changes, dryRun }: Task, resources: readonly string[]): Refusal | undefined {
  const { flags } = invocation
  const hasFiles = flags.list('filename').length > 0 || flags.text('kustomize') !== ''
  if (marks.verb === 'label' && flags.on('list') && flags.text('output'))
    return refuse('--list and --output may not be specified together')
  for (const selector of ['selector', 'field-selector'])
    if (flags.on('all') && flags.text(selector)) return refuse(`cannot set --all and --${selector} at the same time`)
  const problem = flags.on('local') ? localProblem(resources, hasFiles, marks.exampleFile, dryRun) : undefined
  if (problem) return problem
  if (!flags.on('local') && resources.length === 0 && !hasFiles)
    return refuse('one or more resources must be specified as <resource> <name> or <resource>/<name>')
  const isIdle = Object.keys(changes.set).length + changes.remove.length === 0 && !flags.on('list')
  return isIdle ? refuse(`at least one ${marks.noun} update is required`) : undefined
}

function printers(marks: Marks, { flags, session }: Invocation): Task['printer'] {
  let first: Printer | Refusal | undefined
  return (operation) => {
    if (!marks.isOneStream) return printerFor(session, flags, { operation })
    first ??= printerFor(session, flags, { operation })
    return first
  }
}

function run(marks: Marks, invocation: Invocation): Ending {
  const { args, flags, session } = invocation
  const dryRun = dryRunOf(session, flags)
  if (isRefusal(dryRun)) return dryRun
  const print = printers(marks, invocation)
  const whole = marks.isOneStream && print(`${marks.verb}d${dryRunSuffix(dryRun)}`)
  if (isRefusal(whole)) return whole
  const split = splitPairs(args, marks.noun)
  if (isRefusal(split)) return split
  const changes = marks.parse(split.pairs)
  if (isRefusal(changes)) return changes
  const task: Task = { invocation, marks, changes, dryRun, single: false, printer: print }
  const problem = problemWith(task, split.resources)
  if (problem) return problem
  const local = flags.on('local')
  const plan = planTargets(session, {
    args: split.resources,
    ...filesOf(flags),
    // Selectors do not apply with --local.
    ...(!local && { labelSelector: flags.text('selector'), fieldSelector: flags.text('field-selector') }),
    typeMeansAll: flags.on('all'),
    allNamespaces: flags.on('all-namespaces'),
    local,
  })
  if (isRefusal(plan)) return plan
  const single = plan.is === 'targets' && plan.single
  if (flags.text('resource-version') && !single)
    return refuse('--resource-version may only be used with a single resource')
  return severalRefusals(
    visitObjects(session, plan, { local, latest: !local }, (target) => markOne({ ...task, single }, target)),
  )
}

export const markCommand = (marks: Marks): Command => ({
  name: marks.verb,
  usage: '[--overwrite] (-f FILENAME | TYPE NAME) KEY_1=VAL_1 ... KEY_N=VAL_N [--resource-version=version]',
  short: `Update the ${marks.field} on a resource`,
  group: 'Settings Commands',
  examples: [`kubectl ${marks.verb} pods web tier=front`, `kubectl ${marks.verb} pods web tier-`],
  flags: {
    ...ALL_FLAG,
    ...ALL_NAMESPACES_FLAG,
    ...changeFlags(`kubectl-${marks.verb}`),
    ...FIELD_SELECTOR_FLAG,
    ...FILENAME_FLAGS(`A file, directory or - with the objects to ${marks.verb}.`),
    list: { kind: 'bool', help: `Show the ${marks.field}.` },
    ...LOCAL_FLAG,
    overwrite: { kind: 'bool', help: `Replace ${marks.field} that have another value.` },
    ...RECORD_FLAG,
    'resource-version': { kind: 'string', help: 'Only if the object still has this version.' },
    ...SELECTOR_FLAG,
  },
  run: (invocation) => run(marks, invocation),
  complete: typeThenNames,
})
