/**
 * The local ports that a running `kubectl port-forward` or `kubectl proxy` opens on the user's computer.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/proxy/proxy_server.go
 */
import type { Pod } from '../../api/types.generated.ts'
import { getObject } from '../../etcd/store.ts'
import type { FetchFailure } from '../../images/program.ts'
import type { Forward } from '../../kubectl/commands/port-forward.ts'
import type { ApiPort } from '../../kubectl/commands/proxy.ts'
import type { Frame } from '../../shell/state.ts'
import { withoutPort } from '../../std/host.ts'
import type { HttpRequest, HttpResponse } from '../../std/http.ts'
import { headerOf } from '../../std/http.ts'
import { part } from '../../std/part.ts'
import { sortedEntries } from '../../std/sorted.ts'
import { askServer } from '../asking-servers.ts'
import { TOKENS } from '../identities.ts'
import type { World } from '../world.ts'

const network = part<typeof import('../traffic.ts')>('network')

interface Opened {
  readonly forwards?: readonly Forward[]
  readonly apiPort?: ApiPort
}

const openedBy = (frame: Frame): Opened =>
  (frame.is === 'program' &&
    (frame.state as { readonly running?: { readonly progress: Opened } })?.running?.progress) ||
  {}

/** The ports opened by running commands in all terminals. */
function openedIn(world: World): readonly Opened[] {
  const shells = sortedEntries(world.terminals).map(([, { shell }]) => shell)
  const running = shells.flatMap(({ tasks }) => Object.values(tasks)).filter(({ code }) => code === null)
  return running.flatMap(({ frames }) => frames.map(openedBy))
}

type Answered = readonly [World, HttpResponse | FetchFailure]

const matches = (patterns: readonly string[], text: string): boolean =>
  patterns.some((pattern) => new RegExp(pattern).test(text))

function passes({ hosts, paths, notPaths, notMethods }: ApiPort, request: HttpRequest): boolean {
  const { method, path } = request
  const isWelcome = matches(hosts, withoutPort(headerOf(request, 'host', 'localhost'))) && matches(paths, path)
  return isWelcome && !matches(notPaths, path) && !matches(notMethods, method)
}

/** Forwards a request to the API server with the credentials of `kubectl proxy`. */
function throughApiPort(world: World, port: ApiPort, request: HttpRequest): Answered {
  if (!passes(port, request)) return [world, { code: 403, body: 'Forbidden\n' }]
  if (!request.path.startsWith(port.prefix)) return [world, { code: 404, body: '404 page not found\n' }]
  const { token } = port.credentials
  const headers = request.headers.filter(([name]) => name.toLowerCase() !== 'authorization')
  const asked = {
    ...request,
    isSecure: true,
    path: `/${request.path.slice(port.prefix.length)}`,
    headers: token === undefined ? headers : [...headers, ['Authorization', `Bearer ${token}`] as const],
  }
  return network().answerProgram(world, asked, TOKENS)
}

function throughForward(world: World, { namespace, pod: name, port }: Forward, request: HttpRequest): Answered {
  const pod = getObject(world.server.store, 'pods', `${namespace}/${name}`) as Pod | undefined
  if (!pod?.spec?.nodeName) return [world, { error: 'refused' }]
  return askServer(world, { machine: pod.spec.nodeName, pod: pod.metadata.uid, port }, request)
}

/** Sends a request to a local port. */
export function throughLocalPort(world: World, port: number, request: HttpRequest): Answered {
  const opened = openedIn(world)
  const apiPort = opened.find((one) => one.apiPort?.local === port)?.apiPort
  if (apiPort) return throughApiPort(world, apiPort, request)
  const forward = opened.flatMap(({ forwards = [] }) => forwards).find(({ local }) => local === port)
  return forward ? throughForward(world, forward, request) : [world, { error: 'refused' }]
}
