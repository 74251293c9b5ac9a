/** The result of an application that a change does not simulate. */

import type { ApplicationOptions } from '../../deploy/cluster/installation.ts'
import { deliveryOf } from '../../load/steps/kubectl.ts'
import type { Application } from '../../model/applications/application.ts'
import type { ChangeResult } from '../../model/results/change-result.ts'
import type { ApplicationResult } from '../../model/results/report.ts'
import { checkApplication } from '../../plain-check/application.ts'

/** A chart that was not rendered has no `delivery`, unless Argo CD deploys it. */
function toolOf(application: Application): ChangeResult['tool'] {
  const { type, delivery, deployedBy } = application
  if (delivery || type !== 'helm') return deliveryOf(application).tool
  return deployedBy ? 'Flux' : 'Helm'
}

export const withStatus = (
  result: ApplicationResult,
  application: Application,
  status: ChangeResult['status'],
): ApplicationResult => ({
  ...result,
  change: { ...result.change, status, tool: toolOf(application) },
})

/** The result of an application that is not simulated. It has only the findings from loading it. */
export const resultWithoutSimulation = (application: Application, options: ApplicationOptions): ApplicationResult =>
  checkApplication({ ...application, manifests: [], assumptions: [] }, options)
