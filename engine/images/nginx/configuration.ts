/**
 * Parses the nginx configuration: directives, blocks and included files. Errors use nginx's messages, with file and
 * line.
 *
 * Upstream: nginx, src/core/ngx_conf_file.c
 */
import { matchesPattern } from '../../shell/pattern.ts'
import { type FileTree, isProblem } from '../file-tree.ts'

export interface Directive {
  readonly name: string
  readonly args: readonly string[]
  readonly inside: readonly Directive[]
  /** `/etc/nginx/nginx.conf:12` */
  readonly at: string
}

/** Thrown for a fatal (`[emerg]`) configuration error. */
export interface Emergency {
  readonly emergency: string
}

export const isEmergency = (thrown: unknown): thrown is Emergency =>
  typeof thrown === 'object' && thrown !== null && 'emergency' in thrown

export function fail(text: string, at: string): never {
  throw { emergency: at === '' ? text : `${text} in ${at}` } satisfies Emergency
}

interface Word {
  readonly text: string
  readonly at: string
  readonly isQuoted: boolean
}

const MARKS: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t' }

const unescaped = (text: string): string => text.replaceAll(/\\(.)/g, (_, letter: string) => MARKS[letter] ?? letter)

const WORD = /#[^\n]*|"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|[{};]|(?:\$\{\w+\}|[^\s{};])+/g

function wordsOf(text: string, file: string): Word[] {
  return [...text.matchAll(WORD)]
    .filter(([word]) => !word.startsWith('#'))
    .map(({ 0: word, index }) => {
      const isQuoted = /^["']/.test(word)
      const at = `${file}:${text.slice(0, index).split('\n').length}`
      return { text: isQuoted ? unescaped(word.slice(1, -1)) : word, at, isQuoted }
    })
}

const IGNORED =
  'absolute_redirect access_log charset client_body_buffer_size client_body_timeout client_header_buffer_size client_header_timeout client_max_body_size daemon env error_log error_page etag expires gzip gzip_comp_level gzip_min_length gzip_proxied gzip_types gzip_vary keepalive keepalive_requests keepalive_timeout large_client_header_buffers log_format log_not_found master_process multi_accept open_file_cache pid proxy_buffer_size proxy_buffering proxy_buffers proxy_busy_buffers_size proxy_connect_timeout proxy_http_version proxy_next_upstream proxy_pass_header proxy_read_timeout proxy_redirect proxy_request_buffering proxy_send_timeout proxy_set_header proxy_ssl_server_name proxy_ssl_verify reset_timedout_connection resolver resolver_timeout send_timeout sendfile server_names_hash_bucket_size server_tokens ssl_certificate ssl_certificate_key ssl_ciphers ssl_dhparam ssl_prefer_server_ciphers ssl_protocols ssl_session_cache ssl_session_tickets ssl_session_timeout tcp_nodelay tcp_nopush types types_hash_max_size use user variables_hash_max_size worker_connections worker_processes worker_rlimit_nofile'.split(
    ' ',
  )

/** The supported directives, each with the contexts that allow it. */
const MODELLED: Readonly<Record<string, readonly string[]>> = {
  events: ['main'],
  http: ['main'],
  include: [],
  server: ['http', 'upstream'],
  upstream: ['http'],
  location: ['server', 'location'],
  listen: ['server'],
  server_name: ['server'],
  root: ['http', 'server', 'location'],
  index: ['http', 'server', 'location'],
  alias: ['location'],
  return: ['server', 'location'],
  proxy_pass: ['location'],
  add_header: ['http', 'server', 'location'],
  default_type: ['http', 'server', 'location'],
  try_files: ['server', 'location'],
  autoindex: ['http', 'server', 'location'],
  stub_status: ['server', 'location'],
}

const ELSEWHERE =
  'allow auth_basic auth_basic_user_file auth_request break deny fastcgi_index fastcgi_param fastcgi_pass geo if internal ip_hash least_conn limit_conn limit_conn_zone limit_req limit_req_zone load_module mail map mirror proxy_cache proxy_cache_path proxy_cache_valid real_ip_header rewrite satisfy set set_real_ip_from split_clients stream sub_filter uwsgi_pass grpc_pass'.split(
    ' ',
  )

interface Reading {
  readonly files: FileTree
  readonly words: readonly Word[]
  readonly file: string
  next: number
}

function check({ text, at }: Word, block: string): void {
  if (ELSEWHERE.includes(text)) fail(`kubefold does not model the directive "${text}"`, at)
  const places = Object.hasOwn(MODELLED, text) ? MODELLED[text]! : undefined
  if (!places && !IGNORED.includes(text)) fail(`unknown directive "${text}"`, at)
  if (places?.length && !places.includes(block)) fail(`"${text}" directive is not allowed here`, at)
}

/** Expands an `include` glob. */
function filesFor(files: FileTree, pattern: string): readonly string[] {
  const [, folder = '', name = ''] = /^(.*)\/([^/]*)$/.exec(pattern) ?? []
  if (!name.includes('*')) return [pattern]
  const names = files.list(folder)
  const isMeant = (one: string) => !one.startsWith('.') && matchesPattern(one, name)
  return isProblem(names) ? [] : [...names].filter(isMeant).map((one) => `${folder}/${one}`)
}

function included(reading: Reading, { args, at }: Directive, block: string): readonly Directive[] {
  const path = args[0]!.startsWith('/') ? args[0]! : `/etc/nginx/${args[0]}`
  if (path === '/etc/nginx/mime.types') return []
  return filesFor(reading.files, path).flatMap((file) => readFile(reading.files, file, block, at))
}

/** Parses the directives of a block or of a whole file. */
function directives(reading: Reading, block: string, isWhole: boolean): readonly Directive[] {
  const found: Directive[] = []
  for (;;) {
    const word = reading.words[reading.next++]
    if (!word && isWhole) return found
    if (!word) return fail('unexpected end of file, expecting "}"', `${reading.file}:${lastLine(reading)}`)
    const isMark = !word.isQuoted && /^[{};]$/.test(word.text)
    if (isMark && word.text === '}' && !isWhole) return found
    if (isMark) fail(`unexpected "${word.text}"`, word.at)
    const one = directive(reading, word, block)
    found.push(...(one.name === 'include' ? included(reading, one, block) : [one]))
  }
}

const lastLine = ({ words }: Reading): string => words.at(-1)?.at.split(':').at(-1) ?? '1'

function directive(reading: Reading, name: Word, block: string): Directive {
  const args: string[] = []
  // The entries of a `types` block are MIME types and not directives.
  if (block !== 'types') check(name, block)
  for (;;) {
    const word = reading.words[reading.next++]
    if (!word) return fail('unexpected end of file, expecting ";" or "}"', `${reading.file}:${lastLine(reading)}`)
    if (!word.isQuoted && word.text === ';') return { name: name.text, args, inside: [], at: name.at }
    if (!word.isQuoted && word.text === '{')
      return { name: name.text, args, inside: directives(reading, name.text, false), at: name.at }
    if (!word.isQuoted && word.text === '}') fail('unexpected "}"', word.at)
    args.push(word.text)
  }
}

function readFile(files: FileTree, file: string, block: string, from: string): readonly Directive[] {
  const text = files.read(file)
  if (typeof text !== 'string') return fail(`open() "${file}" failed (2: No such file or directory)`, from)
  return directives({ files, words: wordsOf(text, file), file, next: 0 }, block, true)
}

export const MAIN_FILE = '/etc/nginx/nginx.conf'

/** The relevant parts of the image's default configuration, used unless a volume hides them. */
const OF_THE_IMAGE: Readonly<Record<string, string>> = {
  [MAIN_FILE]: 'events {}\nhttp {\n  default_type application/octet-stream;\n  include /etc/nginx/conf.d/*.conf;\n}\n',
  '/etc/nginx/conf.d/default.conf':
    'server {\n  listen 80;\n  location / {\n    root /usr/share/nginx/html;\n    index index.html index.htm;\n  }\n}\n',
}

function withFilesOfImage(files: FileTree): FileTree {
  const isCovered = (path: string) => files.mounts.some(({ at }) => at !== '' && `${path}/`.startsWith(`${at}/`))
  const own = Object.keys(OF_THE_IMAGE).filter((path) => !isCovered(path) && !files.stat(path))
  const inside = (folder: string) =>
    own.filter((path) => path.startsWith(`${folder}/`)).map((path) => path.slice(folder.length + 1))
  return {
    ...files,
    read: (path) => (own.includes(path) ? OF_THE_IMAGE[path]! : files.read(path)),
    list: (folder) => {
      const names = files.list(folder)
      return [...inside(folder), ...(isProblem(names) ? [] : names)].sort()
    },
  }
}

/** Returns the directives of the `http` block. */
export function readConfiguration(files: FileTree): readonly Directive[] {
  const main = readFile(withFilesOfImage(files), MAIN_FILE, 'main', '')
  if (!main.some(({ name }) => name === 'events')) throw { emergency: 'no "events" section in configuration' }
  return main.filter(({ name }) => name === 'http').flatMap(({ inside }) => inside)
}
