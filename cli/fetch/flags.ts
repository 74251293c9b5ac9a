/** The flags that concern remote sources. They are the only way to allow more than HTTPS and SSH to public addresses. */
import { parseDuration } from '../../engine/std/duration.ts'
import { type Flag, type ParsedArgs, UsageError } from '../arguments/command.ts'
import type { Network } from './connect.ts'
import { mirrorHost, parseAllowedHost, systemResolver } from './guard.ts'
import { parseMirrors } from './mirrors.ts'

export const CACHE_FLAG: Flag = {
  value: 'DIR',
  completion: 'folder',
  example: '/var/cache/kubefold',
  help: 'Keep downloaded sources and the results of earlier runs in this folder. The default is the variable KUBEFOLD_CACHE, or else a folder in your cache directory, such as `~/.cache/kubefold`.',
}

export const NETWORK_FLAGS: Readonly<Record<string, Flag>> = {
  mirror: {
    value: 'FROM=TO',
    isRepeatable: true,
    example: 'ghcr.io=registry.corp.example/ghcr',
    help: 'Download from a mirror. If an address starts with FROM, that part is replaced with TO. Start TO with `http://` if the mirror has no TLS.',
  },
  'allow-host': {
    value: 'HOST',
    isRepeatable: true,
    example: 'charts.corp.example',
    help: 'Allow downloads from this host even if it has a private address or uses plain HTTP. By default, both are refused. Write HOST, HOST:PORT or *.DOMAIN.',
  },
  'token-host': {
    value: 'REGISTRY=HOST',
    isRepeatable: true,
    example: 'registry.corp.example=gitlab.corp.example',
    help: 'Allow your login for REGISTRY to be sent to HOST. You need this if the registry lets another host issue its tokens.',
  },
  'fetch-timeout': {
    value: 'TIME',
    default: '5m',
    example: '30s',
    help: 'Give up on a download after this long, in real time.',
  },
}

const MAX_TIMEOUT_MILLIS = 24 * 60 * 60 * 1000

function timeoutOf(args: ParsedArgs): number {
  const text = args.text('fetch-timeout') ?? ''
  const time = parseDuration(text)
  if (typeof time === 'number' && time > 0) return Math.ceil(Math.min(time, MAX_TIMEOUT_MILLIS))
  throw new UsageError(`--fetch-timeout must be a duration such as 30s or 5m, not "${text}"`)
}

function tokenHostOf(text: string): readonly [string, string] {
  const [, registry, host] = /^([\w.:[\]-]+)=([\w.:[\]-]+)$/.exec(text.toLowerCase()) ?? []
  if (registry && host) return [registry, host]
  throw new UsageError('--token-host must be REGISTRY=HOST, such as registry.example.com=gitlab.example.com')
}

export function networkOf(args: ParsedArgs): Network {
  const mirrors = parseMirrors(args.list('mirror'))
  return {
    mirrors,
    allowed: [...args.list('allow-host').map(parseAllowedHost), ...mirrors.map(mirrorHost)],
    tokenHosts: args.list('token-host').map(tokenHostOf),
    resolve: systemResolver,
    env: process.env,
    timeoutMillis: timeoutOf(args),
    retryMillis: 500,
  }
}
