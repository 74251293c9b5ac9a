/**
 * Runs the login plugin of a kubeconfig user (its `exec` field) once, as kubectl would, and keeps the credential in memory until it expires.
 * kubectl keeps a credential only as long as its own process runs, so it would log in again for each request.
 */
import { existsSync, readFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { basename, delimiter, dirname, isAbsolute, join, resolve } from 'node:path'
import { type JsonObject, jsonAtPath, jsonListAt, jsonTextAt } from '../../engine/std/json-value.ts'
import { UsageError } from '../command.ts'
import { printable } from '../printable.ts'
import { findOnPath, type KubectlProgram } from './find-kubectl.ts'
import type { Context } from './kubeconfig.ts'
import { failureText, LOCAL_COMMAND, type Outcome, parsedOutput, run } from './run-program.ts'

const CREDENTIAL_VARIABLE = 'KUBEFOLD_EXEC_CREDENTIAL'

/** With any of these, kubectl does not run the plugin. */
const STATIC_CREDENTIALS = ['token', 'tokenFile', 'username', 'client-certificate', 'client-certificate-data']

export interface Login {
  /** The entries of a kubeconfig in which the plugin is replaced by one that repeats the credential. They do not contain it. */
  readonly cluster: JsonObject
  readonly user: JsonObject
  /** The variables that kubectl needs with that kubeconfig, or the outcome of the plugin if it has failed to renew the credential. */
  readonly variables: () => Promise<{ readonly env: NodeJS.ProcessEnv } | Outcome>
}

export interface LoginRequest {
  readonly context: Context
  readonly kubeconfig: string | undefined
  readonly timeoutMs: number
}

const kubeFolderOf = ({ env }: KubectlProgram): string => join(env.HOME || homedir(), '.kube')

/** The user's preferences can forbid plugins, and only kubectl enforces that. */
function hasPluginPolicy(kubectl: KubectlProgram): boolean {
  const file = resolve(kubectl.cwd, kubectl.env.KUBERC || join(kubeFolderOf(kubectl), 'kuberc'))
  try {
    return /^[^#\n]*credentialPlugin/m.test(readFileSync(file, 'utf8'))
  } catch {
    return existsSync(file)
  }
}

function usesPlugin({ cluster, user }: Context): boolean {
  const isEncrypted = !jsonTextAt(cluster, 'server').startsWith('http://')
  return Boolean(user.exec) && isEncrypted && !STATIC_CREDENTIALS.some((field) => user[field])
}

/** A relative path starts at the first file of the kubeconfig that defines the user. A bare name is looked up on the PATH. */
async function commandOf(kubectl: KubectlProgram, { context, kubeconfig }: LoginRequest): Promise<string | undefined> {
  const command = jsonTextAt(context.user, 'exec', 'command')
  if (isAbsolute(command)) return command
  if (basename(command) === command) return findOnPath(command, kubectl.env)
  const listed = kubectl.env.KUBECONFIG?.split(delimiter).filter(Boolean) ?? []
  const defaultFiles = listed.length > 0 ? listed : [join(kubeFolderOf(kubectl), 'config')]
  const files = kubeconfig === undefined ? defaultFiles : [kubeconfig]
  if (files.length === 1) return resolve(dirname(files[0]!), command)
  for (const file of files) {
    const view = await run(kubectl, ['config', 'view', `--kubeconfig=${file}`, '--output=json'], LOCAL_COMMAND)
    const users = jsonListAt(parsedOutput(view), 'users')
    if (users.some((user) => jsonTextAt(user, 'name') === context.userName)) return resolve(dirname(file), command)
  }
  return undefined
}

/** The value of KUBERNETES_EXEC_INFO, which is the input of a plugin. */
function execInfoOf(exec: JsonObject, cluster: JsonObject, interactive: boolean): string {
  const { extensions: _extensions, ...connection } = cluster
  const extension = jsonListAt(cluster, 'extensions').find(
    (one) => jsonTextAt(one, 'name') === 'client.authentication.k8s.io/exec',
  )
  const clusterInfo = { ...connection, config: jsonAtPath(extension, 'extension') ?? null }
  const spec = { ...(exec.provideClusterInfo === true && { cluster: clusterInfo }), interactive }
  return JSON.stringify({ kind: 'ExecCredential', apiVersion: exec.apiVersion, spec })
}

/** kubectl validates the rest of the credential. */
const hasCredential = (outcome: Outcome): boolean => outcome.isOk && parsedOutput(outcome) !== undefined

const hasExpired = (outcome: Outcome): boolean =>
  Date.parse(jsonTextAt(parsedOutput(outcome), 'status', 'expirationTimestamp')) <= Date.now()

/** Other users can read the arguments of a process, but not its environment. */
const repeatingPlugin = ({ apiVersion = '' }: JsonObject): JsonObject => ({
  apiVersion,
  command: process.execPath,
  args: ['--print', `process.env.${CREDENTIAL_VARIABLE}`],
  env: [{ name: 'NODE_OPTIONS', value: '' }],
  interactiveMode: 'Never',
})

/**
 * Undefined if the login is left to kubectl: there is no plugin, or only kubectl can start it or explain why it cannot be started.
 * Throws a `UsageError` if the plugin fails.
 */
export async function logIn(kubectl: KubectlProgram, request: LoginRequest): Promise<Login | undefined> {
  const { context, timeoutMs } = request
  if (!usesPlugin(context) || hasPluginPolicy(kubectl)) return undefined
  const exec = context.user.exec as JsonObject
  const interactive = exec.interactiveMode !== 'Never' && Boolean(process.stdin.isTTY)
  if (exec.interactiveMode === 'Always' && !interactive) return undefined
  const path = await commandOf(kubectl, request)
  if (!path) return undefined
  const { cluster, user } = context
  const ownVariables = jsonListAt(exec, 'env').map((one) => [jsonTextAt(one, 'name'), jsonTextAt(one, 'value')])
  const KUBERNETES_EXEC_INFO = execInfoOf(exec, cluster, interactive)
  const env: NodeJS.ProcessEnv = { ...kubectl.env, ...Object.fromEntries(ownVariables), KUBERNETES_EXEC_INFO }
  const options = { ...LOCAL_COMMAND, timeoutMs, mayPrompt: true, ignoresInput: !interactive }
  const plugin = { path, env, cwd: kubectl.cwd }
  const runPlugin = (): Promise<Outcome> => run(plugin, jsonListAt(exec, 'args').map(String), options)
  let latest = runPlugin()
  const first = await latest
  if (first.endedBy === 'not-started') return undefined
  if (!hasCredential(first))
    throw new UsageError(
      `cannot log in to the cluster of context "${context.name}" with "${printable(path)}": ${failureText(first, 'the login plugin')}. Make \`kubectl version\` work with this context first`,
    )
  const variables: Login['variables'] = async () => {
    const known = latest
    // Of the requests that find the credential expired, only the first renews it.
    if (hasExpired(await known) && latest === known) latest = runPlugin()
    const outcome = await latest
    return hasCredential(outcome) ? { env: { [CREDENTIAL_VARIABLE]: outcome.stdout } } : { ...outcome, isOk: false }
  }
  const impersonation = Object.entries(user).filter(([field]) => /^as(-|$)/.test(field))
  return { cluster, user: { ...Object.fromEntries(impersonation), exec: repeatingPlugin(exec) }, variables }
}
