/**
 * Finds the cluster, the user and the namespace that `kubectl get` would use. kubectl itself merges the files of the kubeconfig. In a Pod
 * without one, they are those of the Pod's ServiceAccount.
 */

import { existsSync, readFileSync } from 'node:fs'
import { isIPv6 } from 'node:net'
import { isMap, type JsonObject, jsonAtPath, jsonListAt, jsonTextAt } from '../../engine/std/json-value.ts'
import { UsageError } from '../arguments/command.ts'
import type { KubectlProgram } from './find-kubectl.ts'
import { withAbsolutePaths } from './relative-paths.ts'
import { failureText, LOCAL_COMMAND, type Outcome, parsedOutput, run } from './run-program.ts'

/** Names the cluster of the Pod that kubefold runs in, unless the kubeconfig has a context of this name. */
const IN_CLUSTER = 'in-cluster'

/** @internal Tests point it at a folder of their own. */
export const SERVICE_ACCOUNT = { folder: '/var/run/secrets/kubernetes.io/serviceaccount' }

/** The context that the user has asked for. It must come from the command line, and never from a checked file. */
export interface ContextChoice {
  /** Default: the current context. */
  readonly context?: string | undefined
  /** An absolute path. */
  readonly kubeconfig?: string | undefined
}

export interface Context {
  readonly name: string
  readonly namespace: string
  /** The flags that make kubectl use this context. */
  readonly flags: readonly string[]
  /** This and `user` are written as in a kubeconfig. They may have keys and tokens, so they must never be shown. */
  readonly cluster: JsonObject
  readonly user: JsonObject
  /** False if kubectl could not read a file that `cluster` or `user` names. They then have the paths of their files, and not the contents. */
  readonly hasWholeEntries: boolean
  readonly isServiceAccount: boolean
}

/** The cluster, the user or the context in the output of `kubectl config view --minify`, which has at most one of each. */
function entryOf(view: JsonObject | undefined, kind: 'cluster' | 'user' | 'context'): JsonObject {
  const entry = jsonAtPath(jsonListAt(view, `${kind}s`)[0], kind)
  return isMap(entry) ? entry : {}
}

/** Undefined outside a Pod. The conditions, and the order of the sources of the namespace, are those of kubectl. */
function serviceAccountContext({ env }: KubectlProgram, flags: readonly string[]): Context | undefined {
  const { KUBERNETES_SERVICE_HOST: host, KUBERNETES_SERVICE_PORT: port, POD_NAMESPACE } = env
  const fileOf = (name: string): string => `${SERVICE_ACCOUNT.folder}/${name}`
  if (!host || !port || !existsSync(fileOf('token'))) return undefined
  const mounted = existsSync(fileOf('namespace')) ? readFileSync(fileOf('namespace'), 'utf8').trim() : ''
  return {
    name: IN_CLUSTER,
    namespace: POD_NAMESPACE || mounted || 'default',
    flags,
    cluster: {
      server: `https://${isIPv6(host) ? `[${host}]` : host}:${port}`,
      'certificate-authority': fileOf('ca.crt'),
    },
    user: { tokenFile: fileOf('token') },
    hasWholeEntries: true,
    isServiceAccount: true,
  }
}

/** The Pod's cluster is used only if the kubeconfig loads and has no current context. Otherwise the user has meant another cluster. */
async function hasNoCurrentContext(program: KubectlProgram, flags: readonly string[]): Promise<boolean> {
  const view = parsedOutput(await run(program, ['config', 'view', ...flags, '--output=json'], LOCAL_COMMAND))
  return view !== undefined && !jsonTextAt(view, 'current-context')
}

/** Throws a `UsageError` if there is no such context. */
export async function findContext(program: KubectlProgram, { context, kubeconfig }: ContextChoice): Promise<Context> {
  const fileFlags = kubeconfig === undefined ? [] : [`--kubeconfig=${kubeconfig}`]
  const contextFlags = context === undefined ? [] : [`--context=${context}`]
  const viewWith = (...flags: readonly string[]): Promise<Outcome> =>
    run(
      program,
      ['config', 'view', '--minify', ...contextFlags, ...fileFlags, ...flags, '--output=json'],
      LOCAL_COMMAND,
    )
  const flattened = await viewWith('--flatten')
  // `--flatten` reads every file that the context names, even one that kubectl would not need to connect.
  const outcome = flattened.isOk ? flattened : await viewWith('--raw')
  const inPod = serviceAccountContext(program, fileFlags)
  if (!outcome.isOk) {
    if (inPod && (context ?? IN_CLUSTER) === IN_CLUSTER && (await hasNoCurrentContext(program, fileFlags))) return inPod
    const hint = inPod ? `. Without a kubeconfig, --context ${IN_CLUSTER} names the cluster of this Pod` : ''
    throw new UsageError(
      context === undefined
        ? `kubectl has no current context: ${failureText(outcome)}. Name one with --context, or a dump with --dump`
        : `--context "${context}": ${failureText(outcome)}. \`kubectl config get-contexts\` lists the contexts${hint}`,
    )
  }
  const view = parsedOutput(outcome)
  const name = context ?? jsonTextAt(view, 'current-context')
  const flags = [`--context=${name}`, ...fileFlags]
  const cluster = entryOf(view, 'cluster')
  const named = entryOf(view, 'context')
  const namespace = jsonTextAt(named, 'namespace')
  // In a Pod, a context may set only the namespace.
  if (inPod && view && !cluster.server) return { ...inPod, name, flags, namespace: namespace || inPod.namespace }
  const resolvedEntry = (kind: 'cluster' | 'user'): Promise<JsonObject> =>
    withAbsolutePaths(program, entryOf(view, kind), { list: `${kind}s`, name: jsonTextAt(named, kind), kubeconfig })
  return {
    name,
    // kubectl takes the Pod's namespace even for a context that names another cluster.
    namespace: namespace || inPod?.namespace || 'default',
    flags,
    cluster: await resolvedEntry('cluster'),
    user: await resolvedEntry('user'),
    hasWholeEntries: flattened.isOk,
    isServiceAccount: false,
  }
}
