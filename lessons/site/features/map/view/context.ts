/** Gathers what the map's views draw from. */
import { groupBy } from '#engine/std/group-by.ts'
import type { Frame } from '../../../session/messages.ts'
import { nameIn } from '../../../ui/cluster/object-names.ts'
import { tonesOf } from '../../../ui/cluster/workload-tones.ts'
import { graphOf, withoutHealthySystem, withoutLogs } from '../graph.ts'
import { type MapConnections, type MapObjects, namespaceIn, objectId, podId, type Workload } from '../model.ts'
import type { MapStrings } from '../strings.ts'
import type { Topic } from '../topics.ts'
import { simplified, type TaggedGraph } from './simplify.ts'

export interface MapInputs {
  /** With those of the system. */
  readonly objects: MapObjects
  readonly connections: MapConnections
  readonly traffic: Frame['traffic']
  readonly strings: MapStrings
  /** An exam says only that an object is unhealthy. */
  readonly offersHelp: boolean
  /** In a drill, reading the logs is the learner's work. */
  readonly hidesClues?: boolean
  readonly showsSystem: boolean
  readonly showsControlPlane: boolean
}

export interface MapContext extends MapInputs, TaggedGraph {
  readonly topic: Topic | undefined
  /** Those that are drawn. */
  readonly workloads: readonly Workload[]
  /** By the ID of a workload, a ReplicaSet or a Pod. */
  readonly colours: ReadonlyMap<string, number>
  /** The one with the most objects comes first. */
  readonly namespaces: readonly string[]
  /** The pane is as low as the one above a phone's terminal, so it shows only Pods and faults. */
  readonly isStrip?: boolean
  /** The order of the workloads in the previous drawing. */
  readonly order?: readonly string[]
  /** A `brief` Pod has a status only if it is not ready. */
  readonly detail: 'full' | 'brief' | 'tiles'
}

/** Pods without a controller share the colour of their Service. */
const colourName = ({ kind, name, services: [service] }: Workload): string =>
  kind === 'Pod' && service ? nameIn(service) : name

/** Each version of a workload has a colour, and the workload has that of its latest. Pods without a controller take none away from it. */
function coloursOf(workloads: readonly Workload[]): ReadonlyMap<string, number> {
  const names = [...new Set([...workloads.filter(({ kind }) => kind !== 'Pod'), ...workloads].map(colourName))]
  const tones = tonesOf(names)
  const colours = new Map<string, number>()
  for (const workload of workloads) {
    const name = colourName(workload)
    const first = tones[names.indexOf(name)]!
    colours.set(objectId(workload), first)
    for (const { version = 0, owner, pods } of workload.groups) {
      const colour = version === 0 ? first : tonesOf([...names, ...Array<string>(version).fill(name)]).at(-1)!
      const ids = [objectId(workload), objectId(owner ?? workload), ...pods.map(({ key }) => podId(key))]
      for (const id of ids) colours.set(id, colour)
    }
  }
  return colours
}

export function mapContextOf(inputs: MapInputs): MapContext {
  const { strings, offersHelp, showsSystem } = inputs
  const connections = inputs.hidesClues ? withoutLogs(inputs.connections) : inputs.connections
  // In an exam, examining the cluster's components is the candidate's work.
  const objects = offersHelp ? inputs.objects : { ...inputs.objects, failingComponents: [] }
  const shown = showsSystem ? objects : withoutHealthySystem(objects, offersHelp)
  const { topic, tags = {} } = objects.details ?? {}
  const graph = simplified({ ...graphOf(shown, connections, strings), tags }, topic)
  const byNamespace = [...groupBy(graph.cards, ({ key }) => namespaceIn(key))]
  return {
    ...inputs,
    ...graph,
    objects,
    topic,
    workloads: shown.workloads,
    colours: coloursOf(shown.workloads),
    namespaces: byNamespace.sort(([, a], [, b]) => b.length - a.length).flatMap(([name]) => name || []),
    detail: 'full',
  }
}
