/**
 * The shared flow of the `kubectl set` subcommands: modify each object locally and send the difference as a strategic
 * merge patch.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/cmd/set/helper.go, pkg/polymorphichelpers/updatepodspec.go
 */

import { kindOfObject } from '../../../api/schema-table.ts'
import { typedObject, typeProblem } from '../../../api/typed.ts'
import { isList, isMap, type Tree, type TreeMap, treeAt, withTreeAt } from '../../../std/tree.ts'
import type { Invocation } from '../../command.ts'
import { CHANGE_CAUSE } from '../../flag-groups.ts'
import { goTypeOf } from '../../go-types.ts'
import { type DryRun, dryRunSuffix, type Printer, printerFor } from '../../printers/output.ts'
import { isRefusal, messageOf, type Refusal, refuse } from '../../refusal.ts'
import { ask } from '../../session.ts'
import { twoWayPatch } from '../../strategic-diff.ts'
import { type Found, filesOf, findTypedObjects, type Target, targetPath } from '../../targets.ts'
import { managerOf } from '../create/generator.ts'

/** The path of the Pod spec in each kind. */
const POD_SPEC: Readonly<Record<string, readonly string[]>> = {
  Pod: ['spec'],
  ReplicationController: ['spec', 'template', 'spec'],
  Deployment: ['spec', 'template', 'spec'],
  DaemonSet: ['spec', 'template', 'spec'],
  ReplicaSet: ['spec', 'template', 'spec'],
  StatefulSet: ['spec', 'template', 'spec'],
  Job: ['spec', 'template', 'spec'],
  CronJob: ['spec', 'jobTemplate', 'spec', 'template', 'spec'],
}

export const podSpecPath = (object: TreeMap): readonly string[] | undefined => POD_SPEC[String(object.kind)]

/** Updates an object's Pod spec. Returns an error if the kind has none. */
export function withPodSpec(object: TreeMap, change: (spec: TreeMap) => TreeMap | Refusal): TreeMap | Refusal {
  const path = podSpecPath(object)
  if (!path) return refuse(`the object is not a pod or does not have a pod template: ${goTypeOf(object)}`)
  const spec = treeAt(object, ...path)
  const changed = change(isMap(spec) ? spec : {})
  return isRefusal(changed) ? changed : (withTreeAt(object, path, changed) as TreeMap)
}

/** Matches a name against a pattern with `*` wildcards. */
export function matchesName(name: string, pattern: string): boolean {
  if (!pattern.includes('*')) return name === pattern
  const escaped = pattern.split('*').map((part) => part.replace(/[.+?^${}()|[\]\\]/g, '\\$&'))
  return new RegExp(`^${escaped.join('.*')}$`).test(name)
}

export const containersOf = (spec: TreeMap, list: 'containers' | 'initContainers'): readonly TreeMap[] => {
  const value = spec[list]
  return isList(value) ? (value as readonly TreeMap[]) : []
}

/** Updates the containers that match a pattern. Returns undefined if none matches. */
export function withContainers(
  spec: TreeMap,
  pattern: string,
  change: (container: TreeMap) => TreeMap | Refusal,
): TreeMap | Refusal | undefined {
  let found = false
  let result = spec
  for (const list of ['containers', 'initContainers'] as const) {
    const changed: Tree[] = []
    for (const container of containersOf(spec, list)) {
      const picked = matchesName(String(container.name), pattern)
      const next = picked ? change(container) : container
      if (isRefusal(next)) return next
      found ||= picked
      changed.push(next)
    }
    if (changed.length > 0) result = { ...result, [list]: changed }
  }
  return found ? result : undefined
}

/** With --record, stores the command line in the change-cause annotation. */
function recorded({ path, args, flags }: Invocation, object: TreeMap): TreeMap {
  if (!flags.given('record') || !flags.on('record')) return object
  const said = [path, ...args, ...flags.names.map((name) => `--${name}=${flags.text(name)}`)].join(' ')
  const metadata = object.metadata as TreeMap
  const annotations = { ...(metadata.annotations as TreeMap | undefined), [CHANGE_CAUSE]: said }
  return { ...object, metadata: { ...metadata, annotations } }
}

export interface ChangeOptions {
  readonly dryRun: DryRun
  /** `image updated` */
  readonly operation: string
  /** The prefix of server errors. */
  readonly failure: string
  /** Errors omit the object's name. */
  readonly isTerse?: true
  /** Print even when nothing has changed. */
  readonly always?: true
}

/**
 * The object's name in errors. With --local it uses the kind, and upstream appends a newline if the kind has a group.
 */
function named({ resource, name }: Target, local: boolean): string {
  if (!local) return `${resource.plural}/${name}`
  return resource.group ? `${resource.singular}.${resource.group}/${name}\n` : `${resource.singular}/${name}`
}

/** The decode error of a manifest that does not match its kind's schema. */
function misfit({ source, object }: Target): Refusal | undefined {
  const problem = source && typeProblem(object)
  return problem ? refuse(`unable to decode "${source}": ${problem}`) : undefined
}

/** Resolves the target objects and normalizes them as typed objects. */
export function findTyped(invocation: Invocation, resources: readonly string[]): Found | Refusal {
  const { flags, session } = invocation
  const local = flags.on('local')
  const found = findTypedObjects(session, {
    args: local ? [] : resources,
    ...filesOf(flags),
    labelSelector: local || !flags.given('selector') ? '' : flags.text('selector'),
    typeMeansAll: flags.on('all'),
    local,
    latest: !local,
  })
  if (isRefusal(found)) return found
  const [first] = [...found.refusals, ...found.targets.map(misfit).filter(isRefusal)]
  if (first) return first
  return { ...found, targets: found.targets.map((target) => ({ ...target, object: typedObject(target.object) })) }
}

/** Modifies each object, then prints or patches it. Returns the errors. */
export function changeObjects(
  invocation: Invocation,
  targets: readonly Target[],
  change: (object: TreeMap) => TreeMap | Refusal | undefined,
  options: ChangeOptions,
): readonly Refusal[] | Refusal {
  const { flags, session } = invocation
  const printer = printerFor(session, flags, {
    keepOrder: true,
    operation: `${options.operation}${dryRunSuffix(options.dryRun)}`,
  })
  if (isRefusal(printer)) return printer
  const refusals: Refusal[] = []
  for (const target of targets) {
    const changed = change(target.object)
    if (changed === undefined) continue
    const refusal = isRefusal(changed)
      ? options.isTerse
        ? changed
        : refuse(`error: ${named(target, flags.on('local'))} ${messageOf(changed)}\n`)
      : sendChange(invocation, target, typedObject(recorded(invocation, changed)), options, printer)
    if (refusal) refusals.push(refusal)
  }
  return refusals
}

function sendChange(
  { flags, session }: Invocation,
  target: Target,
  changed: TreeMap,
  options: ChangeOptions,
  printer: Printer,
): Refusal | undefined {
  const type = kindOfObject(String(changed.apiVersion), String(changed.kind))?.type
  const patch = twoWayPatch(target.object, changed, type)
  if (Object.keys(patch).length === 0 && !options.always) return undefined
  if (flags.on('local') || options.dryRun === 'client') return printer.print(changed)
  const actual = ask(session, {
    method: 'PATCH',
    path: targetPath(target),
    query: { ...(options.dryRun === 'server' && { dryRun: 'All' }), ...managerOf(flags) },
    contentType: 'application/strategic-merge-patch+json',
    body: patch,
  })
  if (isRefusal(actual)) return options.failure ? refuse(`${options.failure}${messageOf(actual)}`) : actual
  return printer.print(typedObject(actual))
}

export const LOCAL_ARGUMENTS = `error: you must specify resources by --filename when --local is set.
Example resource specifications include:
   '-f rsrc.yaml'
   '--filename=rsrc.json'`
