/** The digests by which a summary recognises the environment in which it was made. */
import { lazyTable } from '../../../std/cache.ts'
import { groupBy } from '../../../std/group-by.ts'
import type { Application } from '../../model/application.ts'
import type { ResultCache } from '../../model/query-store.ts'

export const applicationDigest = (
  { digestOf }: ResultCache,
  { unchangedResult, manifests, deployedBy }: Application,
): string => unchangedResult?.digest ?? digestOf([manifests, deployedBy])

/** Returns a function from an application to the digest of its environment. It is empty without one. */
export function environmentDigestFinder(
  cache: ResultCache,
  applications: readonly Application[],
): (application: Application) => string {
  const members = groupBy(applications, ({ environment }) => environment ?? '')
  const digests = lazyTable((name: string) => ({
    digest: cache.digestOf([name, members.get(name)!.map((one) => [one.name, applicationDigest(cache, one)])]),
  }))
  return ({ environment }) => (environment === undefined ? '' : digests(environment).digest)
}
