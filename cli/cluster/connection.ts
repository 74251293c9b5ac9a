/**
 * Prepares the command `kubectl get --raw`, so that it reaches the cluster that `kubectl get` reads, as the same user, and without a new
 * login for each request. Nothing listens on a port or a socket, and no credential is on a command line.
 */
import { jsonTextAt } from '../../engine/std/json-value.ts'
import { UsageError } from '../arguments/command.ts'
import type { KubectlProgram } from './find-kubectl.ts'
import { type Context, type ContextChoice, findContext } from './kubeconfig.ts'
import { type Login, logIn } from './login-plugin.ts'
import { type Outcome, type RunOptions, run } from './run-program.ts'
import { type ChosenKubeconfig, temporaryKubeconfig } from './temporary-kubeconfig.ts'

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
  /** The server's URL without its path, if that has a login. Other users could read it in an argument, so it goes into a kubeconfig. */
  readonly privateOrigin?: string
}

/**
 * Some versions of kubectl, such as 1.33, drop the path of the server's URL for `--raw`, and others keep it. Both send the same request if the
 * path is moved from the URL to the request.
 */
function routeTo({ cluster }: Context): Route {
  const [, origin = '', path = ''] = /^(https?:\/\/[^/?#]*)([^?#]*)/i.exec(jsonTextAt(cluster, 'server')) ?? []
  const prefix = path.replace(/\/+$/, '')
  if (!prefix) return { flags: [], prefix }
  if (origin.includes('@')) return { flags: [], prefix, privateOrigin: origin }
  // `--server` makes kubectl forget the kubeconfig's `tls-server-name`.
  const serverName = jsonTextAt(cluster, 'tls-server-name')
  return { flags: [`--server=${origin}`, ...(serverName ? [`--tls-server-name=${serverName}`] : [])], prefix }
}

/** Uses the user's own kubeconfig, unless kubectl needs other entries than it has. */
function kubeconfigFor(
  context: Context,
  route: Route,
  login: Login | undefined,
  isImpersonating: boolean,
): ChosenKubeconfig {
  // With `--as`, kubectl ignores the ServiceAccount of its Pod, and turns to localhost:8080.
  const isOwnUnusable = route.privateOrigin !== undefined || (context.isServiceAccount && isImpersonating)
  if (!login && !isOwnUnusable) return { flags: context.flags, close: (): void => {} }
  const cluster = { ...context.cluster, ...(route.privateOrigin && { server: route.privateOrigin }) }
  try {
    return temporaryKubeconfig({ cluster, user: (login ?? context).user })
  } catch (error) {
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
  const { impersonation = [] } = choice
  const context = await findContext(kubectl, choice)
  const route = routeTo(context)
  const login = await logIn(kubectl, { context, timeoutMs: loginMs })
  const { flags, close } = kubeconfigFor(context, route, login, impersonation.length > 0)
  const request: Connection['request'] = (path, options) => {
    const args = ['get', ...flags, `--raw=${route.prefix}${path}`, ...route.flags, ...impersonation]
    const send = (variables: NodeJS.ProcessEnv): Promise<Outcome> =>
      run({ ...kubectl, env: { ...kubectl.env, ...variables } }, args, options)
    return login ? login.withCredential(send) : send({})
  }
  return { context, mayAskForLogin: !login && Boolean(context.user.exec), request, close }
}
