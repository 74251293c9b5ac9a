/** Opens a watch. The caller polls it for events; see ../watch.ts. */
import { isStatus } from '../../api/status.ts'
import type { Stage } from '../request-context.ts'
import { openWatch } from '../watch.ts'

const OPENED = { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Success' } as const

export const watch: Stage = (ctx, _server, env) => {
  const opened = openWatch(ctx.request, ctx.resource, ctx.store, env.now)
  return isStatus(opened) ? opened : { ...ctx, response: { code: 200, body: OPENED, watch: opened } }
}
