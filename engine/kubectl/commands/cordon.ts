/**
 * `kubectl cordon` and `uncordon`: mark a Node as unschedulable or schedulable.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/cmd/drain
 */
import { jsonAtPath } from '../../std/json-value.ts'
import type { Command, CommandResult, Invocation } from '../command.ts'
import { objectNames } from '../complete-values.ts'
import { combineErrors, isKubectlError, type KubectlError, kubectlError, messageOf, usageError } from '../errors.ts'
import { SELECTOR_FLAG } from '../flag-groups.ts'
import { DRY_RUN_FLAG, type DryRun, dryRunOf, dryRunSuffix } from '../printers/output.ts'
import { DEFAULT_CHUNK_SIZE, findObjects, type Target, targetPath } from '../resource-builder.ts'
import { ACCEPT_TYPED, requestObject, writeStdout } from '../session.ts'

export function resolveNodes(
  { args, flags, path, session }: Invocation,
  verb: string,
): readonly Target[] | KubectlError {
  const selector = flags.text('selector')
  if (args.length === 0 && !selector) return usageError(path, `USAGE: ${verb} NODE [flags]`)
  if (args.length > 0 && selector) return usageError(path, 'cannot specify both a node name and a --selector option')
  const targets: Target[] = []
  for (const arg of selector ? ['nodes'] : args) {
    const found = selector
      ? findObjects(session, { args: [arg], typeIsKnown: true, labelSelector: selector, limit: DEFAULT_CHUNK_SIZE })
      : findObjects(session, { args: [arg], defaultType: 'nodes' })
    if (isKubectlError(found)) return found
    if (found.errors[0]) return found.errors[0]
    targets.push(...found.targets)
  }
  return targets
}

/** Patches spec.unschedulable unless it already has the desired value. */
export function setUnschedulable(
  { session }: Invocation,
  node: Target,
  unschedulable: boolean,
  dryRun: DryRun,
): KubectlError | undefined {
  const current = jsonAtPath(node.object, 'spec', 'unschedulable') === true
  const operation = unschedulable ? 'cordoned' : 'uncordoned'
  if (current === unschedulable) {
    writeStdout(session, `node/${node.name} already ${operation}${dryRunSuffix(dryRun)}\n`)
    return undefined
  }
  if (dryRun !== 'client') {
    const patched = requestObject(session, {
      method: 'PATCH',
      path: targetPath(node),
      query: { ...(dryRun === 'server' && { dryRun: 'All' }) },
      accept: ACCEPT_TYPED,
      contentType: 'application/strategic-merge-patch+json',
      body: { spec: { unschedulable: unschedulable || null } },
    })
    if (isKubectlError(patched))
      return kubectlError(
        `unable to ${unschedulable ? 'cordon' : 'uncordon'} node "${node.name}": ${messageOf(patched)}`,
      )
  }
  writeStdout(session, `node/${node.name} ${operation}${dryRunSuffix(dryRun)}\n`)
  return undefined
}

function runCordonOrUncordon(invocation: Invocation, unschedulable: boolean): CommandResult {
  const dryRun = dryRunOf(invocation.session, invocation.flags)
  if (isKubectlError(dryRun)) return dryRun
  const nodes = resolveNodes(invocation, unschedulable ? 'cordon' : 'uncordon')
  if (isKubectlError(nodes)) return nodes
  return combineErrors(
    nodes.map((node) => setUnschedulable(invocation, node, unschedulable, dryRun)).filter(isKubectlError),
  )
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
  run: (invocation) => runCordonOrUncordon(invocation, true),
  complete: nodeNames,
}

export const uncordonCommand: Command = {
  name: 'uncordon',
  usage: 'NODE',
  short: 'Mark node as schedulable',
  group: 'Cluster Management Commands',
  examples: ['kubectl uncordon node-1'],
  flags: { ...DRY_RUN_FLAG, ...SELECTOR_FLAG },
  run: (invocation) => runCordonOrUncordon(invocation, false),
  complete: nodeNames,
}
