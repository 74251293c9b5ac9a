/**
 * Localhost seccomp profiles. A container cannot be created if its profile is missing from the node.
 *
 * Upstream: pkg/kubelet/kuberuntime/security_context.go; containerd (messages of 2.4)
 * Left out: enforcing the profile. A NotModelled Event reports this.
 */
import { fileOn } from '../../host/files.ts'
import type { NodeContext } from '../../node-context.ts'
import type { Failure } from '../pod-record.ts'

const SECCOMP_ROOT = '/var/lib/kubelet/seccomp'

/**
 * Returns the error for a profile that is not on the node.
 *
 * A machine with `isStandIn` represents a node of the user's real cluster, for example in `kubefold check`. The files
 * on that node are unknown, so every profile is assumed to be installed there.
 */
export function missingProfileFailure({ machine }: NodeContext, name: string): Failure | undefined {
  const path = `${SECCOMP_ROOT}/${name}`
  if (machine.isStandIn || fileOn(machine, path)) return undefined
  const cause = `cannot load seccomp profile "${path}": open ${path}: no such file or directory`
  return { reason: 'CreateContainerError', message: `failed to create containerd container: ${cause}` }
}
