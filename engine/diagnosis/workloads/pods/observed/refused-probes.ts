/**
 * Why a real container refuses the connection of a probe, as far as its log and its settings tell.
 *
 * Suppose that the kubelet probes port 8080. There are three answers, and the first that applies is given:
 * 1. The log says `Listening at: http://127.0.0.1:8080`. The kubelet connects to the Pod's IP address, so it cannot reach that server.
 * 2. The log says `Listening on port 3000`. The probe has the wrong port.
 * 3. Neither is known. The answer says only that the probe cannot connect, and names the other ports that the container declares.
 */

import type { FieldPath } from '../../../../api/pod-template.ts'
import { secondsAllowedBy } from '../../../../kinds/core/pod/lifecycle.ts'
import { isLoopback } from '../../../../std/host.ts'
import { unique } from '../../../../std/lists.ts'
import type { ObservedPodCause } from '../../../causes/workloads/observed-pods.ts'
import type { ProbeCause, ProbeField } from '../../../causes/workloads/probes.ts'
import { appliesToPort, loopbackSettingsOf } from '../../../readiness/loopback-settings.ts'
import { announcedListenersIn } from '../../../reports/listeners.ts'
import { hasSidecar, observedLogOf, type PodContainer } from '../pod-container.ts'

interface Refusal {
  readonly cause: ProbeCause | ObservedPodCause
  /** The field to change, relative to the container. */
  readonly path: FieldPath
}

/**
 * The loopback addresses at which the server listens on the port, according to its log or else its arguments and variables. Empty if that
 * is not known, or if it listens at any other address too.
 */
function loopbackAddressesOf(subject: PodContainer, port: number): readonly string[] {
  const announced = announcedListenersIn(observedLogOf(subject)).filter((listener) => listener.port === port)
  const listeners =
    announced.length > 0 ? announced : loopbackSettingsOf(subject.container).filter((one) => appliesToPort(one, port))
  const addresses = unique(listeners.map(({ address = '' }) => address))
  return addresses.every(isLoopback) ? addresses : []
}

/** @param handler The field of the probe that has the port: `httpGet`, `tcpSocket` or `grpc`. */
export function refusedProbe(subject: PodContainer, probe: ProbeField, handler: string, port: number): Refusal {
  const { container } = subject
  const about = { container: container.name, probe, port }
  const addresses = loopbackAddressesOf(subject, port)
  if (addresses.length > 0)
    return {
      cause: { ...about, type: 'probe-refused-by-bind-address', addresses, hasSidecar: hasSidecar(subject) },
      path: loopbackSettingsOf(container).find((one) => appliesToPort(one, port))?.path ?? [],
    }
  const announced = announcedListenersIn(observedLogOf(subject))
  const listening = unique(announced.map((listener) => listener.port))
  // A program may announce the port of its metrics long before it serves.
  const isOnlyAuxiliary = announced.every(({ line }) => /metric|debug|pprof|prometheus|jmx/i.test(line))
  const declared = (container.ports ?? []).map(({ containerPort }) => containerPort)
  // A program that declares several ports may open them one after the other.
  const isPartlyOpen = [port, ...listening].every((one) => declared.includes(one))
  if (!isOnlyAuxiliary && !isPartlyOpen && !listening.includes(port))
    return { cause: { ...about, type: 'probe-wrong-port', listening }, path: [probe, handler, 'port'] }
  const otherPorts = declared.includes(port) ? [] : declared
  const seconds = secondsAllowedBy(container[probe]!)
  return {
    cause: { ...about, type: 'probe-cannot-connect', otherPorts, seconds, isGrpc: handler === 'grpc' },
    path: otherPorts.length > 0 ? [probe, handler, 'port'] : [probe],
  }
}
