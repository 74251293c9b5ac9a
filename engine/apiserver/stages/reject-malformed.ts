/** Reports a parse error from the HTTP layer, after the request has been authorized. */
import type { Stage } from '../request-context.ts'

export const rejectMalformed: Stage = (ctx) => ctx.request.parseError ?? ctx
