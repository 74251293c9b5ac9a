/**
 * Finds a server and its credentials in kubeconfig files, by kubectl's rules.
 *
 * Upstream: staging/src/k8s.io/client-go/tools/clientcmd/loader.go
 * Left out: credential plugins and proxies.
 */
import { existsSync } from 'node:fs'
import { homedir } from 'node:os'
import { delimiter, dirname, join, resolve } from 'node:path'
import { isRecord } from '../../engine/std/json-value.ts'
import { parseYaml } from '../../engine/std/yaml.ts'
import { UsageError } from '../arguments/command.ts'
import { readTextFile } from '../disk/text-file.ts'

export interface Connection {
  readonly context: string
  readonly server: URL
  readonly tls: {
    readonly ca: string | undefined
    readonly cert: string | undefined
    readonly key: string | undefined
    readonly rejectUnauthorized: boolean
  }
  readonly headers: Readonly<Record<string, string>>
}

/** A kubeconfig or one of its entries, and the file that it is in. */
interface Section {
  readonly path: string
  readonly fields: Readonly<Record<string, unknown>>
}

const HINT = 'Set KUBECONFIG or --kubeconfig to the file that `kubefold serve` wrote'

function pathsOf(flag: string | undefined): readonly string[] {
  if (flag !== undefined) return [flag]
  const paths = process.env.KUBECONFIG?.split(delimiter).filter(Boolean) ?? []
  if (paths.length === 0) paths.push(join(homedir(), '.kube', 'config'))
  const found = paths.filter((path) => existsSync(path))
  if (found.length === 0) throw new UsageError(`there is no kubeconfig at ${paths.join(' or ')}. ${HINT}`)
  return found
}

function readKubeconfig(path: string): Section {
  const parsed = parseYaml(readTextFile(path, 'the kubeconfig'))
  if (parsed.ok && parsed.empty) return { path, fields: {} }
  if (!parsed.ok || !isRecord(parsed.value)) throw new UsageError(`"${path}" is not a kubeconfig. ${HINT}`)
  return { path, fields: parsed.value }
}

function textOf(section: Section | undefined, field: string): string | undefined {
  const value = section?.fields[field]
  return typeof value === 'string' && value !== '' ? value : undefined
}

/** The first file that has the entry wins. */
function findEntry(files: readonly Section[], kind: string, name: string | undefined): Section | undefined {
  for (const { path, fields } of files) {
    const entries = [fields[`${kind}s`]].flat().filter(isRecord)
    const entry = entries.find((each) => each.name === name)?.[kind]
    if (isRecord(entry)) return { path, fields: entry }
  }
  return undefined
}

/** A path is relative to the kubeconfig that has it. */
function fileOf(section: Section | undefined, field: string): string | undefined {
  const path = textOf(section, field)
  return path && readTextFile(resolve(dirname(section!.path), path), `the ${field}`)
}

function pemOf(section: Section | undefined, field: string): string | undefined {
  const data = textOf(section, `${field}-data`)
  return data ? Buffer.from(data, 'base64').toString() : fileOf(section, field)
}

const isLoopback = ({ hostname }: URL): boolean => /^(localhost|127(\.\d+){3}|\[::1\])$/.test(hostname)

/** kubefold serves only HTTPS on loopback, so any other server is refused without a request. */
function serverOf(context: string, cluster: Section | undefined): URL {
  const address = textOf(cluster, 'server')
  if (!address || !URL.canParse(address)) throw new UsageError(`context "${context}" has no valid server. ${HINT}`)
  const server = new URL(address)
  if (server.protocol !== 'https:' || !isLoopback(server)) throw notKubefold({ context, server })
  return server
}

export const notKubefold = ({ context, server }: Pick<Connection, 'context' | 'server'>): UsageError =>
  new UsageError(`context "${context}" points to ${server.origin}, which is not a kubefold server. ${HINT}`)

export function findConnection(kubeconfig: string | undefined, chosen: string | undefined): Connection {
  const files = pathsOf(kubeconfig).map(readKubeconfig)
  const name = chosen ?? files.map((file) => textOf(file, 'current-context')).find(Boolean)
  if (name === undefined) throw new UsageError(`the kubeconfig has no current context. ${HINT}`)
  const context = findEntry(files, 'context', name)
  if (!context) throw new UsageError(`the kubeconfig has no context "${name}". ${HINT}`)
  const cluster = findEntry(files, 'cluster', textOf(context, 'cluster'))
  const server = serverOf(name, cluster)
  const user = findEntry(files, 'user', textOf(context, 'user'))
  const token = textOf(user, 'token') ?? fileOf(user, 'tokenFile')?.trim()
  const impersonated = textOf(user, 'as')
  return {
    context: name,
    server,
    tls: {
      ca: pemOf(cluster, 'certificate-authority'),
      cert: pemOf(user, 'client-certificate'),
      key: pemOf(user, 'client-key'),
      rejectUnauthorized: cluster?.fields['insecure-skip-tls-verify'] !== true,
    },
    headers: {
      ...(token && { Authorization: `Bearer ${token}` }),
      ...(impersonated && { 'Impersonate-User': impersonated }),
    },
  }
}
