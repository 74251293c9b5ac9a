/** Argo CD as a GitOps tool. */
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
