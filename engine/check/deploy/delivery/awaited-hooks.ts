/**
 * Finds init containers that wait for a Job which the tool creates only after the Pods are ready. The images that do such waiting are
 * not simulated, so their commands are read.
 */
import type { Container } from '../../../api/types.generated.ts'
import { hookFailedRule } from '../../findings/cluster/hook-failed.ts'
import { createFinding } from '../../findings/rule.ts'
import type { DeliveryStep, ToolName } from '../../model/applications/delivery.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { type FieldPath, isBuiltIn, locationIn, nameOf, titleOf } from '../../model/objects/identity.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { isBatchWorkload, type Workload } from '../../model/objects/workload.ts'
import { manifestsWrittenBy } from './order.ts'

interface AwaitedHook {
  readonly hook: Manifest
  readonly container: string
  readonly path: FieldPath
}

/** The words of a command that waits for a Job, with its variables expanded. Any other command has none. */
function wordsOfJobWait({ image = '', command = [], args = [], env = [] }: Container): readonly string[] {
  const written = [...command, ...args].join(' ')
  const waits = /\b(wait|until|while)(\b|_)/.test(`${image} ${written}`)
  if (!waits || !/(^|[\s/"'])jobs?\b/.test(written)) return []
  const values = new Map(env.map(({ name, value }) => [name, value]))
  const words = written.split(/[^\w.-]+/)
  return words.map((word) => values.get(word) ?? word)
}

/** The Jobs among `hooks` that an init container waits for. A sidecar does not hold its Pod back. */
export const hooksAwaitedBy = ({ spec, specPath }: Workload, hooks: readonly Manifest[]): readonly AwaitedHook[] =>
  (spec.initContainers ?? []).flatMap((container, index) => {
    const words = container.restartPolicy === 'Always' ? [] : wordsOfJobWait(container)
    const path = [...specPath, 'initContainers', index, container.args ? 'args' : 'command']
    return hooks
      .filter((hook) => isBuiltIn(hook, 'Job') && words.some((word) => word === nameOf(hook)))
      .map((hook) => ({ hook, container: container.name, path }))
  })

/** Whether the tool runs the step only once the Pods are ready, if it waits at all. */
export const isLateHook = (step: DeliveryStep): step is Extract<DeliveryStep, { readonly type: 'hook' }> =>
  step.type === 'hook' && ['post-install', 'PostSync'].includes(step.hookPhase)

/** The workloads that these steps wait for. Those of the helm command have no wait, but any user may add --wait. */
export function workloadsAwaitedIn(steps: readonly DeliveryStep[], tool: ToolName): readonly Workload[] {
  const awaitedType = tool === 'Helm' ? 'apply' : 'wait'
  const awaited = steps.flatMap(({ type, manifests }) => (type === awaitedType ? manifests : []))
  return indexManifests(awaited).workloads.filter((workload) => workload.replicas > 0 && !isBatchWorkload(workload))
}

export function awaitedHookFindings(steps: readonly DeliveryStep[], tool: ToolName): readonly Finding[] {
  return steps.flatMap((step, index) => {
    if (!isLateHook(step)) return []
    const earlier = steps.slice(0, index)
    const existing = new Set(manifestsWrittenBy(earlier).map(titleOf))
    const hooks = step.manifests.filter((hook) => isBuiltIn(hook, 'Job') && !existing.has(titleOf(hook)))
    if (hooks.length === 0) return []
    return workloadsAwaitedIn(earlier, tool).flatMap((workload) =>
      hooksAwaitedBy(workload, hooks).map(({ hook, container, path }) =>
        createFinding(hookFailedRule, locationIn(workload.manifest, path), {
          type: 'waits-for-later-hook',
          tool,
          container,
          hookPhase: step.hookPhase,
          target: titleOf(hook),
        }),
      ),
    )
  })
}
