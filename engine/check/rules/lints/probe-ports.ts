/** Compares the numeric ports of probes with the ports that a container is known to serve. */

import { allContainers } from '../../../api/pod-template.ts'
import type { ConfigMap, Container, Pod } from '../../../api/types.generated.ts'
import { readNameEdges } from '../../../links/row.ts'
import { ENV, ENV_FROM, VOLUME_DATA } from '../../../links/rows/dependencies.ts'
import { unique } from '../../../std/lists.ts'
import { joinNames } from '../../findings/wording.ts'
import { HEALTH_PORTS } from '../../knowledge/health-ports.ts'
import { objectFromManifests } from './input/cluster-index.ts'
import type { IndexedLintInput } from './input/indexed-input.ts'
import type { LintContext, LintResult } from './input/lint.ts'
import type { LintInput } from './input/lint-input.ts'
import { movedProbePort, PROBES, probedPort } from './moved-ports.ts'
import { hasKnownListeningPorts } from './service-ports.ts'

const isHealthPort = (port: number): boolean => HEALTH_PORTS.some(({ ports }) => ports.includes(port))

/** Paths that are often served on a port of their own. */
const HEALTH_PATH = /^\/(?:healthz|livez|readyz|actuator|q\/health)/

/** The numbers in the ports, arguments and variables of the Pod, and in the ConfigMaps that it reads. */
function mentionedNumbers(lintInput: LintInput, pod: Pod): readonly string[] {
  const containers = allContainers(pod)
  const edges = [
    ...(pod.spec.volumes ?? []).flatMap((volume) => readNameEdges([VOLUME_DATA], volume)),
    ...containers.flatMap((container) => readNameEdges([ENV_FROM, ENV], container)),
  ]
  const configData = edges
    .flatMap(({ target }) => (target.kind === 'ConfigMap' ? target.name : []))
    .map((name) => objectFromManifests<ConfigMap>(lintInput, 'ConfigMap', pod.metadata.namespace ?? '', name)?.data)
  const settings = containers.map(({ ports, command, args, env }) => [ports, command, args, env])
  return JSON.stringify([settings, configData]).split(/\D+/)
}

/** What the manifests say about the ports of a container. */
interface ContainerPorts {
  /** Those that it declares, and the targets of its Services if no other container can be meant. */
  readonly served: readonly number[]
  /** The numeric target ports of the Pod's Services. */
  readonly targets: readonly number[]
  /** A Service exposes it, and it serves a single port, which is the application's own. */
  readonly hasOnlyMainPort: boolean
}

function containerPortsOf(container: Container, pod: Pod, lintInput: IndexedLintInput): ContainerPorts {
  const servicePorts = lintInput.servicesOf(pod).flatMap(({ spec }) => spec.ports ?? [])
  const targets = servicePorts
    .map(({ port, targetPort }) => targetPort ?? port)
    .filter((target) => typeof target === 'number')
  const declared = (container.ports ?? []).map(({ containerPort }) => containerPort)
  const served = unique([...declared, ...(pod.spec.containers.length === 1 ? targets : [])])
  // An operator often declares only its metrics or webhook port, and answers probes on another one.
  const isAuxiliary = [...servicePorts, ...(container.ports ?? [])].some(({ name = '' }) => /metric|webhook/.test(name))
  return { served, targets, hasOnlyMainPort: served.length === 1 && servicePorts.length > 0 && !isAuxiliary }
}

/** Reports probes on a port number that neither the container, its Services nor its configuration mention. */
export function unservedProbePorts(container: Container, context: LintContext): LintResult {
  const { lintInput, pod } = context
  const moved = PROBES.flatMap((field) => {
    const problem = movedProbePort(container, field, context)
    return problem ? { ...problem, path: [field], value: `${probedPort(container[field])}` } : []
  })
  if (pod && moved.length > 0 && !hasKnownListeningPorts(lintInput, pod)) return moved
  const probes = PROBES.map((field) => ({ field, port: probedPort(container[field]) }))
  if (!pod || !probes.some(({ port }) => typeof port === 'number')) return undefined
  const { served, targets, hasOnlyMainPort } = containerPortsOf(container, pod, lintInput)
  if (served.length === 0) return undefined
  // If another probe uses a served port, the application has no separate port for its health checks.
  const hasProbeOnServedPort = probes.some(({ port }) => typeof port === 'string' || (port && served.includes(port)))
  return probes.flatMap(({ field, port }) => {
    if (typeof port !== 'number' || [...served, ...targets].includes(port)) return []
    const hasHealthPath = HEALTH_PATH.test(container[field]?.httpGet?.path ?? '')
    const mayHaveHealthPort = !hasProbeOnServedPort && (!hasOnlyMainPort || hasHealthPath || isHealthPort(port))
    if (mayHaveHealthPort) return []
    // Listening ports are known only for a Pod that became ready without guessed ports, so the simulation has tested its probes.
    if (mentionedNumbers(lintInput, pod).includes(`${port}`) || hasKnownListeningPorts(lintInput, pod)) return []
    const servedText = joinNames(served.map(String))
    const message = `the ${field} of container "${container.name}" uses port ${port}, but the container is only known to serve port ${servedText}`
    return [{ message, cause: { type: 'unserved-port', port }, path: [field], value: `${port}` }]
  })
}
