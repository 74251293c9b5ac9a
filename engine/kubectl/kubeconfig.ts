/**
 * Loads and merges kubeconfig files, and resolves the server, namespace and credentials of a connection. When files
 * define the same name, the first one wins.
 *
 * Upstream: staging/src/k8s.io/client-go/tools/clientcmd
 * Left out: running `exec` and `auth-provider` credential plugins. Such a user is identified only by its kubeconfig
 * name.
 */
import { base64OfText, encodeBase64, textOfBase64 } from '../std/base64.ts'
import { goQuote } from '../std/go-text.ts'
import { rememberedByText } from '../std/remembered.ts'
import { isList, isMap, type Tree, type TreeMap, treeAt } from '../std/tree.ts'
import { parseYaml } from '../std/yaml.ts'
import type { Client, Credentials } from './client.ts'
import type { FlagValues } from './flags.ts'
import { absolutePath, baseDirectory, joinPath } from './paths.ts'
import { isRefusal, type Refusal, refuse, refuseAfterAsking, refuseBare } from './refusal.ts'

export type Entries = Readonly<Record<string, TreeMap>>

export interface Kubeconfig {
  readonly clusters: Entries
  readonly users: Entries
  readonly contexts: Entries
  readonly currentContext: string
  /** The file that each entry was loaded from, keyed like `users/mia`. */
  readonly origins: Readonly<Record<string, string>>
}

export const EMPTY_CONFIG: Kubeconfig = { clusters: {}, users: {}, contexts: {}, currentContext: '', origins: {} }

/** Fields in the order of the Go structs, which is how they are printed in JSON. */
const FIELDS = {
  cluster:
    'server tls-server-name insecure-skip-tls-verify certificate-authority certificate-authority-data proxy-url disable-compression extensions',
  user: 'client-certificate client-certificate-data client-key client-key-data token tokenFile as as-uid as-groups as-user-extra username password auth-provider exec extensions',
  context: 'cluster user namespace extensions',
  exec: 'command args env apiVersion installHint provideClusterInfo interactiveMode',
} as const

/** The field names of an entry type. */
export const fieldsOf = (part: 'cluster' | 'user' | 'context'): readonly string[] => FIELDS[part].split(' ')

/** Fields that are written even when they are empty. */
const ALWAYS: Readonly<Record<'cluster' | 'user' | 'context', TreeMap>> = {
  cluster: { server: '' },
  user: {},
  context: { cluster: '', user: '' },
}

function ordered(map: TreeMap, fields: string): TreeMap {
  const known = fields.split(' ').filter((field) => field in map)
  return Object.fromEntries(known.map((field) => [field, map[field]!]))
}

const inOrder = (part: 'cluster' | 'user' | 'context', map: TreeMap): TreeMap => {
  const result = ordered({ ...ALWAYS[part], ...map }, FIELDS[part])
  return isMap(result.exec) ? { ...result, exec: ordered(result.exec, FIELDS.exec) } : result
}

const entriesOf = (list: Tree | undefined, part: 'cluster' | 'user' | 'context'): Entries => {
  const entries: Record<string, TreeMap> = {}
  for (const item of isList(list) ? list : []) {
    const name = treeAt(item, 'name')
    const value = treeAt(item, part)
    if (typeof name === 'string') entries[name] ??= isMap(value) ? value : {}
  }
  return entries
}

export function configFromTree(tree: Tree, file: string): Kubeconfig {
  const parts = {
    clusters: entriesOf(treeAt(tree, 'clusters'), 'cluster'),
    users: entriesOf(treeAt(tree, 'users'), 'user'),
    contexts: entriesOf(treeAt(tree, 'contexts'), 'context'),
  }
  const origins = Object.entries(parts).flatMap(([part, entries]) =>
    Object.keys(entries).map((name) => [`${part}/${name}`, file]),
  )
  const current = treeAt(tree, 'current-context')
  return { ...parts, currentContext: typeof current === 'string' ? current : '', origins: Object.fromEntries(origins) }
}

const listOf = (entries: Entries, part: 'cluster' | 'user' | 'context'): Tree => {
  const names = Object.keys(entries).sort()
  return names.length === 0 ? null : names.map((name) => ({ name, [part]: inOrder(part, entries[name]!) }))
}

/** Serializes a kubeconfig, in the field order of the Go struct. */
export const configTree = (config: Kubeconfig): TreeMap => ({
  kind: 'Config',
  apiVersion: 'v1',
  clusters: listOf(config.clusters, 'cluster'),
  users: listOf(config.users, 'user'),
  contexts: listOf(config.contexts, 'context'),
  'current-context': config.currentContext,
})

const merged = (first: Kubeconfig, second: Kubeconfig): Kubeconfig => ({
  clusters: { ...first.clusters, ...second.clusters, ...first.clusters },
  users: { ...first.users, ...second.users, ...first.users },
  contexts: { ...first.contexts, ...second.contexts, ...first.contexts },
  currentContext: first.currentContext || second.currentContext,
  origins: { ...second.origins, ...first.origins },
})

/** The files to load, in order of precedence: --kubeconfig, KUBECONFIG, or ~/.kube/config. */
export function configFiles(client: Client, flags: FlagValues): readonly string[] {
  if (flags.text('kubeconfig')) return [flags.text('kubeconfig')]
  const named = (client.env.KUBECONFIG ?? '').split(':').filter((file) => file !== '')
  return named.length > 0 ? named : [`${client.env.HOME ?? ''}/.kube/config`]
}

/** Memoized, because every command reads the same files, and a long-running command rereads them on each resume. */
const parsedOf = rememberedByText((text) => parseYaml(text))

export function readConfigFile(client: Client, file: string): Kubeconfig | Refusal | undefined {
  const content = client.files.read(absolutePath(client, file))
  if (content === undefined) return undefined
  const parsed = parsedOf(typeof content === 'string' ? content : '')
  if (!parsed.ok) return refuse(`error loading config file ${goQuote(file)}: yaml: ${parsed.problem.says}`)
  for (const part of ['clusters', 'contexts', 'users']) {
    const value = treeAt(parsed.value, part)
    if (typeof value === 'string')
      return refuse(
        `error loading config file ${goQuote(file)}: json: cannot unmarshal string into Go struct field Config.${part} of type []v1.Named${part[0]!.toUpperCase()}${part.slice(1, -1)}`,
      )
  }
  const kind = treeAt(parsed.value, 'kind')
  if (typeof kind === 'string' && kind !== 'Config')
    return refuse(
      `error loading config file ${goQuote(file)}: no kind ${goQuote(kind)} is registered for version ${goQuote(String(treeAt(parsed.value, 'apiVersion')))} in scheme "pkg/runtime/scheme.go:111"`,
    )
  return configFromTree(parsed.value, file)
}

/** Loads the merged kubeconfig, without flag overrides. */
export function loadConfig(client: Client, flags: FlagValues): Kubeconfig | Refusal {
  let config = EMPTY_CONFIG
  for (const file of configFiles(client, flags)) {
    const next = readConfigFile(client, file)
    if (next === undefined && flags.text('kubeconfig')) return refuse(`stat ${file}: no such file or directory`)
    if (isRefusal(next)) return next
    if (next) config = merged(config, next)
  }
  return config
}

export interface Connection {
  readonly server: string
  readonly namespace: string
  readonly credentials: Credentials
  readonly impersonation: Readonly<Record<string, string | readonly string[]>>
}

interface Chosen {
  readonly context: TreeMap
  readonly cluster: TreeMap
  readonly user: TreeMap
  readonly userName: string
  readonly clusterName: string
}

const textOf = (map: TreeMap, field: string): string => {
  const value = map[field]
  return typeof value === 'string' ? value : ''
}

/**
 * Reports a --context, --cluster or --user that is not in the kubeconfig. Upstream's message differs if the command
 * resolves its namespace first.
 */
function missingEntry(config: Kubeconfig, flags: FlagValues, seeksNamespace: boolean): Refusal | undefined {
  const [context, cluster, user] = ['context', 'cluster', 'user'].map((flag) => flags.text(flag))
  if (context && !config.contexts[context])
    return seeksNamespace
      ? refuseBare(`Error in configuration: context was not found for specified context: ${context}`)
      : refuse(`context ${goQuote(context)} does not exist`)
  if (user && !config.users[user]) return refuse(`auth info ${goQuote(user)} does not exist`)
  if (cluster && !config.clusters[cluster])
    return refuse(
      seeksNamespace ? `no server found for cluster ${goQuote(cluster)}` : `cluster ${goQuote(cluster)} does not exist`,
    )
  return undefined
}

/** The commands that build a client before they resolve their namespace. */
const CONNECTS_FIRST =
  /^(apply|create(?! token)( \S+)*|replace|diff|run|expose|autoscale|cordon|uncordon|drain|wait|explain|top nodes?|auth (can-i|whoami)|certificate \S+|api-resources|api-versions|cluster-info( dump)?|version|proxy|set env)$/

/** The kubeconfig error that those commands report before any other validation. */
export function earlyProblem(client: Client, command: string, flags: FlagValues): Refusal | undefined {
  if (!CONNECTS_FIRST.test(command) || !['context', 'cluster', 'user'].some((flag) => flags.text(flag)))
    return undefined
  const config = loadConfig(client, flags)
  return isRefusal(config) ? undefined : missingEntry(config, flags, false)
}

function choose(config: Kubeconfig, flags: FlagValues): Chosen | Refusal {
  const missing = missingEntry(config, flags, flags.text('namespace') === '')
  if (missing) return missing
  const contextName = flags.text('context') || config.currentContext
  const context = config.contexts[contextName]
  const clusterName = flags.text('cluster') || textOf(context ?? {}, 'cluster')
  const userName = flags.text('user') || textOf(context ?? {}, 'user')
  const cluster = config.clusters[clusterName]
  const user = config.users[userName]
  return { context: context ?? {}, cluster: cluster ?? {}, user: user ?? {}, userName, clusterName }
}

/** The path of a file from a flag, or from an entry relative to its kubeconfig. Empty if neither is set. */
function fileNamed(config: Kubeconfig, entry: TreeMap, field: string, origin: string, flags: FlagValues): string {
  if (flags.text(field)) return flags.text(field)
  const path = textOf(entry, field)
  return path && joinPath(baseDirectory(config.origins[origin] ?? ''), path)
}

/** Validates that referenced files are readable and that at most one authentication method is set. */
function problemsOf(client: Client, config: Kubeconfig, chosen: Chosen, flags: FlagValues): string[] {
  const problems: string[] = []
  const check = (label: string, entry: TreeMap, field: string, origin: string, shownName: string): void => {
    const path = fileNamed(config, entry, field, origin, flags)
    if (path && client.files.read(absolutePath(client, path)) === undefined)
      problems.push(`unable to read ${label} ${path} for ${shownName} due to open ${path}: no such file or directory`)
  }
  const { user, cluster, userName, clusterName } = chosen
  const has = (field: string): boolean => Boolean(flags.text(field) || textOf(user, field) || user[`${field}-data`])
  if (has('client-certificate')) {
    if (!has('client-key'))
      problems.push(
        `client-key-data or client-key must be specified for ${userName} to use the clientCert authentication method.`,
      )
    check('client-cert', user, 'client-certificate', `users/${userName}`, userName)
    check('client-key', user, 'client-key', `users/${userName}`, userName)
  }
  const ways = [
    ...(flags.text('token') || user.token ? ['token'] : []),
    ...(['username', 'password'].some((field) => flags.text(field) || user[field]) ? ['basicAuth'] : []),
  ]
  if (ways.length > 1)
    problems.push(
      `more than one authentication method found for ${userName}; found [${ways.join(' ')}], only one is allowed`,
    )
  check('certificate-authority', cluster, 'certificate-authority', `clusters/${clusterName}`, clusterName)
  return problems
}

/** The user's client certificate, PEM-encoded. */
function certificateOf(client: Client, config: Kubeconfig, { user, userName }: Chosen, flags: FlagValues): string {
  const data = textOf(user, 'client-certificate-data')
  if (data) return textOfBase64(data)
  const path = fileNamed(config, user, 'client-certificate', `users/${userName}`, flags)
  return path && String(client.files.read(absolutePath(client, path)) ?? '')
}

function impersonationOf(flags: FlagValues, user: TreeMap): Connection['impersonation'] {
  const as = flags.text('as') || textOf(user, 'as')
  const groups = flags.list('as-group')
  const headers: Record<string, string | readonly string[]> = {}
  if (as) headers['impersonate-user'] = as
  if (groups.length > 0) headers['impersonate-group'] = groups
  if (flags.text('as-uid')) headers['impersonate-uid'] = flags.text('as-uid')
  for (const extra of flags.list('as-user-extra')) {
    const [key, value = ''] = extra.split('=')
    headers[`impersonate-extra-${key}`] = value
  }
  return headers
}

function credentialsOf(client: Client, config: Kubeconfig, flags: FlagValues, chosen: Chosen): Credentials {
  const { user, userName } = chosen
  const pick = (flag: string, field: string): string => flags.text(flag) || textOf(user, field)
  const token = pick('token', 'token')
  const username = pick('username', 'username')
  const password = pick('password', 'password')
  const clientCertificate = certificateOf(client, config, chosen, flags)
  return {
    user: userName,
    ...(token && { token }),
    ...(username && { username }),
    ...(password && { password }),
    ...(clientCertificate && { clientCertificate }),
  }
}

const identifies = (user: TreeMap, credentials: Credentials): boolean =>
  Boolean(
    credentials.token ||
      credentials.username ||
      credentials.clientCertificate ||
      user.exec ||
      user['auth-provider'] ||
      user.tokenFile,
  )

const BELONGINGS = '/var/run/secrets/kubernetes.io/serviceaccount'

/** The in-cluster configuration: a process in a Pod uses the Pod's ServiceAccount token and namespace. */
function inCluster(client: Client, flags: FlagValues): Connection | undefined {
  const { KUBERNETES_SERVICE_HOST: host, KUBERNETES_SERVICE_PORT: port, POD_NAMESPACE: own } = client.env
  const token = client.files.read(`${BELONGINGS}/token`)
  if (!host || !port || typeof token !== 'string') return undefined
  const place = own || String(client.files.read(`${BELONGINGS}/namespace`) ?? '').trim()
  return {
    server: `https://${host}:${port}`,
    namespace: flags.text('namespace') || place || 'default',
    credentials: { user: '', token: flags.text('token') || token },
    impersonation: impersonationOf(flags, {}),
  }
}

/** Parses the server URL. Without a scheme, only `host:port` is allowed. */
function addressOf(named: string): string | Refusal {
  if (/^[a-z][a-z0-9+.-]*:\/\/[^/ ]+(\/|$)/i.test(named)) return named
  const [host = '', ...path] = named.split('/')
  if (path.join('/') !== '') return refuse(`host must be a URL or a host:port pair: ${goQuote(named)}`)
  return host.includes(' ')
    ? refuseBare('Unable to connect to the server: invalid character " " in host name')
    : `http://${named}`
}

/** Resolves the server, namespace, credentials and impersonation headers. */
export function connectionOf(client: Client, flags: FlagValues): Connection | Refusal {
  const config = loadConfig(client, flags)
  if (isRefusal(config)) return config
  const timeout = flags.text('request-timeout')
  if (!/^(\d+|(\d+(\.\d+)?(ns|us|µs|ms|s|m|h))+)$/.test(timeout))
    return refuse(
      'Invalid timeout value. Timeout must be a single integer in seconds, or an integer followed by a corresponding time unit (e.g. 1s | 2m | 3h)',
    )
  const chosen = choose(config, flags)
  if (isRefusal(chosen)) return chosen
  const problems = problemsOf(client, config, chosen, flags)
  if (problems.length === 1) return refuse(problems[0]!)
  if (problems.length > 1)
    return refuseBare(`Error in configuration: \n${problems.map((text) => `* ${text}`).join('\n')}`)
  const named = flags.text('server') || textOf(chosen.cluster, 'server')
  const around = named ? undefined : inCluster(client, flags)
  if (around) return around
  const server = addressOf(named || 'localhost:8080')
  if (isRefusal(server)) return server
  const credentials = credentialsOf(client, config, flags, chosen)
  if (server.startsWith('https:') && !identifies(chosen.user, credentials))
    return refuseAfterAsking('Please enter Username: ')
  const impersonation = impersonationOf(flags, chosen.user)
  const namespace = flags.text('namespace') || textOf(chosen.context, 'namespace') || 'default'
  if (impersonation['impersonate-user'] === undefined && Object.keys(impersonation).length > 0)
    return refuse(`requesting uid, groups or user-extra for ${chosen.userName} without impersonating a user`)
  return { server, namespace, credentials, impersonation }
}

/** Encodes a file's content for a `…-data` field. */
export const fileAsBase64 = (content: string | readonly number[]): string =>
  typeof content === 'string' ? base64OfText(content) : encodeBase64(content)
