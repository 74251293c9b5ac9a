/** Recognises the workloads of an earlier tier, such as staging, where a single replica is taken as deliberate. */

import { withoutTagAndDigest } from '../../../images/registry/image-reference.ts'
import { type Tier, tierIn, tierOf } from '../../../links/names/tier.ts'
import { lazy } from '../../../std/cache.ts'
import type { Application } from '../../model/applications/application.ts'
import { parentOf } from '../../model/files/paths.ts'
import { titleOf } from '../../model/objects/identity.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import type { Workload } from '../../model/objects/workload.ts'

/** The folders above a checked path say where the files are kept, and not where they are deployed. */
function foldersOf(path: string, checkedPaths: readonly string[]): readonly string[] {
  const above = checkedPaths.map(parentOf).filter((parent) => `${path}/`.startsWith(`${parent}/`))
  return path.split('/').slice(Math.max(0, ...above.map((parent) => parent.split('/').length)))
}

interface TierGuess {
  readonly tier: Tier
  /** The namespace or overlay that names the tier. Absent if only another name does, which may be a coincidence. */
  readonly namedBy?: string | undefined
}

function guessTier(application: Application, workload: Workload, checkedPaths: readonly string[]): TierGuess {
  const environment = foldersOf(application.environment ?? '', checkedPaths).join('/')
  const folders = foldersOf(application.path, checkedPaths).filter((folder) => folder !== workload.name)
  const path = folders.join('/')
  const ofPath = tierOf({ name: '', path })
  const guesses: readonly TierGuess[] = [
    { tier: tierIn(workload.namespace), namedBy: `namespace "${workload.namespace}"` },
    { tier: tierOf({ environment, name: '', path: '' }), namedBy: `environment "${environment}"` },
    { tier: ofPath, namedBy: application.type === 'kustomize' ? `overlay "${path}"` : undefined },
    { tier: tierOf({ name: foldersOf(application.name, checkedPaths).join('/'), path: '' }) },
    { tier: tierIn(workload.name) },
  ]
  return guesses.find(({ tier }) => tier !== 'unknown') ?? { tier: 'unknown' }
}

const repositoryOf = ({ spec }: Workload): string => withoutTagAndDigest(spec.containers?.[0]?.image ?? '')

/** The result says why a workload seems not to be in production. Its name counts only if production runs the same image, with any tag. */
export function nonProductionFinder(
  applications: readonly Application[],
  checkedPaths: readonly string[],
): (application: Application, workload: Workload) => string | undefined {
  const inProduction = lazy(() =>
    applications.flatMap((application) =>
      indexManifests(application.manifests).workloads.filter(
        (one) => guessTier(application, one, checkedPaths).tier === 'production',
      ),
    ),
  )
  return (application, workload) => {
    const { tier, namedBy } = guessTier(application, workload, checkedPaths)
    if (tier !== 'before production') return undefined
    if (namedBy) return `the name of its ${namedBy} suggests that it is not in production`
    const copy = inProduction().find((one) => repositoryOf(one) === repositoryOf(workload))
    return copy && `names suggest that it is a non-production copy of ${titleOf(copy.manifest)}`
  }
}

/** The same for the workloads of applications that are deployed together. A trial changes the manifests, so they are found by title. */
export function nonProductionAmong(
  examined: readonly Application[],
  applications: readonly Application[],
  checkedPaths: readonly string[],
): (workload: Workload) => string | undefined {
  const whyNotProduction = nonProductionFinder(applications, checkedPaths)
  return (workload) => {
    const title = titleOf(workload.manifest)
    const application = examined.find(({ manifests }) => manifests.some((one) => titleOf(one) === title))
    return application && whyNotProduction(application, workload)
  }
}
