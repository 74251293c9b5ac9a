/**
 * Runs kubefold again in a Linux network namespace that has only loopback. The API server and the controller are then both inside it, and
 * the controller cannot dial the addresses of simulated Pods on the user's network.
 *
 * This needs `unshare`, and `ip` or `ifconfig`. It also needs root, or permission to create user namespaces. The
 * process can still read the user's files and use Unix sockets. On other systems, and with the library's
 * `exploreProcess`, a container without a network has the same effect.
 */
import { spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { constants, networkInterfaces } from 'node:os'
import { UsageError } from '../../arguments/command.ts'
import { startSupervisor } from './supervisor.ts'

export function hasOnlyLoopback(): boolean {
  const addresses = Object.values(networkInterfaces()).flat()
  return addresses.length > 0 && addresses.every((address) => address?.internal)
}

const ENABLE_LOOPBACK = '(PATH=$PATH:/usr/sbin:/sbin; ip link set lo up || ifconfig lo up) && exec "$@"'

const MARKER = 'KUBEFOLD_LOOPBACK'

const ALTERNATIVE = 'run kubefold in a container without a network (docker run --network none)'

/** Whether `rerunWithLoopback` has started this process, so that no other server is on its network. */
export const isInOwnNamespace = (): boolean => Boolean(process.env[MARKER])

/** The words that put a command in a new namespace, or why there are none. A user without privileges needs a user namespace for that. */
export function findUnshare(): readonly string[] | string {
  let cause = ''
  for (const flags of [['--net'], ['--user', '--map-root-user', '--net']]) {
    const args = [...flags, '/bin/sh', '-c', ENABLE_LOOPBACK, 'kubefold']
    const { status, error, stderr } = spawnSync('unshare', [...args, 'true'], { encoding: 'utf8' })
    if (status === 0) return ['unshare', ...args]
    cause = error ? 'unshare is not installed' : stderr.trim().replaceAll('\n', '; ')
  }
  return cause
}

function unshareCommand(): readonly string[] {
  if (process.platform !== 'linux') throw new UsageError(`loopback only needs Linux. On this system, ${ALTERNATIVE}`)
  const found = findUnshare()
  if (typeof found !== 'string') return found
  throw new UsageError(
    `cannot create a network namespace with only loopback: ${found}. Install util-linux and iproute2 and allow unprivileged user namespaces, or ${ALTERNATIVE}`,
  )
}

const FORWARDED_SIGNALS = ['SIGINT', 'SIGTERM'] as const

/** Repeats this process's command line in the namespace, and returns its exit code. Call it unless `hasOnlyLoopback()`. */
export async function rerunWithLoopback(): Promise<number> {
  if (isInOwnNamespace())
    throw new UsageError(`the new network namespace has more than loopback. Instead, ${ALTERNATIVE}`)
  const command = [...unshareCommand(), process.execPath, ...process.execArgv, ...process.argv.slice(1)]
  const supervisor = await startSupervisor()
  const child = supervisor.spawn(command, { env: { ...process.env, [MARKER]: '1' }, output: 'inherit' })
  const forward = (signal: NodeJS.Signals): void => void child.kill(signal)
  for (const signal of FORWARDED_SIGNALS) process.on(signal, forward)
  try {
    const [code, signal] = (await once(child, 'exit')) as [number | null, NodeJS.Signals]
    return code ?? 128 + constants.signals[signal]
  } finally {
    for (const signal of FORWARDED_SIGNALS) process.off(signal, forward)
    await supervisor.close()
  }
}
