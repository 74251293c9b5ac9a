/**
 * The kube-apiserver flags for admission plugins, encryption at rest and audit logging.
 *
 * Upstream: cmd/kube-apiserver/app/options
 * Left out: API servers with different flags (the last one started applies).
 */

import type { Pod } from '../../api/types.generated.ts'
import { SWITCHABLE_PLUGINS } from '../../apiserver/admission/plugins.ts'
import type { AuditPolicyRule } from '../../apiserver/audit-and-encryption.ts'
import { type Encryption, parseAuditPolicy, parseEncryptionConfig } from '../../images/apiserver-config.ts'
import { normalizePath, withTextFile } from '../../images/file-tree.ts'
import { fileOn } from '../../node/host/files.ts'
import { withOutput } from '../../node/log.ts'
import type { Machine } from '../../node/machine-state.ts'
import { type CommandFlag, commandFlags } from '../../std/command-flags.ts'
import { isWithin } from '../../std/paths.ts'
import { getSorted, sortedKeys } from '../../std/sorted.ts'
import type { Millis } from '../../std/time.ts'
import { isReplayingWith } from '../earlier-session.ts'
import { storeOf, type World, withMachine } from '../world.ts'
import { controlPlaneOf, instanceIdOf } from './connectivity.ts'
import { unreadableObjects } from './encrypted-storage.ts'
import type { Component } from './state.ts'

const SERVER = 'kube-apiserver'

/** The static Pod of a component. */
export const podOf = ({ staticPods = [] }: Machine, component: Component): Pod | undefined =>
  staticPods.find(({ metadata }) => metadata.labels?.component === component)

const serverOn = (machine: Machine): Pod | undefined => podOf(machine, SERVER)

export const flagIn = (pod: Pod | undefined, name: string): string | undefined =>
  pod?.spec.containers[0]?.command?.find((arg) => arg.startsWith(`--${name}=`))?.slice(name.length + 3)

const flagOf = (machine: Machine, name: string): string | undefined => flagIn(serverOn(machine), name)

/** Reads a path in a component's container. */
export const readComponentFile = (machine: Machine, component: Component, path: string): string | undefined =>
  fileOn(machine, hostPathOf(podOf(machine, component)!, path) ?? path)?.text

/** Reads the file that a component's flag refers to. */
export function readFlagFile(machine: Machine, flag: string, component: Component = SERVER): string | undefined {
  const path = flagIn(podOf(machine, component), flag)
  return path === undefined ? undefined : readComponentFile(machine, component, path)
}

function encryptionOn(machine: Machine): readonly Encryption[] {
  const text = readFlagFile(machine, 'encryption-provider-config')
  const read = text === undefined ? undefined : parseEncryptionConfig(text)
  return read && 'found' in read ? read.found : []
}

/**
 * A new encryption configuration applies to later writes. Existing objects keep their encoding until they are
 * rewritten.
 */
function withEncryption(world: World, machine: Machine): World {
  const { encryption = [], ...plane } = controlPlaneOf(world)
  const now = encryptionOn(machine)
  const last = encryption.at(-1)?.providers ?? []
  if (JSON.stringify(now) === JSON.stringify(last)) return world
  const period = { since: storeOf(world).revision, providers: now }
  return { ...world, controlPlane: { ...plane, encryption: [...encryption, period] } }
}

function auditRulesOn(machine: Machine): readonly AuditPolicyRule[] {
  const text = flagOf(machine, 'audit-log-path') === undefined ? undefined : readFlagFile(machine, 'audit-policy-file')
  const read = text === undefined ? undefined : parseAuditPolicy(text)
  return read && 'found' in read ? read.found : []
}

const withoutWildcards = (rule: AuditPolicyRule): AuditPolicyRule => ({
  ...rule,
  ...(rule.users?.includes('*') && { users: [] }),
  ...(rule.verbs?.includes('*') && { verbs: [] }),
  ...(rule.namespaces?.includes('*') && { namespaces: [] }),
})

export function apiServerFlags(machine: Machine): readonly CommandFlag[] {
  const [container] = serverOn(machine)?.spec.containers ?? []
  return commandFlags([...(container?.command ?? []), ...(container?.args ?? [])])
}

function withAdmissionPlugins(world: World, machine: Machine): World {
  const named = apiServerFlags(machine).flatMap(({ name, value }) =>
    /^(?:en|dis)able-admission-plugins$/.test(name)
      ? value
          .split(',')
          .flatMap((plugin) => (SWITCHABLE_PLUGINS.includes(plugin) ? [[plugin, name.startsWith('en')] as const] : []))
      : [],
  )
  const { admissionPlugins: before, ...server } = world.server
  if (named.length === 0) return before ? { ...world, server } : world
  return { ...world, server: { ...server, hasDynamicAdmission: true, admissionPlugins: Object.fromEntries(named) } }
}

/** Applies the flags of an API server that has just started. */
export function onApiServerStarted(before: World, name: string): World {
  const machine = getSorted(before.machines, name)!
  const world = withEncryption(withAdmissionPlugins(before, machine), machine)
  const { auditAndEncryption: _, ...server } = world.server
  const rules = auditRulesOn(machine).map((rule) =>
    isReplayingWith(world, 'audit-wildcards') ? withoutWildcards(rule) : rule,
  )
  const unreadable = isReplayingWith(world, 'reads-without-key') ? [] : unreadableObjects(world)
  const encryptedSince = controlPlaneOf(world).encryption?.at(-1)?.since ?? 0
  if (rules.length === 0 && encryptedSince === 0) return world.server.auditAndEncryption ? { ...world, server } : world
  return {
    ...world,
    server: {
      ...server,
      auditAndEncryption: { rules, auditLog: [], encryptedSince, ...(unreadable.length > 0 && { unreadable }) },
    },
  }
}

/** Maps a path in the container to the host, through the innermost of its hostPath mounts. */
export function hostPathOf({ spec }: Pod, path: string): string | undefined {
  const [mount] = (spec.containers[0]?.volumeMounts ?? [])
    .map((written) => ({ ...written, mountPath: normalizePath(written.mountPath) }))
    .filter(({ mountPath }) => isWithin(path, mountPath))
    .sort((a, b) => b.mountPath.length - a.mountPath.length)
  const base = spec.volumes?.find(({ name }) => name === mount?.name)?.hostPath?.path
  if (!mount || base === undefined) return undefined
  return normalizePath(`${base}/${mount.subPath ?? ''}/${path.slice(mount.mountPath.length)}`)
}

function appendAuditLog(machine: Machine, pod: Pod, text: string, now: Millis): Machine {
  const path = flagOf(machine, 'audit-log-path') ?? ''
  if (path === '-') return withOutput(machine, pod.metadata.uid, SERVER, text, now)
  const hostPath = hostPathOf(pod, path)
  if (hostPath === undefined) return machine
  return { ...machine, files: withTextFile(machine.files, [hostPath, (fileOn(machine, hostPath)?.text ?? '') + text]) }
}

/** Flushes audit events to `--audit-log-path`; `-` means stdout. */
export function flushAuditLog(world: World): World {
  const { auditAndEncryption } = world.server
  if (!auditAndEncryption?.auditLog.length) return world
  const next = { ...world, server: { ...world.server, auditAndEncryption: { ...auditAndEncryption, auditLog: [] } } }
  const name = sortedKeys(controlPlaneOf(world).running).find((candidate) => instanceIdOf(world, candidate, SERVER))
  const machine = name === undefined ? undefined : getSorted(world.machines, name)
  const pod = machine && serverOn(machine)
  return pod
    ? withMachine(next, name!, appendAuditLog(machine, pod, auditAndEncryption.auditLog.join(''), world.now))
    : next
}
