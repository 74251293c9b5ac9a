/** The facts of a snapshot that decide how the input is loaded: the version, the APIs, the default namespace and the Helm releases. */
import { memoizeByString } from '../../../std/cache.ts'
import type { ClusterSnapshot } from '../../model/applications/cluster-snapshot.ts'
import {
  type KubernetesVersion,
  NEWEST_MINOR,
  OLDEST_MINOR,
  parseKubernetesVersion,
  SIMULATED_MINOR,
} from '../../model/versions/kubernetes-version.ts'
import { releaseOfChart } from '../dump/releases.ts'
import type { ExistingInstallation } from '../files/discovery-context.ts'

export type LoadFacts = Pick<ClusterSnapshot, 'version' | 'apis' | 'namespace' | 'releases'>

/** For a version whose API kubefold does not know, the nearest that it does. */
export function versionOfSnapshot({ version }: LoadFacts): {
  readonly version: KubernetesVersion
  readonly isKnown: boolean
} {
  const parsed = parseKubernetesVersion(version)
  if (!('problem' in parsed)) return { version: parsed, isKnown: true }
  const reported = Number(/^v?1\.(\d+)/.exec(version)?.[1] ?? SIMULATED_MINOR)
  const minor = Math.min(Math.max(reported, OLDEST_MINOR), NEWEST_MINOR)
  return { version: { minor, gitVersion: `v1.${minor}.0` }, isKnown: version.startsWith(`v1.${minor}.`) }
}

const capabilitiesOf = (apis: LoadFacts['apis']): readonly string[] =>
  apis.flatMap(({ apiVersion, kinds }) => (kinds ? [apiVersion, ...kinds.map((kind) => `${apiVersion}/${kind}`)] : []))

/** It is part of the key of queries, so its function must keep its identity while the facts are the same. */
const installationOf = memoizeByString((text): ExistingInstallation => {
  const { namespace, apis, releases } = JSON.parse(text) as Omit<LoadFacts, 'version'>
  return {
    namespace: namespace === 'default' ? undefined : namespace,
    apiVersions: capabilitiesOf(apis),
    releaseOf: (files, wanted) =>
      releaseOfChart(files, releases, { ...wanted, namespace: wanted.namespace ?? namespace }),
  }
})

/** As with kubectl and Helm, what names no namespace is in that of the context. */
export const installationIn = ({ namespace, apis, releases }: LoadFacts): ExistingInstallation =>
  installationOf(JSON.stringify({ namespace, apis, releases }))
