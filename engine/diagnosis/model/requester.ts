/** Who sends a request, as a binding would name it. */

import { SERVICE_ACCOUNT } from '../../apiserver/implicit-groups.ts'
import type { AccessRequest, RbacSubject } from '../causes/refusals/authorization.ts'

export function requesterOf({ user, userGroups = [] }: Pick<AccessRequest, 'user' | 'userGroups'>): RbacSubject {
  const [, namespace, name] = SERVICE_ACCOUNT.exec(user) ?? []
  if (namespace && name) return { kind: 'ServiceAccount', name, namespace }
  const group = userGroups.findLast((one) => one !== 'system:authenticated') ?? userGroups[0]
  return user === '' && group ? { kind: 'Group', name: group } : { kind: 'User', name: user }
}

/** `--as app` in place of `--as system:serviceaccount:default:app`. */
export const isAccountAsUser = (subject: RbacSubject, wanted: RbacSubject): boolean =>
  subject.kind === 'ServiceAccount' && wanted.kind === 'User' && subject.name === wanted.name
