/**
 * Handles `spec.controllers` of a Check, which names extra controllers to run in the simulated cluster. A Check can
 * only name controllers: the caller decides which code may run.
 */

import { closestName } from '../../std/did-you-mean.ts'
import { invalidCheckRule } from '../findings/checks/invalid-check.ts'
import { createFinding } from '../findings/rule.ts'
import type { Environment } from '../model/applications/environment.ts'
import type { Finding } from '../model/findings/finding.ts'
import type { CheckFile } from './file/check-file.ts'
import type { LocateInCheck } from './file/locate.ts'

const CONTROLLERS_FIELD = ['spec', 'controllers']

/**
 * A finding for each controller that the Check names and that is not loaded. `Environment` is what the caller supplies
 * to a run: the Config, existing objects and controllers.
 */
export function missingControllers(
  check: CheckFile,
  { controllers }: Environment,
  locate: LocateInCheck,
): readonly Finding[] {
  return (check.controllers ?? []).flatMap((name, index) => {
    if (controllers?.names.includes(name)) return []
    return createFinding(invalidCheckRule, locate([...CONTROLLERS_FIELD, String(index)]), {
      type: 'controller-not-loaded',
      name,
      canLoad: controllers !== undefined,
      suggestion: closestName(name, controllers?.names ?? []),
    })
  })
}

/** The finding for an exception of a controller. Any other exception is thrown again. */
export function controllerFailure(error: unknown, locate: LocateInCheck): Finding {
  if (!(error instanceof Error) || error.name !== 'ControllerError') throw error
  return createFinding(invalidCheckRule, locate(CONTROLLERS_FIELD), { type: 'controller-threw', error: error.message })
}

/** Whether the run can be replayed in the browser, which has only the code of the bundled controllers. */
export const usesOnlyBundledControllers = (check: CheckFile, { controllers }: Environment): boolean =>
  (check.controllers ?? []).every((name) => controllers?.bundled.includes(name))
