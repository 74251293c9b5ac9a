/**
 * Runs the login plugin of a kubeconfig user (its `exec` field) once, as kubectl would, and keeps the credential in memory until it expires.
 * kubectl keeps a credential only as long as its own process runs, so it would log in again for each request.
 */

import { existsSync, readFileSync } from 'node:fs'
import { basename, isAbsolute, join, resolve } from 'node:path'
import { type JsonObject, jsonAtPath, jsonListAt, jsonTextAt } from '../../engine/std/json-value.ts'
import { UsageError } from '../arguments/command.ts'
import { printable } from '../process/printable.ts'
import { findOnPath, type KubectlProgram } from './find-kubectl.ts'
import type { Context } from './kubeconfig.ts'
import { kubeFolderOf } from './relative-paths.ts'
import { failureText, LOCAL_COMMAND, type Outcome, parsedOutput, run } from './run-program.ts'
import { canWriteTemporaryKubeconfig } from './temporary-kubeconfig.ts'

const CREDENTIAL_VARIABLE = 'KUBEFOLD_EXEC_CREDENTIAL'

/** With any of these, kubectl does not run the plugin. */
const STATIC_CREDENTIALS = ['token', 'tokenFile', 'username', 'client-certificate', 'client-certificate-data']

export interface Login {
  /** The user for a temporary kubeconfig. Its plugin only prints the credential, which it reads from a variable. */
  readonly user: JsonObject
  /** Calls `send` with that variable. Returns the outcome of the user's plugin instead if it has failed to renew the credential. */
  readonly withCredential: (send: (variables: NodeJS.ProcessEnv) => Promise<Outcome>) => Promise<Outcome>
}

export interface LoginRequest {
  readonly context: Context
  readonly timeoutMs: number
}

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
  // kubectl sends no credential over plain HTTP, and runs no plugin then.
  const isEncrypted = !jsonTextAt(cluster, 'server').startsWith('http://')
  return Boolean(user.exec) && isEncrypted && !STATIC_CREDENTIALS.some((field) => user[field])
}

/** A bare name is looked up on the PATH. */
function commandOf(kubectl: KubectlProgram, exec: JsonObject): string | undefined {
  const command = jsonTextAt(exec, 'command')
  if (isAbsolute(command)) return command
  return basename(command) === command ? findOnPath(command, kubectl.env) : undefined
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

/** kubectl validates the credential, which may be JSON or YAML. */
const hasCredential = ({ isOk, stdout }: Outcome): boolean => isOk && stdout.trim() !== ''

const hasExpired = (outcome: Outcome): boolean =>
  Date.parse(jsonTextAt(parsedOutput(outcome), 'status', 'expirationTimestamp')) <= Date.now()

/** kubectl prints one of these for the status 401. */
const isUnauthorized = ({ stderr }: Outcome): boolean => /You must be logged in|\(Unauthorized\)/.test(stderr)

/** Sends each request with the latest credential. It runs the plugin again if that credential has expired, or if the server has revoked it. */
function renewingCredential(first: Outcome, runPlugin: () => Promise<Outcome>): Login['withCredential'] {
  let latest = Promise.resolve(first)
  const accepted = new Set<Outcome>()
  const revoked = new Set<Outcome>()
  return async (send) => {
    const known = latest
    const previous = await known
    const needsRenewal = !hasCredential(previous) || hasExpired(previous) || revoked.has(previous)
    // Of the requests that find this, only the first runs the plugin.
    if (needsRenewal && latest === known) latest = runPlugin()
    const credential = await latest
    if (!hasCredential(credential)) return { ...credential, isOk: false }
    const outcome = await send({ [CREDENTIAL_VARIABLE]: credential.stdout })
    if (outcome.isOk) accepted.add(credential)
    // A credential that has never worked would only be replaced by another such one.
    else if (isUnauthorized(outcome) && accepted.has(credential)) revoked.add(credential)
    return outcome
  }
}

/** A plugin that prints the credential from a variable. Other users can read the arguments of a process, but not its environment. */
const printingPlugin = ({ apiVersion = '' }: JsonObject): JsonObject => ({
  apiVersion,
  command: process.execPath,
  args: ['--print', `process.env.${CREDENTIAL_VARIABLE}`],
  // The user's options, such as `--require`, could print something else too.
  env: [{ name: 'NODE_OPTIONS', value: '' }],
  interactiveMode: 'Never',
})

/**
 * Undefined if the login is left to kubectl: there is no plugin, only kubectl can start it or explain why it cannot be started, or there
 * is no place for the temporary kubeconfig that would use the credential.
 * Throws a `UsageError` if the plugin fails.
 */
export async function logIn(kubectl: KubectlProgram, request: LoginRequest): Promise<Login | undefined> {
  const { context, timeoutMs } = request
  if (!context.hasWholeEntries || !usesPlugin(context) || hasPluginPolicy(kubectl)) return undefined
  const exec = context.user.exec as JsonObject
  const interactive = exec.interactiveMode !== 'Never' && Boolean(process.stdin.isTTY)
  if (exec.interactiveMode === 'Always' && !interactive) return undefined
  const path = commandOf(kubectl, exec)
  if (!path || !canWriteTemporaryKubeconfig()) return undefined
  const { cluster, user } = context
  const ownVariables = jsonListAt(exec, 'env').map((one) => [jsonTextAt(one, 'name'), jsonTextAt(one, 'value')])
  const KUBERNETES_EXEC_INFO = execInfoOf(exec, cluster, interactive)
  const env: NodeJS.ProcessEnv = { ...kubectl.env, ...Object.fromEntries(ownVariables), KUBERNETES_EXEC_INFO }
  const options = { ...LOCAL_COMMAND, timeoutMs, mayPrompt: true, ignoresInput: !interactive }
  const plugin = { path, env, cwd: kubectl.cwd }
  const runPlugin = (): Promise<Outcome> => run(plugin, jsonListAt(exec, 'args').map(String), options)
  const first = await runPlugin()
  if (first.endedBy === 'not-started') return undefined
  if (!hasCredential(first))
    throw new UsageError(
      `cannot log in to the cluster of context "${context.name}" with "${printable(path)}": ${failureText(first, 'the login plugin')}. Make \`kubectl version\` work with this context first`,
    )
  const impersonation = Object.entries(user).filter(([field]) => /^as(-|$)/.test(field))
  return {
    user: { ...Object.fromEntries(impersonation), exec: printingPlugin(exec) },
    withCredential: renewingCredential(first, runPlugin),
  }
}
