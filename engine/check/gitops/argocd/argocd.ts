/**
 * Tells the checker how to render Argo CD's deployers (Applications and ApplicationSets) into the objects that they deploy, and in which
 * order.
 */
import { kindOf } from '../../manifests/identity.ts'
import type { GitOpsTool } from '../tool.ts'
import { followApplication } from './application.ts'
import { followApplicationSet } from './application-set.ts'
import { isArgoDeployer } from './repositories.ts'

export const ARGO_CD: GitOpsTool = {
  isDeployer: isArgoDeployer,
  // An Application may still deploy the Secrets of the clusters that a generator lists.
  isWaiting: (deployer, _, pending) =>
    kindOf(deployer) === 'ApplicationSet' && pending.some((one) => kindOf(one) === 'Application'),
  follow: (deployer, scope) => [
    (kindOf(deployer) === 'Application' ? followApplication : followApplicationSet)(deployer, scope),
  ],
}
