/**
 * The TaintNodesByCondition plugin adds the not-ready taint to new Nodes, so that no Pod is scheduled before the
 * kubelet reports Ready.
 *
 * Upstream: plugin/pkg/admission/nodetaint
 */

import type { KubeObject } from '../../api/object.ts'
import type { Node } from '../../api/types.generated.ts'
import { NOT_READY_TAINT } from '../../api/well-known-names.ts'
import type { Stage } from '../request-context.ts'
import type { AdmissionPlugin } from './admission.ts'

const NOT_READY = { key: NOT_READY_TAINT, effect: 'NoSchedule' } as const

const mutate: Stage = (ctx) => {
  const node = ctx.object as Node
  const taints = node.spec?.taints ?? []
  if (taints.some(({ key, effect }) => key === NOT_READY.key && effect === NOT_READY.effect)) return ctx
  const object = { ...node, spec: { ...node.spec, taints: [...taints, NOT_READY] } }
  return { ...ctx, object: object as KubeObject }
}

export const taintNodesByCondition: AdmissionPlugin = {
  name: 'TaintNodesByCondition',
  operations: ['create'],
  resources: ['nodes'],
  mutate,
}
