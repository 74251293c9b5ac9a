/** Starts etcd, kube-apiserver, kube-controller-manager and kube-scheduler on loopback. No kubelet runs, so Pods are only scheduled. */
import { type ChildProcess, execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { type AddressInfo, createServer } from 'node:net'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { vi } from 'vitest'
import { createCertificate, environmentIn, writeFiles } from './programs.ts'

export interface ControlPlane {
  /** It has the contexts `admin`, `reader` and `unprivileged`. Only the first has permissions. */
  readonly kubeconfig: string
  /** Runs kubectl as the administrator. */
  readonly kubectl: (...args: readonly string[]) => Promise<string>
  readonly stop: () => Promise<void>
}

const USERS = ['admin', 'reader', 'unprivileged']

async function freePorts(count: number): Promise<readonly number[]> {
  const servers = Array.from({ length: count }, () => createServer().listen(0, '127.0.0.1'))
  await Promise.all(servers.map((server) => once(server, 'listening')))
  const ports = servers.map((server) => (server.address() as AddressInfo).port)
  await Promise.all(servers.map((server) => once(server.close(), 'close')))
  return ports
}

const kubeconfigOf = (port: number, certFile: string): string =>
  JSON.stringify({
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [
      {
        name: 'local',
        cluster: {
          server: `https://127.0.0.1:${port}`,
          'tls-server-name': 'localhost',
          'certificate-authority': certFile,
        },
      },
    ],
    users: USERS.map((name) => ({ name, user: { token: `${name}-token` } })),
    contexts: USERS.map((name) => ({ name, context: { cluster: 'local', user: name } })),
    'current-context': 'admin',
  })

/** @param serverFlags Further flags of kube-apiserver, which runs in `home`. */
export async function startControlPlane(home: string, serverFlags: readonly string[] = []): Promise<ControlPlane> {
  const [clientPort, peerPort, apiPort] = await freePorts(3)
  const { certFile, keyFile } = createCertificate(home, 'localhost')
  const tokens = USERS.map((name) => `${name}-token,${name},${name},${name === 'admin' ? 'system:masters' : 'users'}\n`)
  writeFiles(home, { kubeconfig: kubeconfigOf(apiPort!, certFile), 'tokens.csv': tokens.join('') })
  const kubeconfig = join(home, 'kubeconfig')
  const env = { ...environmentIn(home), KUBECONFIG: kubeconfig }
  const children: ChildProcess[] = []
  const start = (program: string, ...args: readonly string[]): Promise<unknown> => {
    children.push(spawn(program, args, { cwd: home, env, stdio: 'ignore' }))
    return once(children.at(-1)!, 'spawn')
  }
  const kubectl: ControlPlane['kubectl'] = async (...args) =>
    (await promisify(execFile)('kubectl', args, { cwd: home, env })).stdout
  const stop = async (): Promise<void> => {
    await Promise.all(children.filter((child) => child.kill('SIGKILL')).map((child) => once(child, 'exit')))
  }
  const etcd = `http://127.0.0.1:${clientPort}`
  const component = [`--kubeconfig=${kubeconfig}`, '--secure-port=0', '--leader-elect=false', '--kube-api-qps=200']
  try {
    await start(
      'etcd',
      ...['--data-dir=etcd', '--unsafe-no-fsync', `--listen-peer-urls=http://127.0.0.1:${peerPort}`],
      ...[`--listen-client-urls=${etcd}`, `--advertise-client-urls=${etcd}`],
    )
    await start(
      'kube-apiserver',
      ...[`--etcd-servers=${etcd}`, '--bind-address=127.0.0.1', `--secure-port=${apiPort}`],
      ...[
        '--advertise-address=192.0.2.1',
        '--endpoint-reconciler-type=none',
        '--service-cluster-ip-range=10.96.0.0/16',
      ],
      ...[`--tls-cert-file=${certFile}`, `--tls-private-key-file=${keyFile}`, '--token-auth-file=tokens.csv'],
      ...['--authorization-mode=RBAC', '--disable-admission-plugins=TaintNodesByCondition'],
      ...['--service-account-issuer=test', `--service-account-key-file=${keyFile}`],
      `--service-account-signing-key-file=${keyFile}`,
      ...serverFlags,
    )
    await vi.waitFor(() => kubectl('get', '--raw=/readyz'), { timeout: 90_000, interval: 500 })
    await start(
      'kube-controller-manager',
      ...component,
      '--controllers=deployment,replicaset,resourcequota,serviceaccount',
    )
    await start('kube-scheduler', ...component)
  } catch (error) {
    await stop()
    throw error
  }
  return { kubeconfig, kubectl, stop }
}
