/**
 * The authorization stage. Trusted components skip it until the RBAC objects are first accessed and so could have been
 * changed. Built-in kubelets always skip it.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/endpoints/filters/authorization.go
 */

import type { Store } from '../../etcd/store.ts'
import { getNamed } from '../../std/sorted.ts'
import type { Request } from '../request.ts'
import type { Stage } from '../request-context.ts'
import { runAuthorizer } from './authorization-filter.ts'

export const skipsAuthorization = ({ trusted, user }: Request, { collections }: Store): boolean =>
  trusted === true &&
  (user.groups[0] === 'system:nodes' || !getNamed(collections, 'clusterroles.rbac.authorization.k8s.io'))

export const authorize: Stage = (ctx, server, at) =>
  skipsAuthorization(ctx.request, server.store) ? ctx : runAuthorizer(ctx, server, at)
