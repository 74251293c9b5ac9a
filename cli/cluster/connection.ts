/**
 * Prepares the command `kubectl get --raw`, so that it reaches the cluster that `kubectl get` reads, as the same user, and without a new
 * login for each request. Nothing listens on a port or a socket, and no credential is written to a file or to a command line.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { type JsonObject, jsonTextAt } from '../../engine/std/json-value.ts'
import { UsageError } from '../command.ts'
import type { KubectlProgram } from './find-kubectl.ts'
import { type Context, type ContextChoice, findContext } from './kubeconfig.ts'
import { logIn } from './login-plugin.ts'
import { type Outcome, type RunOptions, run } from './run-program.ts'

export interface ConnectionChoice extends ContextChoice {
  /** kubectl's flags `--as` and `--as-group`, with their values. */
  readonly impersonation?: readonly string[]
}

export interface Connection {
  readonly context: Context
  /** kubectl runs the user's login plugin itself, so a request may have to wait for the user. */
  readonly mayAskForLogin: boolean
  readonly request: (path: string, options: RunOptions) => Promise<Outcome>
  readonly close: () => void
}

interface Route {
  readonly flags: readonly string[]
  /** Precedes the path of each request. */
  readonly prefix: string
}

/**
 * Some versions of kubectl, such as 1.33, drop the path of the server's URL for `--raw`, and others keep it. Both send the same request if the
 * path is moved from the URL to the request.
 */
function routeTo({ name, cluster }: Context): Route {
  const [, origin = '', path = ''] = /^(https?:\/\/[^/?#]*)([^?#]*)/i.exec(jsonTextAt(cluster, 'server')) ?? []
  const prefix = path.replace(/\/+$/, '')
  if (!prefix) return { flags: [], prefix }
  if (origin.includes('@'))
    throw new UsageError(
      `the server of context "${name}" has both a path and a login in its URL, and other users could see that login in kubectl's arguments. Move it to the "username" and "password" of the kubeconfig's user`,
    )
  // `--server` makes kubectl forget the kubeconfig's `tls-server-name`.
  const serverName = jsonTextAt(cluster, 'tls-server-name')
  return { flags: [`--server=${origin}`, ...(serverName ? [`--tls-server-name=${serverName}`] : [])], prefix }
}

interface Selection {
  readonly flags: readonly string[]
  readonly close: () => void
}

/** Writes a kubeconfig with one context, in a folder that only this user can open. */
function temporaryKubeconfig({ cluster, user }: { cluster: JsonObject; user: JsonObject }): Selection {
  const name = 'kubefold'
  const config = {
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [{ name, cluster }],
    users: [{ name, user }],
    contexts: [{ name, context: { cluster: name, user: name } }],
  }
  let folder: string | undefined
  const close = (): void => {
    if (folder) rmSync(folder, { recursive: true, force: true })
  }
  try {
    folder = mkdtempSync(resolve(tmpdir(), 'kubefold-kubeconfig-'))
    const file = join(folder, 'config')
    writeFileSync(file, JSON.stringify(config), { mode: 0o600 })
    return { flags: [`--context=${name}`, `--kubeconfig=${file}`], close }
  } catch (error) {
    close()
    throw new UsageError(
      `cannot write a temporary kubeconfig: ${(error as Error).message}. Set TMPDIR to a writable folder`,
    )
  }
}

/** Throws a `UsageError` if the context does not exist, or its login plugin fails. */
export async function openConnection(
  kubectl: KubectlProgram,
  choice: ConnectionChoice,
  loginMs: number,
): Promise<Connection> {
  const { kubeconfig, impersonation = [] } = choice
  const context = await findContext(kubectl, choice)
  const route = routeTo(context)
  const login = await logIn(kubectl, { context, kubeconfig, timeoutMs: loginMs })
  // With `--as`, kubectl ignores the ServiceAccount of its Pod, and turns to localhost:8080.
  const entries = context.isServiceAccount && impersonation.length > 0 ? context : login
  const { flags, close } = entries ? temporaryKubeconfig(entries) : { flags: context.flags, close: (): void => {} }
  const request: Connection['request'] = async (path, options) => {
    const variables = login ? await login.variables() : { env: {} }
    if (!('env' in variables)) return variables
    const args = ['get', ...flags, `--raw=${route.prefix}${path}`, ...route.flags, ...impersonation]
    return run({ ...kubectl, env: { ...kubectl.env, ...variables.env } }, args, options)
  }
  return { context, mayAskForLogin: !login && Boolean(context.user.exec), request, close }
}
