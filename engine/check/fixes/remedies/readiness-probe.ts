/** The remedy that gives a container a readiness probe on a port that it or its Service declares. */

import { isTcp } from '../../../api/port-protocol.ts'
import type { Container, ContainerPort } from '../../../api/types.generated.ts'
import { type JsonObject, jsonMapAt } from '../../../std/json-value.ts'
import { unique } from '../../../std/lists.ts'
import { setField } from '../../model/applications/remedy.ts'
import { requestPortsOf, servesRequests } from './related-objects.ts'
import { appContainersOf, type Proposal, type Target } from './remedy.ts'

const HANDLERS: readonly string[] = ['httpGet', 'grpc', 'tcpSocket', 'exec']

/** The TCP ports of the container. If it has none and is alone in its Pod, those that its Services target by number. */
export function probePortsOf(target: Target, { ports }: Container): readonly ContainerPort[] {
  const declared = (ports ?? []).filter(isTcp)
  if (declared.length > 0 || target.workload.spec.containers.length > 1) return declared
  const targeted = requestPortsOf(target)
    .filter(isTcp)
    .map(({ port, targetPort }) => targetPort || port)
  return unique(targeted).flatMap((containerPort) => (typeof containerPort === 'number' ? [{ containerPort }] : []))
}

export function readinessProbe(target: Target): readonly Proposal[] {
  const { workload } = target
  const unprobed = appContainersOf(target).filter(({ container }) => !container.readinessProbe)
  return unprobed.flatMap(({ container, path }) => {
    const { name } = container
    const tcpPorts = probePortsOf(target, container)
    const proposal = (probe: JsonObject, how: string, port?: number): Proposal => ({
      remedy: 'readiness-probe',
      container: name,
      summary: `give container "${name}" a readinessProbe ${how}`,
      changes: [setField(workload.manifest, [...path, 'readinessProbe'], probe)],
      parameters: port === undefined ? { handler: 'of-liveness-probe' } : { handler: 'tcp', port },
    })
    const liveness = jsonMapAt(workload.manifest.object, ...path, 'livenessProbe')
    const handler = tcpPorts.length > 0 ? HANDLERS.find((key) => liveness[key]) : undefined
    // Without its timeout, a slow handler would fail as a readiness probe.
    const copied = Object.fromEntries(
      Object.entries(liveness).filter(([key]) => key === handler || key === 'timeoutSeconds'),
    )
    const proposals = [
      ...(handler ? [proposal(copied, 'with the handler of its livenessProbe')] : []),
      ...tcpPorts.map(({ name: portName, containerPort }) =>
        proposal(
          { tcpSocket: { port: portName ?? containerPort } },
          portName ? `on port "${portName}" (${containerPort})` : `on port ${containerPort}`,
          containerPort,
        ),
      ),
    ]
    return servesRequests(target) ? proposals.map((one, rank) => ({ ...one, rank })) : proposals
  })
}
