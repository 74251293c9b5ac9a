/** Supplies what a chart's templates can observe in one render: the cluster, the time and random values. */
import { allServed } from '../../../api/schema-table.ts'
import type { RenderEnvironment } from '../../../helm/chart/render.ts'
import { capabilitiesWith } from '../../../helm/render-release.ts'
import { lazy } from '../../../std/cache.ts'
import { drawForSeed } from '../../../std/draw.ts'
import { KUBERNETES_SERIES } from '../../../std/kubernetes-version.ts'
import { hours, seconds } from '../../../std/time.ts'
import type { Config } from '../../model/applications/config.ts'
import type { ClusterCapabilities } from '../../model/applications/helm-release.ts'
import type { RenderState, Revision } from '../../model/applications/helm-revision.ts'
import { RENDER_TIME } from '../files/offline-client.ts'

/** The time between two renders. It is long enough for both the date and the time of day to differ. */
const RENDER_INTERVAL = hours(25) + seconds(61)

const servedVersions = lazy((): readonly string[] => {
  const names = allServed().flatMap(({ group, version, kind }) => {
    const apiVersion = group ? `${group}/${version}` : version
    return [apiVersion, `${apiVersion}/${kind}`]
  })
  return [...new Set(names)]
})

/** Records what the templates observe in one render, including the APIs that they ask for and the cluster lacks (`missedApiVersions`). */
export const newRenderState = (revision: Revision): RenderState => ({
  revision,
  observed: { inputs: new Set(), lookups: [] },
  missedApiVersions: new Set(),
  definitions: new Set(),
})

export const versionCapabilities = ({ version, target }: Config): ClusterCapabilities => ({
  kubeVersion: version?.gitVersion,
  builtInApis: target?.builtInApis,
})

/** Unless the user names a version, a chart sees that of the simulated cluster, in which it will be installed. */
const SIMULATED_KUBE_VERSION = `v${KUBERNETES_SERIES}.0`

export function renderEnvironment(cluster: ClusterCapabilities, rendering: RenderState): RenderEnvironment {
  const { kubeVersion = SIMULATED_KUBE_VERSION, builtInApis = servedVersions(), apiVersions = [] } = cluster
  const { revision, observed, missedApiVersions } = rendering
  return {
    draw: drawForSeed(revision.seed),
    // The first render has the seed 1. Each later seed also moves the clock.
    nowUnix: RENDER_TIME + (revision.seed - 1) * RENDER_INTERVAL,
    capabilities: capabilitiesWith(kubeVersion, [...builtInApis, ...apiVersions], (api) => missedApiVersions.add(api)),
    lookup: (...query) => {
      observed.lookups.push(query)
      return revision.lookup?.(...query) ?? {}
    },
    onRead: (input) => observed.inputs.add(input),
  }
}
