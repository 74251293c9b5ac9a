/**
 * Profiles of system calls that an administrator has put on a node: a container that names one is not made where it is missing.
 *
 * Upstream: pkg/kubelet/kuberuntime/security_context.go; containerd (texts of 2.4)
 * Left out: what a profile forbids, which the Pod's Events say.
 */
import { fileOn } from '../host/files.ts'
import type { Turn } from '../turn.ts'
import type { Failure } from './pod-record.ts'

const FOLDER = '/var/lib/kubelet/seccomp'

export function missingProfile({ machine }: Turn, name: string): Failure | undefined {
  const path = `${FOLDER}/${name}`
  if (machine.isStandIn || fileOn(machine, path)) return undefined
  const why = `cannot load seccomp profile "${path}": open ${path}: no such file or directory`
  return { reason: 'CreateContainerError', message: `failed to create containerd container: ${why}` }
}
