/**
 * Explains the result of `can(subject, verb, resource)`, the CEL function with which a test asks about RBAC. It names
 * the bindings that grant the access.
 */

import { isAllowed } from '../../../apiserver/authorizer.ts'
import { grantsFor, ruleAllows } from '../../../apiserver/rbac.ts'
import { policyOf } from '../../../cluster/rbac-policy.ts'
import type { World } from '../../../cluster/world.ts'
import { type AccessQuery, attributesOf, isAuthorized } from '../../../conditions/functions/access.ts'
import { grantedVariantsOf } from '../../../conditions/functions/banned-access.ts'
import { bindingText, rbacName, requestText } from '../../../conditions/problems/ways-around-bans.ts'
import { joinNames } from '../../findings/wording.ts'
import type { ViolationExplanation } from './explanation.ts'

export function explainAccess(world: World, access: AccessQuery): ViolationExplanation {
  const store = policyOf(world)
  const attributes = attributesOf(store, access)
  const { kind, namespace, name } = access.subject
  const subject = `${kind} ${rbacName(namespace, name)}`
  if (isAllowed(store, attributes)) {
    const granting = grantsFor(store, attributes.user, attributes.namespace)
      .filter(({ rules }) => rules.some((rule) => ruleAllows(rule, attributes)))
      .map(({ binding }) => bindingText(binding))
    const message = `${subject} can ${requestText(attributes)}`
    if (granting.length === 0)
      return { message: `${message}, without RBAC: it is a node or a member of system:masters` }
    return { message: `${message}, through ${joinNames(granting)}` }
  }
  return { message: `${subject} cannot ${requestText(attributes)}` }
}

/** Under a ban, `can` is also true of a request that is narrower than the one that it names. */
export function explainCan(world: World, access: AccessQuery, actual: boolean): ViolationExplanation {
  const [variant] = actual && !isAuthorized(world, access) ? grantedVariantsOf(world, access) : []
  if (!variant) return explainAccess(world, access)
  const details = [
    "A ban covers every namespace and name. To ban only the access to all of them at once, give the option 'namespace' or 'name' the value ''.",
  ]
  return { ...explainAccess(world, variant.access), details }
}
