/**
 * A helper for mutating admission plugins that replaces the spec of the Pod being admitted. It returns the same request
 * context if the spec is unchanged.
 */
import type { KubeObject } from '../../api/object.ts'
import type { Pod, PodSpec } from '../../api/types.generated.ts'
import type { RequestContext } from '../request-context.ts'

export const withSpec = (ctx: RequestContext, spec: PodSpec): RequestContext =>
  spec === (ctx.object as Pod).spec ? ctx : { ...ctx, object: { ...ctx.object!, spec } as KubeObject }
