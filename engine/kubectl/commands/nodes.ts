/**
 * `kubectl cordon` and `uncordon`: mark a Node as unschedulable or schedulable.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/cmd/drain
 */
import { treeAt } from '../../std/tree.ts'
import type { Command, Ending, Invocation } from '../command.ts'
import { objectNames } from '../complete-values.ts'
import { SELECTOR_FLAG } from '../flag-groups.ts'
import { DRY_RUN_FLAG, type DryRun, dryRunOf, dryRunSuffix } from '../printers/output.ts'
import { isRefusal, messageOf, type Refusal, refuse, severalRefusals, usageRefusal } from '../refusal.ts'
import { ACCEPT_TYPED, ask, say } from '../session.ts'
import { CHUNK, findObjects, type Target, targetPath } from '../targets.ts'

export function nodesMeant({ args, flags, path, session }: Invocation, verb: string): readonly Target[] | Refusal {
  const selector = flags.text('selector')
  if (args.length === 0 && !selector) return usageRefusal(path, `USAGE: ${verb} NODE [flags]`)
  if (args.length > 0 && selector) return usageRefusal(path, 'cannot specify both a node name and a --selector option')
  const targets: Target[] = []
  for (const arg of selector ? ['nodes'] : args) {
    const found = selector
      ? findObjects(session, { args: [arg], typeIsKnown: true, labelSelector: selector, limit: CHUNK })
      : findObjects(session, { args: [arg], defaultType: 'nodes' })
    if (isRefusal(found)) return found
    if (found.refusals[0]) return found.refusals[0]
    targets.push(...found.targets)
  }
  return targets
}

/** Patches spec.unschedulable unless it already has the desired value. */
export function mark(
  { session }: Invocation,
  node: Target,
  unschedulable: boolean,
  dryRun: DryRun,
): Refusal | undefined {
  const is = treeAt(node.object, 'spec', 'unschedulable') === true
  const word = unschedulable ? 'cordoned' : 'uncordoned'
  if (is === unschedulable) {
    say(session, `node/${node.name} already ${word}${dryRunSuffix(dryRun)}\n`)
    return undefined
  }
  if (dryRun !== 'client') {
    const patched = ask(session, {
      method: 'PATCH',
      path: targetPath(node),
      query: { ...(dryRun === 'server' && { dryRun: 'All' }) },
      accept: ACCEPT_TYPED,
      contentType: 'application/strategic-merge-patch+json',
      body: { spec: { unschedulable: unschedulable || null } },
    })
    if (isRefusal(patched))
      return refuse(`unable to ${unschedulable ? 'cordon' : 'uncordon'} node "${node.name}": ${messageOf(patched)}`)
  }
  say(session, `node/${node.name} ${word}${dryRunSuffix(dryRun)}\n`)
  return undefined
}

function runMark(invocation: Invocation, unschedulable: boolean): Ending {
  const dryRun = dryRunOf(invocation.session, invocation.flags)
  if (isRefusal(dryRun)) return dryRun
  const nodes = nodesMeant(invocation, unschedulable ? 'cordon' : 'uncordon')
  if (isRefusal(nodes)) return nodes
  return severalRefusals(nodes.map((node) => mark(invocation, node, unschedulable, dryRun)).filter(isRefusal))
}

export const nodeNames = (invocation: Invocation): readonly string[] =>
  invocation.args.length === 0 ? objectNames(invocation, 'nodes') : []

export const cordonCommand: Command = {
  name: 'cordon',
  usage: 'NODE',
  short: 'Mark node as unschedulable',
  group: 'Cluster Management Commands',
  examples: ['kubectl cordon node-1'],
  flags: { ...DRY_RUN_FLAG, ...SELECTOR_FLAG },
  run: (invocation) => runMark(invocation, true),
  complete: nodeNames,
}

export const uncordonCommand: Command = {
  name: 'uncordon',
  usage: 'NODE',
  short: 'Mark node as schedulable',
  group: 'Cluster Management Commands',
  examples: ['kubectl uncordon node-1'],
  flags: { ...DRY_RUN_FLAG, ...SELECTOR_FLAG },
  run: (invocation) => runMark(invocation, false),
  complete: nodeNames,
}
