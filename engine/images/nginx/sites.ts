/**
 * Handles a request according to an nginx configuration: selects the `server` and `location`, then applies `return`,
 * `proxy_pass` or static file serving.
 *
 * Upstream: nginx, src/http/{ngx_http_core_module.c,modules}
 * Left out: `rewrite`, variables other than those of the request, `proxy_set_header`, certificates.
 */
import { withoutPort } from '../../std/host.ts'
import { type HttpRequest, type HttpResponse, headerOf, pathOf } from '../../std/http.ts'
import { isProblem } from '../file-tree.ts'
import { isFetchFailure, type ProgramHost } from '../program.ts'
import { page } from '../web-server.ts'
import type { Directive } from './configuration.ts'

interface Asked {
  readonly request: HttpRequest
  readonly host: ProgramHost
  readonly http: readonly Directive[]
  /** The enclosing blocks, innermost first. */
  readonly scopes: readonly (readonly Directive[])[]
  readonly path: string
}

const WORDS: Readonly<Record<number, string>> = {
  301: 'Moved Permanently',
  302: 'Found',
  307: 'Temporary Redirect',
  308: 'Permanent Redirect',
  403: 'Forbidden',
  404: 'Not Found',
  405: 'Not Allowed',
  500: 'Internal Server Error',
  502: 'Bad Gateway',
  503: 'Service Temporarily Unavailable',
  504: 'Gateway Time-out',
}

export function errorPage(code: number): HttpResponse {
  const title = `${code} ${WORDS[code] ?? ''}`.trimEnd()
  const body = `<html>\r\n<head><title>${title}</title></head>\r\n<body>\r\n<center><h1>${title}</h1></center>\r\n<hr><center>nginx</center>\r\n</body>\r\n</html>\r\n`
  return page(body, code)
}

const named = (directives: readonly Directive[], name: string): readonly Directive[] =>
  directives.filter((one) => one.name === name)

const portOf = (listen: string): number => Number(/(?:^|:)(\d+)$/.exec(listen)?.[1] ?? 80)

const portsOf = ({ inside }: Directive): readonly number[] => {
  const listens = named(inside, 'listen').map(({ args }) => portOf(args[0]!))
  return listens.length > 0 ? listens : [80]
}

export const portsIn = (http: readonly Directive[]): readonly number[] => [
  ...new Set(named(http, 'server').flatMap(portsOf)),
]

function answersTo({ inside }: Directive, name: string): boolean {
  const names = named(inside, 'server_name').flatMap(({ args }) => args)
  return names.some((one) => one === name || (one.startsWith('*.') && name.endsWith(one.slice(1))))
}

function serverFor(http: readonly Directive[], port: number, name: string): Directive | undefined {
  const listening = named(http, 'server').filter((server) => portsOf(server).includes(port))
  const isDefault = ({ inside }: Directive) =>
    named(inside, 'listen').some(({ args }) => portOf(args[0]!) === port && args.includes('default_server'))
  return listening.find((server) => answersTo(server, name)) ?? listening.find(isDefault) ?? listening[0]
}

const isPattern = ({ args }: Directive): boolean => args[0] === '~' || args[0] === '~*'

const matches = ({ args: [how, pattern = ''] }: Directive, path: string): boolean =>
  new RegExp(pattern, how === '~*' ? 'i' : '').test(path)

/**
 * nginx's precedence: an exact match, the longest prefix if it has `^~`, the first matching regular expression, the
 * longest prefix.
 */
function locationFor(server: readonly Directive[], path: string): Directive | undefined {
  const locations = named(server, 'location')
  const exact = locations.find(({ args }) => args[0] === '=' && args[1] === path)
  if (exact) return exact
  const [longest] = locations
    .filter((one) => !isPattern(one) && one.args[0] !== '=' && path.startsWith(one.args.at(-1)!))
    .sort((one, other) => other.args.at(-1)!.length - one.args.at(-1)!.length)
  if (longest?.args[0] === '^~') return longest
  return locations.find((one) => isPattern(one) && matches(one, path)) ?? longest
}

const settingOf = ({ scopes }: Asked, name: string): Directive | undefined =>
  scopes.flatMap((scope) => named(scope, name))[0]

/** Expands variables, as in `$host$request_uri`. */
function filled(text: string, { request, host, path }: Asked): string {
  const known: Readonly<Record<string, string>> = {
    host: withoutPort(headerOf(request, 'host')),
    http_host: headerOf(request, 'host'),
    hostname: host.hostname,
    remote_addr: withoutPort(request.remote),
    request_method: request.method,
    request_uri: request.path,
    scheme: request.isSecure ? 'https' : 'http',
    server_addr: withoutPort(request.local),
    server_port: request.local.split(':').at(-1)!,
    uri: path,
    document_uri: path,
    args: request.path.split('?')[1] ?? '',
    http_user_agent: headerOf(request, 'user-agent'),
  }
  return text.replaceAll(/\$\{?(\w+)\}?/g, (variable, name: string) => known[name] ?? variable)
}

function returned(asked: Asked, { args }: Directive): HttpResponse {
  const isCode = /^\d{3}$/.test(args[0]!)
  const code = isCode ? Number(args[0]) : 302
  const text = filled((isCode ? args[1] : args[0]) ?? '', asked)
  if (code >= 301 && code <= 308 && code !== 304)
    return {
      ...errorPage(code),
      headers: [
        ['Content-Type', 'text/html'],
        ['Location', text],
      ],
    }
  if (text === '') return code >= 400 ? errorPage(code) : { code, body: '' }
  return { code, headers: [['Content-Type', settingOf(asked, 'default_type')?.args[0] ?? 'text/plain']], body: text }
}

/** Picks a server of the named `upstream` group, or returns the address unchanged. */
function behind({ http, host, request }: Asked, authority: string): string {
  const group = named(http, 'upstream').find(({ args }) => args[0] === authority)
  const servers = group ? named(group.inside, 'server').filter(({ args }) => !args.includes('down')) : []
  return servers[Math.floor(host.draw('upstream', request.remote, host.now()) * servers.length)]?.args[0] ?? authority
}

/** If `proxy_pass` has a URI, it replaces the matched location prefix. */
function passed(asked: Asked, { args }: Directive, location: Directive): HttpResponse {
  const { request, host } = asked
  const [, scheme, authority = '', own] = /^(https?):\/\/([^/]+)(\/.*)?$/.exec(filled(args[0]!, asked)) ?? []
  if (!scheme) return errorPage(500)
  const [name = '', port] = behind(asked, authority).split(':')
  const path = own === undefined ? request.path : own + request.path.slice(location.args.at(-1)!.length)
  const headers = request.headers.map(([header, value]) =>
    header.toLowerCase() === 'host' ? ([header, authority] as const) : ([header, value] as const),
  )
  const { isSecure: _, ...rest } = request
  const answer = host.fetch(name, Number(port ?? (scheme === 'https' ? 443 : 80)), {
    ...rest,
    path,
    headers,
    ...(scheme === 'https' && { isSecure: true }),
  })
  if (!isFetchFailure(answer)) return answer
  return { ...errorPage(answer.error === 'timeout' ? 504 : 502), after: answer.after ?? 0 }
}

const TYPES: Readonly<Record<string, string>> = {
  html: 'text/html',
  htm: 'text/html',
  css: 'text/css',
  js: 'application/javascript',
  json: 'application/json',
  txt: 'text/plain',
  xml: 'text/xml',
}

function fileAt(asked: Asked, path: string): HttpResponse | undefined {
  const text = asked.host.files().read(path)
  if (isProblem(text)) return undefined
  const type = TYPES[path.split('.').at(-1)!] ?? settingOf(asked, 'default_type')?.args[0] ?? 'text/plain'
  return { code: 200, headers: [['Content-Type', type]], body: text }
}

function folder(asked: Asked, place: string): HttpResponse {
  const pages = settingOf(asked, 'index')?.args ?? ['index.html']
  const found = pages.map((name) => fileAt(asked, `${place}${name}`)).find((one) => one !== undefined)
  if (found) return found
  const names = asked.host.files().list(place)
  if (isProblem(names)) return errorPage(404)
  if (settingOf(asked, 'autoindex')?.args[0] !== 'on') return errorPage(403)
  const links = [...names].map((name) => `<a href="${name}">${name}</a>\r\n`).join('')
  return page(
    `<html>\r\n<head><title>Index of ${asked.path}</title></head>\r\n<body>\r\n${links}</body>\r\n</html>\r\n`,
  )
}

/** Maps a URI to a file path through `alias` or `root`. */
function placeOf(asked: Asked, path: string, location: Directive | undefined): string {
  const alias = location && named(location.inside, 'alias')[0]
  if (alias) return alias.args[0]! + path.slice(location.args.at(-1)!.length)
  return `${settingOf(asked, 'root')?.args[0] ?? '/etc/nginx/html'}${path}`
}

function stored(asked: Asked, location: Directive | undefined): HttpResponse {
  const serve = (path: string): HttpResponse | undefined => {
    const place = placeOf(asked, path, location)
    return path.endsWith('/') ? folder(asked, place) : fileAt(asked, place)
  }
  const tries = settingOf(asked, 'try_files')?.args
  if (!tries) return serve(asked.path) ?? errorPage(404)
  for (const text of tries.slice(0, -1)) {
    const found = serve(filled(text, asked))
    if (found && found.code === 200) return found
  }
  const last = filled(tries.at(-1)!, asked)
  return last.startsWith('=') ? errorPage(Number(last.slice(1))) : (serve(last) ?? errorPage(404))
}

function happens(asked: Asked, server: readonly Directive[], location: Directive | undefined): HttpResponse {
  const own = location?.inside ?? []
  const [answer] = [...named(server, 'return'), ...named(own, 'return')]
  if (answer) return returned(asked, answer)
  const [target] = named(own, 'proxy_pass')
  if (target) return passed(asked, target, location!)
  return stored(asked, location)
}

export function answerAs(http: readonly Directive[], request: HttpRequest, host: ProgramHost): HttpResponse {
  const server = serverFor(http, Number(request.local.split(':').at(-1)), withoutPort(headerOf(request, 'host')))
  if (!server) return errorPage(404)
  const path = pathOf(request)
  const location = locationFor(server.inside, path)
  const asked: Asked = { request, host, http, path, scopes: [location?.inside ?? [], server.inside, http] }
  const response = happens(asked, server.inside, location)
  const more = asked.scopes.map((scope) => named(scope, 'add_header')).find((found) => found.length > 0) ?? []
  const headers = more.map(({ args: [name = '', value = ''] }) => [name, filled(value, asked)] as const)
  return { ...response, headers: [...(response.headers ?? []), ...headers] }
}
