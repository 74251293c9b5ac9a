/** Compares two worlds that have a common past, apart from the traces that any command leaves, such as logs and counters. */
import { terminalOf, type World } from '#engine/cluster/world.ts'
import { changesSince } from '#engine/etcd/store.ts'
import { recordsIn } from '#engine/node/kubelet/compact-pod.ts'
import type { Machine } from '#engine/node/machine.ts'
import { MAIN_TASK } from '#engine/shell/state.ts'
import { jsonEquals } from '#engine/std/json-value.ts'
import { sortedEntries, sortedValues } from '#engine/std/sorted.ts'
import type { TerminalName } from '../../../session/messages.ts'
import { TERMINAL, terminalIn } from '../../../session/worker/session.ts'

/** Clients cache what they read, and the API server audits it. */
const TRACE_FILE = /\/\.kube\/cache|\/\.cache\b|audit\.log$/

const contentsOf = (files: Machine['files']): unknown =>
  sortedEntries(files).flatMap(([path, file]) => (TRACE_FILE.test(path) ? [] : { ...file, path, modified: 0 }))

function objectsWritten({ server }: World, since: World): unknown {
  const changes = changesSince(server.store, since.server.store.revision) ?? []
  const entries = changes.flatMap(({ resource, key, after }) => {
    const metadata = { ...after?.metadata, resourceVersion: '', managedFields: [] }
    return /^(events|leases)\b/.test(resource) ? [] : [[`${resource} ${key}`, { ...after, metadata }]]
  })
  return Object.fromEntries(entries)
}

/** Every part of a machine counts, except its login sessions, logs and measurements. */
function machineState(machine: Machine): unknown {
  const pods = recordsIn(machine).map(({ runtime, layers, volumes, processes }) => {
    // A database keeps its data in its process. The other processes are probes and the reader's own sessions.
    const programs = processes.filter(({ purpose }) => purpose.kind === 'main')
    return [runtime, layers, volumes, programs.map(({ state }) => state)]
  })
  const traces = { host: null, failedCommands: null, unmodelledCommands: null, notices: null, traffic: null }
  return { ...machine, ...traces, pods, files: contentsOf(machine.files) }
}

function workstationState(world: World, terminal: TerminalName): unknown {
  const { tasks } = terminalIn(world, terminal).shell
  const { variables, functions, directory } = tasks[MAIN_TASK]!.scope
  const jobs = Object.values(tasks).flatMap(({ job, code }) => (job && code === null ? job : []))
  const files = contentsOf(terminalOf(world, TERMINAL).files)
  return [files, variables, functions, directory, jobs, world.workstationImages, world.workstationContainers]
}

export function haveSameState(one: World, other: World, since: World, terminal: TerminalName): boolean {
  const aspects: readonly ((world: World) => unknown)[] = [
    (world) => objectsWritten(world, since),
    (world) => workstationState(world, terminal),
    ({ machines }) => sortedValues(machines).map(machineState),
    ({ faults, cloud, traffic }) => [faults, cloud, traffic?.sources.map(({ source }) => source)],
    ({ controlPlane }) => [controlPlane?.etcd, controlPlane?.keys, controlPlane?.space],
  ]
  return aspects.every((aspect) => jsonEquals(aspect(one), aspect(other)))
}
