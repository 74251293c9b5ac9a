/** Rejects a controller that would have no permissions. It runs when the registry is loaded. */
import { hasDefaultRole } from '../apiserver/bootstrap/controller-roles.ts'
import type { Controller } from '../client/controller.ts'
import { controllerUser } from '../client/informer.ts'

/** These act only once their add-on is installed, and its manifests grant their permissions. */
const ADD_ON_CONTROLLERS: readonly string[] = [
  'cloud-controller-manager',
  'disk-driver',
  'gateway-controller',
  'ingress-controller',
  'local-path-provisioner',
  'snapshot-controller',
]

/** Returns the controllers, or throws if one of them has no role. */
export function requireRoles(controllers: readonly Controller[]): readonly Controller[] {
  for (const { name, identity = name, runsInApiServer } of controllers) {
    if (runsInApiServer || ADD_ON_CONTROLLERS.includes(name) || hasDefaultRole(controllerUser(identity))) continue
    throw new Error(
      `the controller "${name}" has no role, so the API server would deny its requests. ` +
        `Add "${identity}" to CONTROLLER_ROLES in engine/apiserver/bootstrap/rbac-policy.ts.`,
    )
  }
  return controllers
}
