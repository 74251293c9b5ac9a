/**
 * The API server: a request comes in, the next server and a response go out. Which stages a request goes through is said in plans.ts,
 * and for what is not simply an object of its kind in doors/.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/server/handler.go
 * Left out: flow control (API priority and fairness), audit.
 */
import { lookedAt } from './bootstrap/look.ts'
import { dispatch } from './dispatch.ts'
import type { Request, Response } from './request.ts'
import type { ApiServer, AtServer } from './server.ts'

export const handle = (server: ApiServer, request: Request, at: AtServer): readonly [ApiServer, Response] =>
  dispatch(request.trusted ? server : lookedAt(server, request, at), request, at)
