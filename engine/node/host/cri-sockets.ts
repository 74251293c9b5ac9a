/** The sockets of a machine's container runtimes. A socket exists while its service runs. */
import { type Files, noFiles, withTextFile } from '../../images/file-tree.ts'
import type { Machine } from '../machine-state.ts'
import { RUNTIMES, type RuntimeName } from '../runtime/runtimes.ts'
import { isUp, serviceOn } from './unit-state.ts'
import { RUNTIME_SERVICES, SERVICE_NAMES, UNITS } from './units.ts'

const RUNTIME_NAMES = Object.keys(RUNTIMES) as readonly RuntimeName[]

/** /var/run is a link to /run, and the scheme is optional. */
const socketPath = (endpoint: string): string => endpoint.replace(/^(unix:\/\/)?(\/var(?=\/run\/))?/, '')

const hasSocket = (machine: Machine, runtime: RuntimeName): boolean =>
  RUNTIME_SERVICES[runtime].every((name) => isUp(serviceOn(machine, name)))

const isSocketOf = (runtime: RuntimeName, endpoint: string): boolean =>
  socketPath(RUNTIMES[runtime].endpoint) === socketPath(endpoint)

/** Whether the runtime answers CRI requests. Docker does not need containerd's CRI plugin. */
export const isRuntimeUp = (machine: Machine, runtime: RuntimeName): boolean =>
  hasSocket(machine, runtime) && !(runtime === 'containerd' && serviceOn(machine, 'containerd').criDisabled)

/** Whether a socket exists at the endpoint, even if it does not serve the CRI. */
export const hasSocketAt = (machine: Machine, endpoint: string): boolean =>
  RUNTIME_NAMES.some((runtime) => isSocketOf(runtime, endpoint) && hasSocket(machine, runtime))

/** The endpoints of the sockets that exist, in the order in which kubeadm looks for them. */
export const criSockets = (machine: Machine): readonly string[] =>
  RUNTIME_NAMES.toSorted()
    .filter((runtime) => hasSocket(machine, runtime))
    .map((runtime) => RUNTIMES[runtime].endpoint)

export const runningRuntimes = (machine: Machine): readonly RuntimeName[] =>
  RUNTIME_NAMES.filter((runtime) => isRuntimeUp(machine, runtime))

/** The runtime that answers CRI requests at an endpoint. */
export const runtimeAt = (machine: Machine, endpoint: string): RuntimeName | undefined =>
  runningRuntimes(machine).find((runtime) => isSocketOf(runtime, endpoint))

/** The contents of /run. */
export const socketFiles = (machine: Machine): Files =>
  SERVICE_NAMES.filter((name) => UNITS[name].socket && isUp(serviceOn(machine, name)))
    .map((name): [string, string] => [UNITS[name].socket!.slice('/run'.length), ''])
    .reduce(withTextFile, noFiles)
