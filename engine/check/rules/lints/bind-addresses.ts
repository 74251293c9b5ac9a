/** The lint for a server that binds the loopback address although a Service or a probe connects to it. */

import type { Container, Pod } from '../../../api/types.generated.ts'
import {
  type LoopbackListener,
  loopbackListenersOf,
  portsProbedAtPodIp,
  probedListener,
} from '../../../diagnosis/readiness/loopback-listeners.ts'
import {
  appliesToPort,
  type LoopbackSetting,
  loopbackSettingsInFile,
  loopbackSettingsOf,
  withoutComments,
} from '../../../diagnosis/readiness/loopback-settings.ts'
import { portNumber } from '../../../node/kubelet/kuberuntime/container-ports.ts'
import { describeLoopbackListener, LOOPBACK_FIX } from '../../findings/cluster/loopback-listener.ts'
import { unseen } from '../../findings/doubts.ts'
import { hasUnmodelledImage } from './image-knowledge.ts'
import type { LintContext, LintProblem, LintResult, Lints } from './input/lint.ts'
import { type MountedFile, mountedFilesOf } from './input/received.ts'
import { hasKnownListeningPorts } from './service-ports.ts'

type LocatedSetting = LoopbackSetting & { readonly location: Pick<LintProblem, 'path' | 'place'> }

/** The ports that something outside the Pod connects to, each with one of its clients. */
function clientsByPort(container: Container, { lintInput, pod }: LintContext): ReadonlyMap<number, string> {
  const clients = new Map(portsProbedAtPodIp(container).map((port) => [port, "the kubelet's probes"]))
  for (const { metadata, spec } of lintInput.servicesOf(pod!))
    for (const { port, targetPort, protocol = 'TCP' } of spec.ports ?? []) {
      const target = portNumber(container, targetPort ?? port)
      if (target !== undefined && protocol === 'TCP')
        clients.set(target, `connections through Service "${metadata.name}"`)
    }
  return clients
}

/**
 * Whether a sidecar or an injected proxy (as with `sidecar.istio.io/inject`) may accept the connections and forward
 * them to the loopback address.
 */
const mayHaveProxy = ({ metadata, spec }: Pod): boolean =>
  spec.containers.length > 1 ||
  (spec.initContainers ?? []).some(({ restartPolicy }) => restartPolicy === 'Always') ||
  /inject/.test(JSON.stringify([metadata.annotations, metadata.labels]))

/** Whether the rest of the configuration may open the port at another address, as `listen 80` does. */
function mayAlsoBindElsewhere(setting: LoopbackSetting, texts: readonly string[]): boolean {
  const rest = texts.map(withoutComments).join(' ').replaceAll(setting.text, '')
  // All addresses: `0.0.0.0`, `[::]`, MongoDB's `--bind_ip_all` or `bindIpAll`, and PostgreSQL's `listen_addresses =
  // '*'`.
  if (/0\.0\.0\.0|\[::\]|bind_?ip_?all|listen_addresses\W+\*/i.test(rest)) return true
  return setting.port !== undefined && rest.split(/\D+/).includes(String(setting.port))
}

/** A container that something outside its Pod connects to. */
interface ConnectedContainer {
  readonly container: Container
  /** For each port, what connects to it, in words that follow "it refuses": `the kubelet's probes`. */
  readonly clients: ReadonlyMap<number, string>
  readonly files: readonly MountedFile[]
  /** The options, variables and lines of files that name the loopback address. */
  readonly settings: readonly LocatedSetting[]
}

const locatedSettingsOf = (container: Container, files: readonly MountedFile[]): readonly LocatedSetting[] => [
  ...loopbackSettingsOf(container).map((setting) => ({ ...setting, location: { path: setting.path.map(String) } })),
  ...files.flatMap(({ text, place }) =>
    loopbackSettingsInFile(text).map((setting) => ({ ...setting, location: { place: place() } })),
  ),
]

const refusalMessage = (listener: LoopbackListener, clients: ConnectedContainer['clients']): string =>
  `container "${listener.container}" ${describeLoopbackListener(listener)}, so it refuses ${clients.get(listener.port)}`

/** For a socket that a simulated server has opened. */
function observedListenerProblem(
  { container, clients, settings }: ConnectedContainer,
  listener: LoopbackListener,
): LintProblem | undefined {
  const location = settings.find((setting) => appliesToPort(setting, listener.port))?.location
  // The rule `not-ready` already reports a refused probe. This lint repeats it only if it can add the place in a
  // ConfigMap.
  if (probedListener(container, [listener]) && !location?.place) return undefined
  const doubt = listener.addresses.includes('::') && unseen('a socket at :: may work in a cluster that has IPv6')
  return { message: refusalMessage(listener, clients), ...location, doubt }
}

/** For a server that is not simulated, so that only its settings suggest where it listens. */
function configuredListenerProblems({
  container,
  clients,
  files,
  settings,
}: ConnectedContainer): readonly LintProblem[] {
  const { command = [], args = [], env = [] } = container
  const texts = [
    ...command,
    ...args,
    ...env.map(({ name, value }) => `${name}=${value}`),
    ...files.map(({ text }) => text),
  ]
  // A setting without a port, such as `HOST=127.0.0.1`, is attributed only if the container has a single port in use.
  const onlyPort = clients.size === 1 ? [...clients.keys()][0] : undefined
  return settings.flatMap((setting) => {
    const port = setting.port ?? onlyPort
    if (port === undefined || !clients.has(port) || mayAlsoBindElsewhere(setting, texts)) return []
    return {
      message: refusalMessage({ container: container.name, port, addresses: [setting.address] }, clients),
      ...setting.location,
      details: [`This assumes that "${setting.text}" sets the address of the server.`],
      doubt: unseen('the server is not simulated, and may listen elsewhere'),
    }
  })
}

function loopbackListeners(container: Container, context: LintContext): LintResult {
  const { lintInput } = context
  const pod = context.pod!
  const clients = clientsByPort(container, context)
  if (clients.size === 0) return undefined
  const files = mountedFilesOf(container, context)
  const connected = { container, clients, files, settings: locatedSettingsOf(container, files) }
  const observed = loopbackListenersOf(lintInput.world, pod).filter(
    (listener) => listener.container === container.name && clients.has(listener.port),
  )
  if (observed.length > 0) return observed.flatMap((listener) => observedListenerProblem(connected, listener) ?? [])
  const isMainContainer = pod.spec.containers[0]?.name === container.name
  if (connected.settings.length === 0 || !isMainContainer) return undefined
  // A model has opened no such socket, whatever the settings say. An image rule states only the ports, and not their address.
  const isSimulated = hasKnownListeningPorts(lintInput, pod) && !hasUnmodelledImage(lintInput, pod, container)
  if (mayHaveProxy(pod) || isSimulated) return undefined
  return configuredListenerProblems(connected)
}

export const BIND_ADDRESSES: Lints = {
  'loopback-listener': {
    subject: 'Container',
    description: 'A server listens only on the loopback address, but a Service or a probe uses its port.',
    why: "Services and the kubelet connect to the Pod's IP address. `kubectl port-forward` still works, which hides the mistake.",
    fix: LOOPBACK_FIX,
    field: 'args',
    check: loopbackListeners,
  },
}
