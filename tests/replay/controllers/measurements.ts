/**
 * A fake of the recorder's metrics APIs, which served values from tables that the scenario scripts updated. Pod names
 * are matched by longest prefix, and a Pod without a match has no sample.
 */
import type { KubeObject } from '../../../engine/api/object.ts'
import { matchesLabels } from '../../../engine/api/selector.ts'
import { isSelectorError, parseSelector } from '../../../engine/api/selector-parser.ts'
import type { AggregatedApiGetter, Controller, View } from '../../../engine/client/controller.ts'
import { type Millis, seconds, timestamp } from '../../../engine/std/time.ts'

type Amounts = Readonly<Record<string, string>>

export interface MetricsTable {
  readonly pods?: Readonly<Record<string, Readonly<Record<string, Amounts>>>>
  readonly podMetrics?: Readonly<Record<string, Amounts>>
  readonly objects?: Readonly<Record<string, Amounts>>
  readonly external?: Readonly<Record<string, readonly { readonly labels?: Amounts; readonly value: string }[]>>
  readonly fail?: readonly string[]
  /** Seconds since the samples were taken. */
  readonly age?: number
}

type MetricsResponse = ReturnType<AggregatedApiGetter>

const DEFAULT_AGE = 5

const errorResponse = (code: number, message: string): MetricsResponse => ({
  code,
  body: { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Failure', code, message },
})

const listResponse = (items: readonly unknown[]): MetricsResponse => ({ code: 200, body: { items } })

function longestPrefixMatch<T>(table: Readonly<Record<string, T>> | undefined, name: string): T | undefined {
  const matches = Object.keys(table ?? {}).filter((start) => name.startsWith(start))
  return table?.[matches.sort((a, b) => b.length - a.length)[0] ?? '']
}

function podsIn(view: View, namespace: string, selector: string): readonly KubeObject[] {
  const parsed = parseSelector(selector)
  if (isSelectorError(parsed)) throw new Error(parsed.error)
  return view.list('pods', namespace).filter(({ metadata }) => matchesLabels(parsed, metadata.labels))
}

const KINDS: Readonly<Record<string, string>> = { metrics: 'resource', custom: 'custom', external: 'external' }

function resourceMetrics(pods: readonly KubeObject[], { pods: table }: MetricsTable, at: string): MetricsResponse {
  const items = pods.flatMap(({ metadata }) => {
    const use = longestPrefixMatch(table, metadata.name)
    const containers = Object.entries(use ?? {}).map(([name, usage]) => ({ name, usage }))
    return use ? [{ metadata: { name: metadata.name }, timestamp: at, window: '30s', containers }] : []
  })
  return listResponse(items)
}

function externalMetrics({ external }: MetricsTable, metric: string, selector: string): MetricsResponse {
  const requirements = selector === '' ? [] : selector.split(',').map((pair) => pair.split('='))
  const series = external?.[metric] ?? []
  return listResponse(series.filter(({ labels }) => requirements.every(([name, value]) => labels?.[name!] === value)))
}

/** Serves the metrics APIs at one point in time. */
const serveMetrics =
  (view: View, table: MetricsTable): AggregatedApiGetter =>
  (path) => {
    const url = new URL(path, 'http://metrics')
    const [, group = '', , , namespace = '', resource = '', name = '', metric = ''] = url.pathname.slice(1).split('/')
    if (table.fail?.includes(KINDS[group.split('.')[0]!]!)) return errorResponse(500, 'no metrics for you')
    const selector = url.searchParams.get('labelSelector') ?? ''
    const at = timestamp(view.now - seconds(table.age ?? DEFAULT_AGE))
    if (group === 'metrics.k8s.io') return resourceMetrics(podsIn(view, namespace, selector), table, at)
    if (group === 'external.metrics.k8s.io') return externalMetrics(table, resource, selector)
    const described = (of: string, value: string | undefined) =>
      value === undefined ? [] : [{ describedObject: { name: of }, timestamp: at, value }]
    if (name === '*')
      return listResponse(
        podsIn(view, namespace, selector).flatMap(({ metadata }) =>
          described(metadata.name, longestPrefixMatch(table.podMetrics?.[metric], metadata.name)),
        ),
      )
    const value = table.objects?.[`${resource.split('.')[0]}/${name}`]?.[metric]
    return value === undefined
      ? errorResponse(404, 'the server could not find the metric for the given object')
      : listResponse(described(name, value))
  }

const isCustomApi = (resource: string, key: string): boolean =>
  resource === 'apiservices.apiregistration.k8s.io' && key === 'v1beta2.custom.metrics.k8s.io'

/** Wraps a controller so that it reads from the fake metrics APIs. */
export const withFakeMetrics = (controller: Controller, tableAt: (now: Millis) => MetricsTable): Controller => ({
  ...controller,
  reconcile: (view, key, memory) => {
    const get = view.get
    const viewWithMetrics: View = {
      ...view,
      getAggregated: serveMetrics(view, tableAt(view.now)),
      get(resource, of) {
        return isCustomApi(resource, of) ? { metadata: { name: of } } : get.call(this, resource, of)
      },
    } as View
    return controller.reconcile(viewWithMetrics, key, memory)
  },
})
