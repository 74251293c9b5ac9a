/** Narrows the passage of a request to the gates that a figure is about, and describes the object that it carries. */

import type { KubeObject } from '#engine/api/object.ts'
import { isStatus } from '#engine/api/status.ts'
import type { Pod } from '#engine/api/types.generated.ts'
import { ADMISSION_PLUGINS } from '#engine/apiserver/admission/plugins.ts'
import { REQUEST_PHASES } from '#engine/apiserver/request-observer.ts'
import type { World } from '#engine/cluster/world.ts'
import { jsonAtPath } from '#engine/std/json-value.ts'
import { unique } from '#engine/std/lists.ts'
import { fieldPathOf } from '../field-path.ts'
import { cpuRequestOf } from '../quotas/cpu-quota.ts'
import { fieldOf, valueText } from './changes.ts'
import { consultedBy } from './consulted.ts'
import { findingsOf, type Gate, type Passage, verdictOf } from './passage.ts'
import type { HandledRequest } from './trace.ts'

export interface SentObject {
  readonly kind: string
  readonly name: string
  /** The values as they were sent and after mutating admission. Undefined if the field is not set. */
  readonly fields: readonly {
    readonly field: string
    readonly sent: string | undefined
    readonly admitted: string | undefined
  }[]
  /** The CPU that a Pod requests after mutating admission, in millicores. */
  readonly cpu: number
}

const PLUGINS = unique([
  ...ADMISSION_PLUGINS.map(({ name }) => name),
  'MutatingAdmissionPolicy',
  'MutatingAdmissionWebhook',
  'ValidatingAdmissionWebhook',
])

function pluginGate(world: World, { steps }: HandledRequest, passage: Passage, plugin: string): Gate {
  if (!PLUGINS.includes(plugin))
    throw new Error(
      `The option "gates" cannot list "${plugin}". Use one of: ${[...REQUEST_PHASES, ...PLUGINS].join(', ')}.`,
    )
  const findings = steps.filter((step) => step.plugin === plugin).flatMap((step) => findingsOf(world, step))
  return {
    phase: 'validating',
    plugin,
    findings,
    verdict: passage.plugin === plugin ? 'rejected' : verdictOf(findings),
  }
}

/**
 * `names` are phases or admission plugins, in the order in which they act. etcd follows them. Undefined if the request
 * was rejected at none of them, but elsewhere.
 */
export function focusedGates(
  world: World,
  handled: HandledRequest,
  passage: Passage,
  names: readonly string[],
): readonly Gate[] | undefined {
  const { user, namespace = 'default' } = handled.request
  const { store } = handled.steps[0]!.before
  const gates = [...names.filter((name) => name !== 'storage'), 'storage'].map((name): Gate => {
    const phase = REQUEST_PHASES.find((one) => one === name)
    const gate: Gate = phase
      ? (passage.gates.find((one) => one.phase === phase) ?? { phase, verdict: 'skipped', findings: [] })
      : pluginGate(world, handled, passage, name)
    return { ...gate, cards: consultedBy(name, store, { user, namespace }) }
  })
  const stop = gates.findIndex(({ verdict }) => verdict === 'rejected')
  if (stop < 0) return passage.code < 400 ? gates : undefined
  return gates.map((gate, index) => (index > stop ? { ...gate, verdict: 'unreached', findings: [] } : gate))
}

function textAt(object: KubeObject, path: readonly (string | number)[]): string | undefined {
  const value = jsonAtPath(object, ...path)
  return value === undefined ? undefined : valueText(value)
}

/** Undefined for a request without an object. */
export function sentObjectOf({ steps }: HandledRequest, fields: readonly string[]): SentObject | undefined {
  const mutating = steps.filter(({ phase }) => phase === 'mutating')
  const sent = mutating[0]?.before.object
  if (!sent) return undefined
  const { after } = mutating.at(-1)!
  const admitted = (isStatus(after) ? undefined : after.object) ?? sent
  return {
    kind: sent.kind,
    name: sent.metadata.name || `${sent.metadata.generateName ?? ''}…`,
    fields: fields
      .map((field) => fieldPathOf(field) ?? [field])
      .map((path) => ({
        field: fieldOf(path.filter((name) => typeof name === 'string')),
        sent: textAt(sent, path),
        admitted: textAt(admitted, path),
      })),
    cpu: admitted.kind === 'Pod' ? cpuRequestOf(admitted as Pod) : 0,
  }
}
