/** Starts a real control plane with nodes that exist only in the API, and the programs around it. They all end with the PID namespace. */

import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { openSync, readFileSync, writeFileSync } from 'node:fs'
import { request } from 'node:https'
import { connect } from 'node:net'
import { join, resolve } from 'node:path'
import { json } from 'node:stream/consumers'
import { setTimeout as sleep } from 'node:timers/promises'
import { promisify } from 'node:util'
import { DEFAULT_STORAGE_CLASS_ANNOTATION, NO_PROVISIONER } from '../../engine/api/well-known-names.ts'
import type { JsonObject } from '../../engine/std/json-value.ts'
import { auditPolicy } from './audit-log.ts'

/** Each recording mounts a folder of its own here. */
export const STATE = '/run/recording'
export const AUDIT_LOG = join(STATE, 'audit.log')
export const SOURCE_CERTIFICATE = join(STATE, 'sources.crt')
export const SOURCE_KEY = join(STATE, 'sources.key')
export const ORACLE = resolve(process.env.ORACLE ?? '../shared/oracle')

/** The identity of Flux and Argo CD, which is one of those that up.sh offers. Only its requests are logged. */
export const TOOL_USER = 'alice'
export const AS_ADMINISTRATOR = `--kubeconfig=${STATE}/admin.kubeconfig`

const FIRST_PORT = 20000
const API_SERVER = `https://127.0.0.1:${FIRST_PORT + 2}`
const CLUSTER_CA = join(STATE, 'pki/ca.crt')
const TOOL_KUBECONFIG = join(STATE, 'tool.kubeconfig')

const ENVIRONMENT: NodeJS.ProcessEnv = {
  PATH: process.env.PATH,
  KUBE: process.env.KUBE,
  HOME: STATE,
  TMPDIR: join(STATE, 'tmp'),
  KUBECONFIG: TOOL_KUBECONFIG,
  SSL_CERT_FILE: SOURCE_CERTIFICATE,
  GIT_SSL_CAINFO: SOURCE_CERTIFICATE,
  // The programs live for seconds, and would spend much of that time collecting garbage.
  GOGC: '400',
  // A copy of a prepared cluster still has the leases of the earlier processes.
  KCM_FLAGS: '--leader-elect=false --use-service-account-credentials=false --kubeconfig=admin.kubeconfig',
  SCHED_FLAGS: '--leader-elect=false',
}

export const runProgram = (program: string, ...args: readonly string[]): Promise<{ stdout: string }> =>
  promisify(execFile)(program, args, { env: ENVIRONMENT })

/** A program that ends would look like a tool that makes no progress, so its end fails the recording. */
export function startProgram(name: string, command: readonly string[], env: NodeJS.ProcessEnv = {}): void {
  const log = openSync(join(STATE, 'log', `${name}.log`), 'w')
  const child = spawn(command[0]!, command.slice(1), {
    cwd: STATE,
    env: { ...ENVIRONMENT, ...env },
    stdio: ['ignore', log, log],
  })
  child.on('exit', (code) => {
    throw new Error(`${name} ended with code ${code}; see log/${name}.log`)
  })
}

export async function untilListening(port: number): Promise<void> {
  for (;;) {
    const socket = connect(port, '127.0.0.1')
    try {
      await once(socket, 'connect')
      socket.destroy()
      return
    } catch {
      await sleep(200)
    }
  }
}

/** Sends a request as the administrator. A PATCH is a merge patch. */
export async function callApi<Result>(method: string, path: string, body?: JsonObject): Promise<Result> {
  const contentType = method === 'PATCH' ? 'application/merge-patch+json' : 'application/json'
  const headers = { Authorization: 'Bearer admin-token', 'Content-Type': contentType }
  const sent = request(API_SERVER + path, { method, headers, ca: readFileSync(CLUSTER_CA) })
  const [response] = await once(sent.end(body && JSON.stringify(body)), 'response')
  const result = await json(response)
  const wasJustPruned = method === 'PATCH' && response.statusCode === 404
  if (response.statusCode >= 300 && !wasJustPruned) throw new Error(`${method} ${path}: ${JSON.stringify(result)}`)
  return result as Result
}

export async function startControlPlane(toolNamespace: string): Promise<void> {
  const policyFile = join(STATE, 'audit-policy.json')
  writeFileSync(policyFile, JSON.stringify(auditPolicy(TOOL_USER)))
  writeFileSync(AUDIT_LOG, '')
  const kubeconfig = {
    clusters: [{ name: 'real', cluster: { server: API_SERVER, 'certificate-authority': CLUSTER_CA } }],
    users: [{ name: TOOL_USER, user: { token: `${TOOL_USER}-token` } }],
    contexts: [{ name: 'real', context: { cluster: 'real', user: TOOL_USER, namespace: toolNamespace } }],
    'current-context': 'real',
  }
  writeFileSync(TOOL_KUBECONFIG, JSON.stringify(kubeconfig))
  const audit = [`--audit-policy-file=${policyFile}`, `--audit-log-path=${AUDIT_LOG}`]
  await runProgram(join(ORACLE, 'up.sh'), STATE, String(FIRST_PORT), ...audit)
}

export const startNodes = (): void =>
  startProgram('nodes', ['python3', join(ORACLE, 'fakelet.py'), '--server', API_SERVER, '--nodes', 'node-1,node-2'])

/** Like a cloud's default class, it binds a claim only when a Pod uses it. The volumes exist already, because nothing provisions them. */
export async function createDefaultStorage(): Promise<void> {
  await callApi('POST', '/apis/storage.k8s.io/v1/storageclasses', {
    metadata: { name: 'standard', annotations: { [DEFAULT_STORAGE_CLASS_ANNOTATION]: 'true' } },
    provisioner: NO_PROVISIONER,
    volumeBindingMode: 'WaitForFirstConsumer',
  })
  for (const name of ['disk-1', 'disk-2', 'disk-3', 'disk-4'])
    await callApi('POST', '/api/v1/persistentvolumes', {
      metadata: { name },
      spec: {
        storageClassName: 'standard',
        capacity: { storage: '100Gi' },
        accessModes: ['ReadWriteOnce'],
        hostPath: { path: `/${name}` },
      },
    })
}
