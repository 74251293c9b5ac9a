/**
 * The API server's request handler: a pure function from server state and request to new state and response. It runs
 * the pipeline for the request's verb or subresource. The default objects that the request may read, such as RBAC
 * roles, are created first if they do not exist yet.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/server/handler.go
 * Left out: enforcement of API Priority and Fairness.
 */
import { ensureBootstrappedFor } from './bootstrap/on-demand.ts'
import { dispatch } from './dispatch.ts'
import type { Request, Response } from './request.ts'
import type { ApiServer, ServerContext } from './server.ts'

export const handle = (server: ApiServer, request: Request, env: ServerContext): readonly [ApiServer, Response] =>
  dispatch(ensureBootstrappedFor(server, request, env), request, env)
