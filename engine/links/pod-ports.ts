/** What the specs of Pods say about their ports. */

import { allContainers } from '../api/pod-template.ts'
import type { Container, ContainerPort, Pod } from '../api/types.generated.ts'

export const declaredPorts = (pod: Pod): readonly ContainerPort[] =>
  allContainers(pod).flatMap(({ ports = [] }) => ports)

/** A port counts as known to a container if it occurs anywhere in it: in a probe, an argument or a variable. */
export const mentionsPort = (container: Container, port: number): boolean =>
  JSON.stringify(container).split(/\D+/).includes(String(port))

/** For each container: its image without the tag or digest, and its command line. */
export const programsOf = ({ spec }: Pod): readonly string[] =>
  spec.containers.map(({ image, command, args }) => JSON.stringify([image?.replace(/[:@][^/]*$/, ''), command, args]))

/**
 * The Pods that lack a port which others among them declare. A Pod that declares no ports and runs the same program as those, such as a
 * canary, is exempt.
 */
export function podsLackingPort(pods: readonly Pod[], port: number): readonly Pod[] {
  const serving = pods.filter((pod) => declaredPorts(pod).some(({ containerPort }) => containerPort === port))
  const programs = new Set(serving.map((pod) => programsOf(pod).join()))
  const lacksPort = (pod: Pod): boolean =>
    !allContainers(pod).some((container) => mentionsPort(container, port)) &&
    !(declaredPorts(pod).length === 0 && programs.has(programsOf(pod).join()))
  return serving.length > 0 ? pods.filter(lacksPort) : []
}
