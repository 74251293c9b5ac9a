/**
 * Recognises network addresses among the keys and values of a container's configuration. It handles URLs, DSNs, lists of `host:port`, and
 * pairs such as DB_HOST and DB_PORT. A field is one key with its value.
 */
import { SETTING_WORDS } from '../../images/products/profiles.ts'
import { groupBy } from '../../std/group-by.ts'
import type { KeyValuePair } from './fields.ts'
import { URL_SCHEMES } from './url-schemes.ts'

export interface NetworkAddress {
  readonly host: string
  readonly port?: number | undefined
  /** The protocol is known only if the address has a URL scheme. */
  readonly protocol?: 'TCP' | 'UDP' | undefined
  /** The URL scheme that supplied the port, if the address has no explicit port. */
  readonly defaultPortScheme?: string | undefined
  /** The value looks like an address, but neither a scheme nor its key confirms that it is one. */
  readonly isGuess?: boolean
}

/** A single word under a key such as ENDPOINT may be no host at all. */
export const isGuessWithoutPort = ({ isGuess, port }: NetworkAddress): boolean => isGuess === true && port === undefined

/** The URL schemes that name a host, with their default ports. */
const SCHEMES: ReadonlyMap<string, number | undefined> = new Map(
  URL_SCHEMES.flatMap(({ schemes, defaultPort }) => schemes.map((scheme) => [scheme, defaultPort] as const)),
)

/** Keys of addresses that a program listens on, announces, accepts, bypasses or hands to a browser, and of values that are no addresses. */
const NOT_A_TARGET =
  /no_?proxy|origin|allow|trusted|whitelist|cors|audience|issuer|listen|bind|advertis|announce|redirect|callback|public|react_app|^vite_|(?:external|root|site).?ur[il]|virtual.?host|server_name|^r[eu]stic_host$|header|referr?er|regex|pattern|xmlns|(?:^|[_.-])(?:sans?|cn|(?:dns|common|alt).?names?|tag|user|password|version|domain)$|image$/i

/** Endings of keys whose values are destinations: `DB_HOST`, `kafka.brokers`. */
const TARGET_SUFFIX =
  /[_.-]?(?:host(?:_?name)?|server|addr(?:ess)?(?:es)?|ur[il]|endpoint|broker|upstream|backend|target|dsn|node|peer|seed)s?$/i

/** Keys whose value may be a host without a scheme or a port: `DB_HOST=postgres`. */
const HOST_KEY = /(?:host|[_.-]host_?name|server|addr|address|endpoint|broker|seed)s?$/i

const LABEL = '[a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?'
const HOST_AND_PORT = new RegExp(`^((?=[a-z])${LABEL}(?:\\.${LABEL}){0,8}\\.?)(?::(\\d{1,5}|\\$\\w*))?$`)

/** Whether the host is an in-cluster DNS name with `.svc` or `.cluster.local`. */
export const isClusterDomainName = (host: string): boolean => /\.(?:svc(?:\.|$)|cluster\.local\.?$)/.test(host)

/** Whether the host begins like that of a StatefulSet's Pod: `db-0.db`. */
export const startsWithOrdinalName = (host: string): boolean => /^[^.]*-\d+\./.test(host)

/** The port is 0 if it is a variable. */
function hostAndPort(text: string): NetworkAddress | undefined {
  const [, host, port] = HOST_AND_PORT.exec(text) ?? []
  if (host === undefined || Number(port) > 65_535) return undefined
  return { host, port: port === undefined ? undefined : Number(port) || 0 }
}

/** Captures the scheme, a variant such as the `+srv` of `mongodb+srv`, and the authority. */
const URL_START = /(?<![\w+.-])([A-Za-z][\w-]{0,20})(\+[\w+]{1,20})?:\/\/\/?([^/?#]*)/

/** gRPC's `dns:///web:80` only says how to look the name up. */
function protocolOfScheme(scheme: string): NetworkAddress['protocol'] {
  if (scheme === 'dns') return undefined
  return scheme === 'udp' ? 'UDP' : 'TCP'
}

/** A URL may have several hosts: `mongodb://db-0,db-1/shop`. */
function addressesInUrl(url: string): readonly NetworkAddress[] {
  const [whole = '', name = '', variant = '', authority = ''] = URL_START.exec(url) ?? []
  const scheme = name.toLowerCase()
  if (!SCHEMES.has(scheme) || (whole.includes(':///') && scheme !== 'dns')) return []
  // A password with a slash ends the authority early.
  if (!authority.includes('@') && /^[^?]*@/.test(url)) return []
  // These variants do not use the default port of their scheme: `redis+sentinel://`.
  const port = /srv|sentinel|unix/.test(variant) ? undefined : SCHEMES.get(scheme)
  const protocol = protocolOfScheme(scheme)
  const hosts = authority.slice(authority.lastIndexOf('@') + 1).replace(/\)+$/, '')
  return hosts.split(',').flatMap((text): readonly NetworkAddress[] => {
    const address = hostAndPort(text)
    if (!address) return []
    return [{ ...address, protocol, ...(address.port === undefined && port && { port, defaultPortScheme: scheme }) }]
  })
}

/** The comma between two URLs: `http://es-0:9200,http://es-1:9200`. */
const URL_SEPARATOR = /,(?=[\w=.:+-]{1,80}:\/\/)/

/** Database drivers have notations of their own: `user@tcp(db:3306)/shop`, `jdbc:oracle:thin:@db:1521:shop` and `tcp:db,1433`. */
const withoutDriverSyntax = (value: string): string =>
  /(?:^|@)tcp\(([^()]*)\)/.exec(value)?.[1] ??
  /^jdbc:oracle:\w+:[^@]*@\/{0,2}([^:/]+:\d+)/.exec(value)?.[1] ??
  value.replace(/^(?:tcp:)?([\w.-]+),(\d+)$/, '$1:$2')

/** Ports below this one are more often the tags of images, as in `redis:7`. */
const MIN_GUESSED_PORT = 80

function addressesOfField({ key, value, isAssigned }: KeyValuePair): readonly NetworkAddress[] {
  const plain = withoutDriverSyntax(value)
  if (plain.includes('://')) return plain.split(URL_SEPARATOR).flatMap(addressesInUrl)
  const isTarget = plain !== value || TARGET_SUFFIX.test(key)
  return plain.split(',').flatMap((item): readonly NetworkAddress[] => {
    // Drops Kafka's node ID in `1@kafka:9093`, the login in `user:secret@db:27017`,
    // and what follows the port in `zk:2181/kafka` or `zk:2888:3888`.
    const address = hostAndPort(
      item.replace(/^\d+@|^[^:@]+:[^@]*@(?=[^:]+:\d)/, '').replace(/(:\d+)(?:\/.*|:\d+)$/, '$1'),
    )
    if (!address) return []
    const isPeerPod = /peers?$/i.test(key) && startsWithOrdinalName(address.host)
    const isHost = HOST_KEY.test(key) || isPeerPod || /\.[^.]+\.svc(?:\.|$)/.test(address.host)
    // Under a key such as ENDPOINT or SERVER, a single word may also name a cloud resource or a product.
    const isGuess = !address.host.includes('.') && !/host|addr/i.test(key)
    if (address.port === undefined) return isAssigned && isHost ? [{ ...address, isGuess }] : []
    if (isTarget || isClusterDomainName(address.host)) return [address]
    return address.port >= MIN_GUESSED_PORT ? [{ ...address, isGuess: true }] : []
  })
}

/**
 * Under these keys, a single word is usually the program's own name or a product, unless the key also matches `SERVER_PRODUCT`.
 */
const AMBIGUOUS_KEY = /(?:server|seed|host_?name)s?$/i
const SERVER_PRODUCT = new RegExp(`db|database|sql|cache|mq|smtp|mail|ldap|${SETTING_WORDS}`, 'i')

const isProbablyNotHost = ({ host, port }: NetworkAddress, { key, value }: KeyValuePair): boolean =>
  port === undefined && value === host && !host.includes('.') && AMBIGUOUS_KEY.test(key) && !SERVER_PRODUCT.test(key)

const withoutCaseAndSeparators = (key: string): string => key.toLowerCase().replace(/[_.-]/g, '')

/** In a file, the same key occurs in many sections. */
const MAX_LINES_APART = 3

export interface FoundAddress<Source extends KeyValuePair> extends NetworkAddress {
  readonly field: Source
  /** The field that has the port, if that is another one. */
  readonly portField?: Source
}

/** Returns the addresses among the fields of one file, one command line or one container's environment variables. */
export function addressesAmong<Source extends KeyValuePair>(
  fields: readonly Source[],
): readonly FoundAddress<Source>[] {
  const byKey = groupBy(fields, ({ key }) => withoutCaseAndSeparators(key))
  const nearestField = ({ line }: KeyValuePair, keys: readonly string[]): Source | undefined => {
    // The offset of 0.1 breaks a tie in favour of the following line.
    const distance = (field: Source): number => Math.abs(field.line - line - 0.1)
    return keys
      .flatMap((key) => byKey.get(key) ?? [])
      .filter((field) => Math.abs(field.line - line) <= MAX_LINES_APART)
      .sort((first, second) => distance(first) - distance(second))[0]
  }
  return fields.flatMap((field) => {
    const addresses = isNonDestinationKey(field.key) ? [] : addressesOfField(field)
    if (addresses.length === 0) return []
    // For REDIS_HOST, the stem is "redis", and the related keys are REDIS_ENABLED and REDIS_PORT.
    const stem = withoutCaseAndSeparators(field.key.replace(TARGET_SUFFIX, ''))
    const enabledField = nearestField(field, [`${stem}enabled`, `enable${stem}`])
    if (/^(?:false|no|off|0)$/i.test(enabledField?.value ?? '')) return []
    const portKeys = [
      `${stem}port`,
      `${stem}portnumber`,
      `${stem}portvalue`,
      `${withoutCaseAndSeparators(field.key)}port`,
    ]
    const portField = nearestField(field, portKeys)
    // A list of single words without a port is more often one of names to match than one of servers.
    if (!portField && /^[a-z0-9-]+(?:,[a-z0-9-]+)+$/.test(field.value)) return []
    const called = addresses.filter((address) => portField || !isProbablyNotHost(address, field))
    return called.map((address): FoundAddress<Source> => {
      // DB_PORT overrides the default port of the scheme in DB_URL. A bare PORT beside URL (an empty stem) does not.
      const lacksExplicitPort = address.port === undefined || (address.defaultPortScheme !== undefined && stem !== '')
      if (!lacksExplicitPort || !portField) return { ...address, port: address.port || undefined, field }
      const port = /^\d{1,5},?$/.test(portField.value) ? Number.parseInt(portField.value, 10) : undefined
      return { ...address, port: port || undefined, defaultPortScheme: undefined, field, portField }
    })
  })
}

export const isNonDestinationKey = (key: string): boolean => NOT_A_TARGET.test(key)
