/** Varies a Helm value, as `--set` does, in each chart of a Check whose manifests depend on it. */
import type { KubeObject } from '../../../api/object.ts'
import type { World } from '../../../cluster/world.ts'
import { listObjects } from '../../../etcd/store.ts'
import { decodeRelease } from '../../../helm/storage.ts'
import { catchTemplateOrLimitError, isTemplateError } from '../../../lang/go-template/errors.ts'
import { memoize } from '../../../std/cache.ts'
import { parseDuration } from '../../../std/duration.ts'
import { jsonAtPath, jsonEquals } from '../../../std/json-value.ts'
import { exactTimeText } from '../../findings/checks/fault-coverage-text.ts'
import type { SourceConfig } from '../../model/applications/config.ts'
import type { RenderedRelease } from '../../model/applications/helm-revision.ts'
import { join, parentOf } from '../../model/files/paths.ts'
import type { Variation } from '../../model/results/limit.ts'
import type { LoadedInputs } from '../inputs/inputs.ts'
import type { ResolvedTarget, WrittenSetup } from './target.ts'
import { sampledValues } from './values.ts'

type ChartSource = Extract<SourceConfig, { readonly chart: string }>

/** A chart may also be listed by its path alone. */
function asChart({ inputs, file }: WrittenSetup, source: SourceConfig): ChartSource | undefined {
  if ('chart' in source) return source
  const { path, ...settings } = source
  const isChart = inputs.applications?.some(({ release }) => release?.path === join(parentOf(file), path))
  return isChart ? { ...settings, chart: path, values: [], set: [] } : undefined
}

/** `a\.b.list[0]` has the steps `a.b`, `list` and `0`. */
const valuePath = (key: string): readonly string[] =>
  (key.match(/(?:\\\.|[^.[\]])+/g) ?? []).map((step) => step.replaceAll('\\.', '.'))

const releaseInSecret = memoize((secret: KubeObject) => {
  const release = catchTemplateOrLimitError(() => decodeRelease(jsonAtPath(secret, 'data', 'release')))
  return { release: isTemplateError(release) ? undefined : release }
})

/** The value in the current revision of each release. The cluster has those only if a step uses Helm. */
function deployedValuesIn(world: World, releases: readonly RenderedRelease[], key: string): string | undefined {
  const path = valuePath(key)
  const secrets = listObjects(world.server.store, 'secrets').filter(
    ({ metadata }) => metadata.labels?.owner === 'helm' && metadata.labels.status === 'deployed',
  )
  const values = releases.map(({ name, namespace }) => {
    const secret = secrets.find(({ metadata }) => metadata.labels!.name === name && metadata.namespace === namespace)
    const release = secret && releaseInSecret(secret).release
    return release && String(jsonAtPath(release.config, ...path) ?? jsonAtPath(release.chart.values, ...path))
  })
  return values.includes(undefined) ? undefined : values.join()
}

function writtenValueIn({ applications = [] }: LoadedInputs, { subject, unit }: Variation): number | undefined {
  const values = applications[0]?.release?.renderer().values
  const text = String(jsonAtPath(values, ...valuePath(subject.name)))
  if (unit === 'integer') return /^\d+$/.test(text) ? Number(text) : undefined
  const time = parseDuration(text)
  return typeof time === 'number' ? time : undefined
}

const objectsOf = ({ manifests }: LoadedInputs) => manifests.map(({ object }) => object)

export function helmValueTarget(setup: WrittenSetup, variation: Variation): ResolvedTarget {
  const { check, inputsOf } = setup
  const { name } = variation.subject
  const charts = check.manifests.map((source) => asChart(setup, source))
  if (!charts.some(Boolean)) return { mistake: { type: 'varied-value-without-chart', name } }
  const withValue = (chart: ChartSource, value: number): ChartSource => ({
    ...chart,
    set: [...chart.set, `${name}=${variation.unit === 'duration' ? exactTimeText(value) : value}`],
  })
  const render = (chart: ChartSource): LoadedInputs => inputsOf({ ...check, steps: [], manifests: [chart] })
  const dependsOnValue = (chart: ChartSource): boolean => {
    const [first, ...others] = sampledValues(variation)
    const reference = objectsOf(render(withValue(chart, first!)))
    return others.some((value) => !jsonEquals(reference, objectsOf(render(withValue(chart, value)))))
  }
  const chartsThatRead = charts.map((chart) => (chart && dependsOnValue(chart) ? chart : undefined))
  const firstChartThatReads = chartsThatRead.find(Boolean)
  if (!firstChartThatReads) return { mistake: { type: 'unread-varied-value', name } }
  const releases = chartsThatRead.flatMap((chart) => (chart && render(chart).applications?.[0]?.release) ?? [])
  return {
    written: writtenValueIn(render(firstChartThatReads), variation),
    valueIn: (world) => deployedValuesIn(world, releases, name),
    at(value) {
      const manifests = chartsThatRead.map((chart, index) =>
        chart ? withValue(chart, value) : check.manifests[index]!,
      )
      const varied = { ...check, manifests }
      return { ...setup, check: varied, inputs: inputsOf(varied) }
    },
  }
}
