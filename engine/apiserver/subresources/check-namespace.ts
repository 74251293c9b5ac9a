/**
 * Applies NamespaceLifecycle to bindings, evictions and token requests, which a terminating namespace rejects. Trusted
 * requests, which come from built-in components, are not checked.
 */
import { isStatus } from '../../api/status.ts'
import { admitNamespaceLifecycle } from '../admission/namespace-lifecycle.ts'
import type { Stage } from '../request-context.ts'

export const checkNamespaceActive: Stage = (ctx) => {
  if (ctx.request.trusted) return ctx
  const found = admitNamespaceLifecycle({ ...ctx, old: undefined })
  return isStatus(found) ? found : ctx
}
