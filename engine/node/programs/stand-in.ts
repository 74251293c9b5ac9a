/**
 * The stand-in: a generic program that runs in place of an image that kubefold has no model of. It listens on the
 * container's ports, passes probes, and exits successfully where completion is expected, so that third-party manifests
 * become Ready. Its logs and responses state that it is a stand-in.
 *
 * Where every plausible image runs, it answers on every port, except with `hostNetwork` or as a later container beside
 * a modelled one. It runs as root, or as user 1000 with `runAsNonRoot`. It also takes over from a model that exits for
 * lack of a feature, from `nc -l`, and from an init container whose download from the internet fails.
 *
 * That is the stand-in of the preset `laptop`, which differs from that of `kubefold check`. It answers on every path,
 * and runs the container's `command` in a shell as far as it can. An image that is meant to crash runs without a
 * problem, and no registry asks for a pull secret. On most other presets, the pull of an unknown image fails, unless it
 * is a Docker Official Image or comes from a known publisher such as `bitnami` or `quay.io/prometheus`.
 *
 * Left out: the behavior of the real program.
 */

import { isTcp } from '../../api/port-protocol.ts'
import type { Container } from '../../api/types.generated.ts'
import { healthCheckResponse, isHealthCheck } from '../../images/grpc-health.ts'
import type { ProgramOutput } from '../../images/program.ts'
import { runsPlausibleImages } from '../../images/registry/image-settings.ts'
import { httpServer, textResponse } from '../../images/web-server.ts'
import { probesOfContainer } from '../../kinds/core/pod/lifecycle.ts'
import type { HttpRequest, HttpResponse } from '../../std/http.ts'
import { REFUSED_EXIT_CODE, raiseIgnored, raiseRefusal, raiseStandIn } from '../../std/notice.ts'
import { containersOf, isSidecar, kindOf } from '../kubelet/kuberuntime/container-kind.ts'
import { portNumber } from '../kubelet/kuberuntime/container-ports.ts'
import { imageOf } from '../runtime/image-store.ts'
import type { NodeHost, NodeProgram } from './node-host.ts'
import { standInPage } from './stand-in/answer.ts'
import { filesCreatedAtStart } from './stand-in/probed-files.ts'

const NOT_MODELED = 'kubefold does not model what is in this image'

/** The response to every ordinary request. */
export const standInAnswer = textResponse('kubefold runs a stand-in here, because it does not model this image\n')

export const standInBanner = (ports: readonly number[]): string =>
  raiseStandIn(`${NOT_MODELED}: a stand-in ${ports.length === 0 ? 'runs' : `listens on port ${ports.join(', ')}`}\n`)

/** The container's declared TCP ports and the ports of its probes. */
function portsOf(container: Container): readonly number[] {
  const { ports = [] } = container
  const requested = probesOfContainer(container).flatMap((probe) => {
    const port = probe.httpGet?.port ?? probe.tcpSocket?.port ?? probe.grpc?.port
    return port === undefined ? [] : (portNumber(container, port) ?? [])
  })
  const declared = ports.filter(isTcp).map(({ containerPort }) => containerPort)
  return [...new Set([...declared, ...requested])]
}

/** The ports used if the container declares none. */
const DEFAULT_PORTS = [80, 8080]

/** The ports that the container names, and those that its image exposes. */
function knownPorts({ nodeState }: NodeHost): readonly number[] {
  const { container, running, ctx } = nodeState()
  const exposed = imageOf(ctx.machine.images, running.imageDigest)?.content.exposes ?? []
  return [...new Set([...portsOf(container), ...exposed])]
}

function listenPorts(host: NodeHost): readonly number[] {
  const known = knownPorts(host)
  const podPorts = containersOf(host.pod).flatMap(portsOf)
  const candidates = known.length > 0 ? known : DEFAULT_PORTS.filter((port) => !podPorts.includes(port))
  return candidates.filter((port) => !host.isListening(port))
}

/** The ports that the command names for `nc -l`, in whose place the stand-in runs. */
const netcatPorts = ({ argv }: NodeHost): readonly number[] =>
  [...argv.join(' ').matchAll(/\bnc( [^;|&<>\n]*)/g)]
    .map(([, args]) => args!)
    .filter((args) => / -[a-z]*l/.test(args))
    .flatMap((args) => Number((/ -[a-z]*p *(\d+)/.exec(args) ?? /(?<! -[iqw]) (\d+)(?!\S)/.exec(args))?.[1]) || [])

/**
 * Whether the container must run to completion: a regular init container, or any container of a Pod that is not always
 * restarted. In a tutorial, such a Pod is a server if it has a port and belongs to no Job.
 */
function runsToCompletion(host: NodeHost): boolean {
  const { pod, container } = host
  if (kindOf(pod, container.name) === 'init') return !isSidecar(container)
  if (pod.spec.restartPolicy === 'Always') return false
  if (!runsPlausibleImages(host.nodeState().ctx.machine) || pod.metadata.ownerReferences) return true
  return knownPorts(host).length + netcatPorts(host).length === 0
}

/** On the node's network, a stand-in that accepted every port would answer for the whole node. */
function listenInTutorial(host: NodeHost): ProgramOutput {
  for (const path of filesCreatedAtStart(host.container)) host.files().write(path, '')
  const named = netcatPorts(host)
  if (named.length > 0) return { listens: named, standInPorts: 'listed', stdout: standInBanner(named) }
  if (!host.pod.spec.hostNetwork)
    return {
      listens: listenPorts(host),
      standInPorts: 'all',
      stdout: raiseStandIn(`${NOT_MODELED}: a stand-in answers on every port\n`),
    }
  const isAgent = host.pod.metadata.ownerReferences?.[0]?.kind === 'DaemonSet'
  const listens = isAgent ? knownPorts(host) : listenPorts(host)
  return { listens, standInPorts: 'listed', stdout: standInBanner(listens) }
}

function start(host: NodeHost): ProgramOutput {
  if (!host.isPid1 && !host.isChildOfInit) {
    const text = `${NOT_MODELED}: ${host.argv[0]} does nothing\n`
    // A probe or a hook is assumed to succeed, but a user's script must not take the notice for a result.
    return host.purpose === 'session' && !host.isReplayingWith('successful-refusals')
      ? { stderr: raiseRefusal(text), exit: REFUSED_EXIT_CODE }
      : { stdout: raiseIgnored(text), exit: 0 }
  }
  if (runsToCompletion(host))
    return { stdout: raiseStandIn(`${NOT_MODELED}: a stand-in exits successfully\n`), exit: 0 }
  if (runsPlausibleImages(host.nodeState().ctx.machine)) return listenInTutorial(host)
  const listens = listenPorts(host)
  const isGuessed = knownPorts(host).length === 0 && !host.pod.spec.hostNetwork
  return { listens, ...(isGuessed && { standInPorts: 'of-services' as const }), stdout: standInBanner(listens) }
}

/** As an admission webhook, it allows every request and warns that no controller acts on the object. */
function handleAdmissionReview(request: HttpRequest): HttpResponse | undefined {
  if (!request.body.includes('"AdmissionReview"')) return undefined
  const { apiVersion, kind, request: requested } = JSON.parse(request.body) as AdmissionReview
  const warnings = [
    raiseIgnored(
      `kubefold does not model a controller for kind ${requested.kind.kind}: the object is stored but has no effect`,
    ),
  ]
  const body = JSON.stringify({ apiVersion, kind, response: { uid: requested.uid, allowed: true, warnings } })
  return { code: 200, headers: [['Content-Type', 'application/json']], body }
}

interface AdmissionReview {
  readonly apiVersion: string
  readonly kind: string
  readonly request: { readonly uid: string; readonly kind: { readonly kind: string } }
}

export const standInResponse = (request: HttpRequest, page = standInAnswer): HttpResponse =>
  isHealthCheck(request) ? healthCheckResponse() : (handleAdmissionReview(request) ?? page)

export const anyProgram: NodeProgram<null> = {
  ignoresEnvironment: true,
  run: (_state, input, host) => {
    if (input.type === 'start') return [null, start(host)]
    if (input.type === 'signal') return [null, { exit: 0 }]
    if (input.type !== 'http') return [null, {}]
    const page = runsPlausibleImages(host.nodeState().ctx.machine)
      ? standInPage(host, input.request, input.port, knownPorts(host))
      : standInAnswer
    return [null, { response: standInResponse(input.request, page) }]
  },
}

/**
 * A stand-in that listens on `port`, or on the container's ports if it is 0, and identifies itself in every response.
 */
export const standIn = (port: number): NodeProgram<string> | NodeProgram<null> =>
  port === 0
    ? anyProgram
    : httpServer({
        ports: [port],
        banner: () => standInBanner([port]),
        handle: () => standInAnswer,
        ends: { SIGTERM: 0, SIGINT: 0 },
      })
