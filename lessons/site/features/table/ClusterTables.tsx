/** Shows the cluster map as tables, for screen readers and small screens. */

import { type Selection, select } from '../../session/state.ts'
import { useScene } from '../../session/use-ui-state.ts'
import { WhyButton } from '../../session/WhyButton.tsx'
import { backendsText } from '../../ui/cluster/backend-text.ts'
import { KINDS } from '../../ui/cluster/object-names.ts'
import { POD_STATE_LABELS, StatusIcon } from '../../ui/cluster/StatusIcon.tsx'
import type { NodeView, Scene, ServiceView } from '../../ui/cluster/scene.ts'
import type { Strings } from '../../ui/strings.ts'

interface Row {
  readonly selected: Selection
  readonly isUnhealthy: boolean
  readonly cells: readonly (string | number)[]
}

interface TableData {
  readonly title: string
  readonly columns: readonly string[]
  readonly rows: readonly Row[]
}

const shortKey = (key: string): string => (key.startsWith('default/') ? key.slice(8) : key)

const formatList = (names: readonly string[], strings: Strings): string => names.join(', ') || strings.none

const nodeState = ({ powered, ready, cordoned }: NodeView, strings: Strings): string => {
  if (!powered) return strings.powerOff
  if (!ready) return strings.notReady
  return cordoned ? strings.cordoned : strings.podReady
}

/** One row per object, with its name in the first cell. */
function tableOf<T extends { readonly key: string; readonly isUnhealthy?: boolean }>(
  title: string,
  resource: string,
  columns: readonly string[],
  objects: readonly T[],
  cellsOf: (object: T) => Row['cells'],
): TableData {
  const rows = objects.map((object) => {
    const { key, isUnhealthy = false } = object
    return { selected: { resource, key }, isUnhealthy, cells: [shortKey(key), ...cellsOf(object)] }
  })
  return { title, columns, rows }
}

const workloadTables = ({ deployments, replicaSets, pods }: Scene, strings: Strings): readonly TableData[] => [
  tableOf(
    strings.deployments,
    'deployments.apps',
    [strings.name, strings.ready],
    deployments,
    ({ ready, desired: wanted }) => [`${ready}/${wanted}`],
  ),
  tableOf(
    strings.replicaSets,
    'replicasets.apps',
    [strings.name, strings.ready, strings.owner],
    replicaSets,
    ({ ready, desired: wanted, owner }) => [`${ready}/${wanted}`, owner || strings.none],
  ),
  tableOf(
    strings.pods,
    'pods',
    [strings.name, strings.ready, strings.status, strings.restarts, strings.node, strings.address],
    pods,
    ({ ready, status, health, restarts, node, ip }) => [
      ready,
      `${status} (${strings[POD_STATE_LABELS[health]]})`,
      restarts,
      node || strings.none,
      ip || strings.none,
    ],
  ),
]

const readyPods = ({ endpoints }: ServiceView): readonly string[] =>
  endpoints.filter(({ ready }) => ready).map(({ pod }) => shortKey(pod))

const routeTable = (title: string, resource: string, { routes }: Scene, strings: Strings): TableData =>
  tableOf(
    title,
    resource,
    [strings.name, strings.hosts, strings.services],
    routes.filter((route) => route.resource === resource),
    (route) => [formatList(route.hosts, strings), backendsText(route, strings)],
  )

const networkTables = (scene: Scene, strings: Strings): readonly TableData[] => [
  routeTable(strings.ingresses, 'ingresses.networking.k8s.io', scene, strings),
  routeTable(strings.httpRoutes, 'httproutes.gateway.networking.k8s.io', scene, strings),
  tableOf(
    strings.services,
    'services',
    [strings.name, strings.type, strings.address, strings.ports, strings.endpoints],
    scene.services,
    (service) => [service.type, service.address, service.ports, formatList(readyPods(service), strings)],
  ),
]

function tablesOf(scene: Scene, strings: Strings): readonly TableData[] {
  const nodes = scene.nodes.map((node) => ({ ...node, key: node.name }))
  const nodeTable = tableOf(strings.nodes, 'nodes', [strings.name, strings.status, strings.address], nodes, (node) => [
    nodeState(node, strings),
    node.address,
  ])
  const claimColumns = [strings.name, strings.status, 'PersistentVolume']
  const claimTable = tableOf(strings.claims, 'persistentvolumeclaims', claimColumns, scene.claims, (claim) => [
    claim.phase,
    claim.volume || strings.none,
  ])
  return [nodeTable, ...workloadTables(scene, strings), ...networkTables(scene, strings), claimTable]
}

const UnhealthyMark = ({ selected, strings }: { readonly selected: Selection; readonly strings: Strings }) => (
  <span class="unhealthy-mark">
    <span role="img" aria-label={strings.unhealthy} title={strings.unhealthy}>
      <svg width="14" height="14" viewBox="-7 -7 14 14" aria-hidden="true">
        <StatusIcon health="failing" x={0} y={0} size={6} />
      </svg>
    </span>
    <WhyButton
      question={{ type: 'object', ...selected }}
      text={strings.why}
      about={`${KINDS[selected.resource]} ${shortKey(selected.key)}`}
    />
  </span>
)

function SheetTable({ table: sheet, strings }: { readonly table: TableData; readonly strings: Strings }) {
  return (
    <table>
      <caption>{sheet.title}</caption>
      <thead>
        <tr>
          {sheet.columns.map((column) => (
            <th key={column} scope="col">
              {column}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {sheet.rows.map(({ selected, isUnhealthy, cells: [name, ...cells] }) => (
          <tr key={selected.key}>
            <th scope="row">
              <button type="button" class="plain" onClick={() => select(selected)}>
                {name}
              </button>
              {isUnhealthy && <UnhealthyMark selected={selected} strings={strings} />}
            </th>
            {cells.map((cell, at) => (
              <td key={sheet.columns[at + 1]}>{cell}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  )
}

export function ClusterTables({ strings }: { readonly strings: Strings }) {
  const scene = useScene()
  if (!scene) return <p class="opening">{strings.opening}</p>
  const tables = tablesOf(scene, strings).filter(({ rows }) => rows.length > 0)
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a region that scrolls must be reachable by keyboard
    <section class="tables" aria-label={strings.table} tabIndex={0}>
      {tables.map((sheet) => (
        <SheetTable key={sheet.title} table={sheet} strings={strings} />
      ))}
    </section>
  )
}
