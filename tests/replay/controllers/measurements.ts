/**
 * What the recorder's metrics API said: it answered from tables that the scripts changed. No sample where no name fits, and of several
 * that fit the longest counts.
 */
import type { KubeObject } from '../../../engine/api/object.ts'
import { matchesLabels } from '../../../engine/api/selector.ts'
import { isSelectorError, parseSelector } from '../../../engine/api/selector-parser.ts'
import type { AggregatedApiGetter, Controller, View } from '../../../engine/client/controller.ts'
import { type Millis, seconds, timestamp } from '../../../engine/std/time.ts'

type Amounts = Readonly<Record<string, string>>

export interface Table {
  readonly pods?: Readonly<Record<string, Readonly<Record<string, Amounts>>>>
  readonly podMetrics?: Readonly<Record<string, Amounts>>
  readonly objects?: Readonly<Record<string, Amounts>>
  readonly external?: Readonly<Record<string, readonly { readonly labels?: Amounts; readonly value: string }[]>>
  readonly fail?: readonly string[]
  /** Seconds since the samples were taken. */
  readonly age?: number
}

type Answered = ReturnType<AggregatedApiGetter>

const USUAL_AGE = 5

const failed = (code: number, message: string): Answered => ({
  code,
  body: { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Failure', code, message },
})

const listed = (items: readonly unknown[]): Answered => ({ code: 200, body: { items } })

function nearest<T>(table: Readonly<Record<string, T>> | undefined, name: string): T | undefined {
  const fits = Object.keys(table ?? {}).filter((start) => name.startsWith(start))
  return table?.[fits.sort((a, b) => b.length - a.length)[0] ?? '']
}

function podsIn(view: View, namespace: string, selector: string): readonly KubeObject[] {
  const parsed = parseSelector(selector)
  if (isSelectorError(parsed)) throw new Error(parsed.mistake)
  return view.list('pods', namespace).filter(({ metadata }) => matchesLabels(parsed, metadata.labels))
}

const KINDS: Readonly<Record<string, string>> = { metrics: 'resource', custom: 'custom', external: 'external' }

function ofPods(pods: readonly KubeObject[], { pods: table }: Table, at: string): Answered {
  const items = pods.flatMap(({ metadata }) => {
    const use = nearest(table, metadata.name)
    const containers = Object.entries(use ?? {}).map(([name, usage]) => ({ name, usage }))
    return use ? [{ metadata: { name: metadata.name }, timestamp: at, window: '30s', containers }] : []
  })
  return listed(items)
}

function ofExternal({ external }: Table, metric: string, selector: string): Answered {
  const wanted = selector === '' ? [] : selector.split(',').map((pair) => pair.split('='))
  const series = external?.[metric] ?? []
  return listed(series.filter(({ labels }) => wanted.every(([name, value]) => labels?.[name!] === value)))
}

/** Answers as that API did, at one moment. */
const answering =
  (view: View, table: Table): AggregatedApiGetter =>
  (path) => {
    const url = new URL(path, 'http://metrics')
    const [, group = '', , , namespace = '', resource = '', name = '', metric = ''] = url.pathname.slice(1).split('/')
    if (table.fail?.includes(KINDS[group.split('.')[0]!]!)) return failed(500, 'no metrics for you')
    const selector = url.searchParams.get('labelSelector') ?? ''
    const at = timestamp(view.now - seconds(table.age ?? USUAL_AGE))
    if (group === 'metrics.k8s.io') return ofPods(podsIn(view, namespace, selector), table, at)
    if (group === 'external.metrics.k8s.io') return ofExternal(table, resource, selector)
    const described = (of: string, value: string | undefined) =>
      value === undefined ? [] : [{ describedObject: { name: of }, timestamp: at, value }]
    if (name === '*')
      return listed(
        podsIn(view, namespace, selector).flatMap(({ metadata }) =>
          described(metadata.name, nearest(table.podMetrics?.[metric], metadata.name)),
        ),
      )
    const value = table.objects?.[`${resource.split('.')[0]}/${name}`]?.[metric]
    return value === undefined
      ? failed(404, 'the server could not find the metric for the given object')
      : listed(described(name, value))
  }

const isCustomApi = (resource: string, key: string): boolean =>
  resource === 'apiservices.apiregistration.k8s.io' && key === 'v1beta2.custom.metrics.k8s.io'

/** The controller in a cluster that has such an API. */
export const withMeasurements = (controller: Controller, tableAt: (now: Millis) => Table): Controller => ({
  ...controller,
  reconcile: (view, key, memory) => {
    const get = view.get
    const seeing: View = {
      ...view,
      getAggregated: answering(view, tableAt(view.now)),
      get(resource, of) {
        return isCustomApi(resource, of) ? { metadata: { name: of } } : get.call(this, resource, of)
      },
    } as View
    return controller.reconcile(seeing, key, memory)
  },
})
