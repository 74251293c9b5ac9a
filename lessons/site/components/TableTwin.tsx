/** The cluster map as tables, for screen readers and small screens. */

import { type Selection, select } from '../page/connection.ts'
import type { Strings } from '../page/strings.ts'
import { useScene } from '../page/use-shown.ts'
import type { NodeView, Scene, ServiceView } from '../worker/scene.ts'
import { POD_STATE_LABELS } from './MapNodes.tsx'

interface Row {
  readonly chosen: Selection
  readonly cells: readonly (string | number)[]
}

interface TableData {
  readonly title: string
  readonly columns: readonly string[]
  readonly rows: readonly Row[]
}

const shortKey = (key: string): string => (key.startsWith('default/') ? key.slice(8) : key)

const formatList = (names: readonly string[], words: Strings): string => names.join(', ') || words.none

const nodeState = ({ powered, ready, cordoned }: NodeView, words: Strings): string => {
  if (!powered) return words.powerOff
  if (!ready) return words.notReady
  return cordoned ? words.cordoned : words.lookReady
}

/** One row per object, with its name in the first cell. */
function sheet<T extends { readonly key: string }>(
  title: string,
  resource: string,
  columns: readonly string[],
  objects: readonly T[],
  cellsOf: (object: T) => Row['cells'],
): TableData {
  const rows = objects.map((object) => {
    const { key } = object
    return { chosen: { resource, key }, cells: [shortKey(key), ...cellsOf(object)] }
  })
  return { title, columns, rows }
}

const workloadTables = ({ deployments, replicaSets, pods }: Scene, words: Strings): readonly TableData[] => [
  sheet(words.deployments, 'deployments.apps', [words.name, words.ready], deployments, ({ ready, wanted }) => [
    `${ready}/${wanted}`,
  ]),
  sheet(
    words.replicaSets,
    'replicasets.apps',
    [words.name, words.ready, words.owner],
    replicaSets,
    ({ ready, wanted, owner }) => [`${ready}/${wanted}`, owner || words.none],
  ),
  sheet(
    words.pods,
    'pods',
    [words.name, words.ready, words.status, words.restarts, words.node, words.address],
    pods,
    ({ ready, says, look, restarts, node, ip }) => [
      ready,
      `${says} (${words[POD_STATE_LABELS[look]]})`,
      restarts,
      node || words.none,
      ip || words.none,
    ],
  ),
]

const readyPods = ({ endpoints }: ServiceView): readonly string[] =>
  endpoints.filter(({ ready }) => ready).map(({ pod }) => shortKey(pod))

const networkTables = ({ ingresses, services }: Scene, words: Strings): readonly TableData[] => [
  sheet(
    words.ingresses,
    'ingresses.networking.k8s.io',
    [words.name, words.hosts, words.services],
    ingresses,
    (ingress) => [formatList(ingress.hosts, words), formatList(ingress.services.map(shortKey), words)],
  ),
  sheet(
    words.services,
    'services',
    [words.name, words.type, words.address, words.ports, words.endpoints],
    services,
    (service) => [service.type, service.address, service.ports, formatList(readyPods(service), words)],
  ),
]

function tablesOf(scene: Scene, words: Strings): readonly TableData[] {
  const nodes = scene.nodes.map((node) => ({ ...node, key: node.name }))
  const nodeTable = sheet(words.nodes, 'nodes', [words.name, words.status, words.address], nodes, (node) => [
    nodeState(node, words),
    node.address,
  ])
  return [nodeTable, ...workloadTables(scene, words), ...networkTables(scene, words)]
}

function SheetTable({ sheet }: { readonly sheet: TableData }) {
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
        {sheet.rows.map(({ chosen, cells: [name, ...cells] }) => (
          <tr key={chosen.key}>
            <th scope="row">
              <button type="button" class="plain" onClick={() => select(chosen)}>
                {name}
              </button>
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

export function TableTwin({ words }: { readonly words: Strings }) {
  const scene = useScene()
  if (!scene) return <p class="opening">{words.opening}</p>
  const tables = tablesOf(scene, words).filter(({ rows }) => rows.length > 0)
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a region that scrolls must be reachable by keyboard
    <section class="tables" aria-label={words.table} tabIndex={0}>
      {tables.map((sheet) => (
        <SheetTable key={sheet.title} sheet={sheet} />
      ))}
    </section>
  )
}
