/** What the inspector shows of one object. It is the output of a kubectl command, which runs in a copy of the World. */

import { controllerOf, type KubeObject } from '#engine/api/object.ts'
import type { Pod } from '#engine/api/types.generated.ts'
import { act } from '#engine/cluster/run.ts'
import { newTerminal } from '#engine/cluster/terminal/terminal.ts'
import { isObserved, terminalOf, type World, withTerminal } from '#engine/cluster/world.ts'
import { objectsBetween } from '#engine/etcd/store.ts'
import type { JsonValue } from '#engine/std/json-value.ts'
import { sortedValues } from '#engine/std/sorted.ts'
import { formatYaml } from '#engine/std/yaml.ts'
import { objectAt } from '../../ui/cluster/scene.ts'

export type InspectionFormat = 'get' | 'describe' | 'yaml' | 'events' | 'logs'

export interface LogChoice {
  /** Without it, a workload shows all of its Pods. */
  readonly pod?: string | undefined
  readonly container?: string | undefined
  /** The log of the container before its last restart. */
  readonly previous?: boolean | undefined
}

export interface InspectionQuery extends LogChoice {
  readonly resource: string
  readonly key: string
  readonly as: InspectionFormat
}

/** The logs that exist, and the one that is shown. */
export interface LogSources extends LogChoice {
  readonly pods: readonly string[]
  readonly hasAllPods: boolean
  readonly containers: readonly string[]
}

export interface Inspection {
  /** Empty for the logs of a workload without Pods. */
  readonly command: string
  readonly output: string
  readonly errors: string
  readonly logs?: LogSources
}

/** The learner's terminal may be busy, or logged in to a node. */
const TERMINAL = 'inspector'

const LINES_OF_ONE_POD = 200
const LINES_OF_EACH_POD = 20

function runKubectl(world: World, command: string): Inspection {
  const idle = withTerminal(world, TERMINAL, { ...newTerminal(), files: terminalOf(world, 'main').files })
  const after = act(idle, { type: 'line/entered', terminal: TERMINAL, line: command })
  const printed = sortedValues(terminalOf(after, TERMINAL).printed)
  const textOf = (wanted: string): string =>
    printed.flatMap(({ stream, text }) => (stream === wanted ? text : [])).join('')
  const output = textOf('stdout')
  const errors = textOf('stderr')
  // The warning says what a dump may lack, which a description would show as `<none>`.
  const showsWarning = isObserved(world) && output !== '' && command.startsWith('kubectl describe')
  return { command, output: showsWarning ? errors + output : output, errors }
}

/** The flag is there for `default` too, because the learner's context may have another namespace. */
const namespaceFlag = ({ metadata: { namespace } }: KubeObject): string => (namespace ? ` -n ${namespace}` : '')

const referenceTo = ({ kind, metadata }: KubeObject): string => `${kind.toLowerCase()}/${metadata.name}`

/** The Pods that an object controls, directly or through its ReplicaSets or Jobs. */
function podsOf(world: World, object: KubeObject): readonly Pod[] {
  const { namespace, uid } = object.metadata
  const controlledBy = (owners: readonly (string | undefined)[], resource: string): readonly KubeObject[] =>
    objectsBetween(world.server.store, resource, `${namespace}/`, `${namespace}0`).filter((one) =>
      owners.includes(controllerOf(one)?.uid),
    )
  const between = ['replicasets.apps', 'jobs.batch'].flatMap((resource) => controlledBy([uid], resource))
  const owners = [uid, ...between.map(({ metadata }) => metadata.uid)]
  return (object.kind === 'Pod' ? [object] : controlledBy(owners, 'pods')) as readonly unknown[] as readonly Pod[]
}

const containersOf = ({ spec }: Pod): readonly string[] =>
  [...(spec?.containers ?? []), ...(spec?.initContainers ?? []), ...(spec?.ephemeralContainers ?? [])].map(
    ({ name }) => name,
  )

/** The other containers have no log while an init container holds them up. */
function defaultContainer(pod: Pod): string | undefined {
  const unfinished = pod.status?.initContainerStatuses?.find(({ ready }) => !ready)
  return unfinished && pod.status?.phase === 'Pending' ? unfinished.name : containersOf(pod)[0]
}

function logsOf(world: World, object: KubeObject, choice: LogChoice): Inspection {
  const pods = podsOf(world, object)
  // kubectl cannot find the Pods of a CronJob.
  const hasAllPods = pods.length > 1 && object.kind !== 'CronJob'
  const pod = pods.find(({ metadata }) => metadata.name === choice.pod) ?? (hasAllPods ? undefined : pods.at(-1))
  const containers = [...new Set((pod ? [pod] : pods).flatMap(containersOf))]
  const container = containers.find((name) => name === choice.container) ?? (pod && defaultContainer(pod))
  const names = pods.map(({ metadata }) => metadata.name!)
  const logs = { pods: names, hasAllPods, containers, pod: pod?.metadata.name, container, previous: choice.previous }
  // A dump may lack the Pods, and kubectl says so.
  if (pods.length === 0 && !isObserved(world)) return { command: '', output: '', errors: '', logs }
  const words = [
    `kubectl logs ${pod?.metadata.name ?? referenceTo(object)}${namespaceFlag(object)}`,
    !pod && '--all-pods --prefix --ignore-errors',
    container && containers.length > 1 && `-c ${container}`,
    choice.previous && '--previous',
    `--tail=${pod ? LINES_OF_ONE_POD : LINES_OF_EACH_POD}`,
  ]
  return { ...runKubectl(world, words.filter(Boolean).join(' ')), logs }
}

function yamlOf(object: KubeObject): string {
  const { managedFields: _managed, ...metadata } = object.metadata
  return formatYaml({ ...object, metadata } as unknown as JsonValue)
}

/** Undefined if the object does not exist at that time. */
export function inspect(world: World, query: InspectionQuery): Inspection | undefined {
  const object = objectAt(world, query.resource, query.key)
  if (!object) return undefined
  const target = referenceTo(object) + namespaceFlag(object)
  switch (query.as) {
    case 'yaml':
      // Like the map, this comes from the store, so it is there while the API server is down.
      return { command: `kubectl get ${target} -o yaml`, output: yamlOf(object), errors: '' }
    case 'get':
      return runKubectl(world, `kubectl get ${target} -o wide`)
    case 'describe':
      return runKubectl(world, `kubectl describe ${target}`)
    case 'events':
      // The Events of a node are in the namespace `default`.
      return runKubectl(world, `kubectl events --for ${referenceTo(object)}${namespaceFlag(object) || ' -n default'}`)
    case 'logs':
      return logsOf(world, object, query)
  }
}
