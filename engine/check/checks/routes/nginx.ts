/** Finds what the model of nginx leaves out of the configuration that a process has loaded, as far as it concerns the requests that it proxies. */
import { keyOf } from '../../../api/object.ts'
import type { Service } from '../../../api/types.generated.ts'
import { currentView, objectTitle } from '../../../cluster/traffic/graph/entries.ts'
import type { Listener } from '../../../cluster/traffic/graph/listeners.ts'
import { serviceNamed } from '../../../cluster/traffic/routes/host-names.ts'
import type { World } from '../../../cluster/world.ts'
import { type Directive, directivesNamed, everyDirective, parseTime } from '../../../images/nginx/directive.ts'
import { isIgnoredDirective } from '../../../images/nginx/support.ts'
import { upstreamHostOf } from '../../../images/nginx/upstream-names.ts'
import { workloadOf } from '../../../kinds/core/pod/workload-title.ts'
import { hasLoadedConfig, loadedDirectives } from '../../../node/programs/nginx/defaults.ts'
import { seconds } from '../../../std/time.ts'
import type { UnmodelledSetting } from '../../findings/checks/unmodelled-setting.ts'

/** Compression, headers, ciphers, and the timeouts for a slow client or a large body. */
const HARMLESS =
  /^(?:gzip|charset|autoindex_|ssl_|client_|lingering_|proxy_(?:cookie_|ssl_(?:server_name|name|protocols|ciphers|session_reuse)))|^(?:env|etag|expires|http2|underscores_in_headers|server_name_in_redirect|send_timeout|resolver_timeout|proxy_(?:redirect|hide_header|pass_header|pass_request_headers|send_timeout|max_temp_file_size|socket_keepalive))$/

/** nginx's defaults. The model has none of these limits, so a higher one only brings nginx closer to it. */
const DEFAULT_TIMEOUT = seconds(60)
const DEFAULT_WORKER_CONNECTIONS = 512

const isLongTimeout = ({ name, args: [value = ''] }: Directive): boolean =>
  /^proxy_(?:connect|read)_timeout$/.test(name) && (parseTime(value) ?? 0) >= DEFAULT_TIMEOUT

/** The directive's name, with the parameter if only that is not modelled. */
function unmodelledPartOf(directive: Directive): string | undefined {
  const { name, args } = directive
  if (name === 'server') {
    const parameter = args.slice(1).find((argument) => !/^(?:backup|down|resolve|weight=\d+)$/.test(argument))
    return parameter && `server … ${parameter.split('=')[0]}`
  }
  if (name === 'worker_connections') return Number(args[0]) < DEFAULT_WORKER_CONNECTIONS ? name : undefined
  return isIgnoredDirective(name) && !HARMLESS.test(name) && !isLongTimeout(directive) ? name : undefined
}

/** Leaves out the locations and upstream groups that lead only to hosts that were not called. */
function directivesInUse(http: readonly Directive[], calledHosts: readonly string[]): readonly Directive[] {
  const isCalled = ({ args: [address = ''] }: Directive): boolean =>
    calledHosts.includes(upstreamHostOf(address).toLowerCase())
  const groups = directivesNamed(http, 'upstream').filter(({ children }) =>
    directivesNamed(children, 'server').some(isCalled),
  )
  const isInUse = (directive: Directive): boolean => {
    if (directive.name === 'upstream') return groups.includes(directive)
    const [target] = directivesNamed(directive.children, 'proxy_pass')
    if (!target || directivesNamed(directive.children, 'location').length > 0) return directive.name !== 'types'
    const address = target.args[0]!
    return address.includes('$') || isCalled(target) || groups.some(({ args }) => args[0] === upstreamHostOf(address))
  }
  const flatten = (directives: readonly Directive[]): readonly Directive[] =>
    directives.filter(isInUse).flatMap((directive) => [directive, ...flatten(directive.children)])
  return flatten(http)
}

/**
 * For traffic, the model resolves a name with a `resolver` for each request, whereas nginx keeps the answer until it expires.
 * That is the same only for as long as the name has the same addresses.
 */
function keptAddress(initial: World, service: Service, object: string): readonly UnmodelledSetting[] {
  const { clusterIP } = service.spec
  const initialIP = currentView(initial).get<Service>('services', keyOf(service))?.spec.clusterIP ?? clusterIP
  const isHeadless = clusterIP === 'None'
  return isHeadless || clusterIP !== initialIP
    ? [{ type: 'kept-address', object, service: objectTitle(service), isHeadless }]
    : []
}

/** `calledHosts` are those to which the process sends the requests on. Other programs have no such settings. */
export function unmodelledNginxSettings(
  initial: World,
  world: World,
  { instance: { program, state }, record: { pod } }: Listener,
  calledHosts: readonly string[],
): readonly UnmodelledSetting[] {
  if (!program.startsWith('nginx ') || typeof state !== 'string' || !hasLoadedConfig(state)) return []
  const object = workloadOf(pod)
  const http = loadedDirectives(state)
  const resolvedOnce = everyDirective(http).flatMap(({ args, addresses }) =>
    addresses ? upstreamHostOf(args[0]!) : [],
  )
  const services = calledHosts
    .filter((host) => !resolvedOnce.includes(host))
    .flatMap((host) => serviceNamed(world, pod.metadata.namespace!, host)?.service ?? [])
  const directives = directivesInUse(http, calledHosts).flatMap((directive): UnmodelledSetting[] => {
    const name = unmodelledPartOf(directive)
    const isIdle = calledHosts.length === 0 && directive.name.startsWith('proxy_')
    return name && !isIdle ? [{ type: 'directive', object, name, at: directive.at }] : []
  })
  return [...services.flatMap((service) => keptAddress(initial, service, object)), ...directives]
}
