/** The larger checks of exercises. Loaded when a task first needs one of them. */
import { checkBystanders } from '../check/grading/bystanders.ts'
import { checkContainer } from '../check/grading/containers.ts'
import { checkEvictions } from '../check/grading/evictions.ts'
import { checkPermissions } from '../check/grading/permissions.ts'
import { checkRoutes } from '../check/grading/service-routes.ts'
import { registerPart } from '../std/part.ts'

registerPart('grading', { checkBystanders, checkContainer, checkEvictions, checkPermissions, checkRoutes })
