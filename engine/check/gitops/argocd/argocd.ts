/** Argo CD as a GitOps tool. */
import { isLimitError } from '../../../std/budget.ts'
import { kindOf, titleOf } from '../../manifests/identity.ts'
import { failed, notChecked } from '../../sources/application.ts'
import type { Deployer, GitOpsTool, Scope, Target } from '../tool.ts'
import { followApplication } from './application.ts'
import { followApplicationSet } from './application-set.ts'
import { isArgoDeployer } from './repositories.ts'

function follow(deployer: Deployer, scope: Scope): readonly Target[] {
  try {
    return [(kindOf(deployer) === 'Application' ? followApplication : followApplicationSet)(deployer, scope)]
  } catch (thrown) {
    if (!isLimitError(thrown)) throw thrown
    const [name, { place }] = [titleOf(deployer), deployer]
    const finding = notChecked(
      'too-large',
      place,
      `${name} was not checked, because ${thrown.message}`,
      'Split it into smaller ones.',
    )
    const gap = { reason: 'an Argo CD object exceeds a limit', remedy: 'split it' }
    return [{ ...failed([{ ...finding, gap }]), name, type: 'manifests', path: place.file, skipped: [] }]
  }
}

export const ARGO_CD: GitOpsTool = {
  isDeployer: isArgoDeployer,
  // An Application may still deploy the Secrets of the clusters that a generator lists.
  isWaiting: (deployer, _, pending) =>
    kindOf(deployer) === 'ApplicationSet' && pending.some((one) => kindOf(one) === 'Application'),
  follow,
}
