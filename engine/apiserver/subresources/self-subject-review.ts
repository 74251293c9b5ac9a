/**
 * SelfSubjectReview returns the authenticated user (`kubectl auth whoami`).
 *
 * Upstream: pkg/registry/authentication/selfsubjectreview
 */
import type { Draft } from '../../api/object.ts'
import { timestamp } from '../../std/time.ts'
import type { User } from '../request.ts'
import type { Stage } from '../request-context.ts'
import { authorize } from '../stages/authorize.ts'
import { rejectMalformed } from '../stages/reject-malformed.ts'
import type { SubresourceHandler } from './handler.ts'
import { decodeBodyAs, expectedKind } from './read-body.ts'

export const userInfo = ({ name, uid, groups, extra }: User): Draft => ({
  username: name,
  ...(uid && { uid }),
  ...(groups.length > 0 && { groups }),
  ...(extra && { extra }),
})

const review: Stage = (ctx, _server, env) => {
  const body = {
    kind: 'SelfSubjectReview',
    apiVersion: 'authentication.k8s.io/v1',
    metadata: { creationTimestamp: timestamp(env.now) },
    status: { userInfo: userInfo(ctx.request.user) },
  }
  return { ...ctx, response: { code: 201, body } }
}

export const selfSubjectReview: SubresourceHandler = {
  resources: ['selfsubjectreviews.authentication.k8s.io'],
  pipelines: {
    create: [
      authorize,
      rejectMalformed,
      decodeBodyAs(expectedKind('authentication.k8s.io', 'v1', 'SelfSubjectReview')),
      review,
    ],
  },
}
