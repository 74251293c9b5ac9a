/**
 * Records a NotModelled Event for Pod fields that kubefold accepts but ignores. Unsupported volumes and probes are
 * reported where they are used.
 *
 * Upstream: none; a real kubelet implements these fields.
 */
import type { Container, Pod, PodSecurityContext, PodSpec, SecurityContext } from '../../api/types.generated.ts'
import { record as recordEvent, type Turn } from '../turn.ts'
import { containersOf, fieldPathOf, initContainersOf } from './container-kind.ts'

type Note = (field: string, isUsed: unknown) => void

function noteOfPod(note: Note, spec: PodSpec): void {
  const { hostPID, hostIPC, securityContext } = spec
  note('hostPID', hostPID)
  note('hostIPC', hostIPC)
  note('resourceClaims', spec.resourceClaims?.length)
  note('securityContext.sysctls', securityContext?.sysctls?.length)
  noteOfContext(note, securityContext)
}

/** A Localhost profile is not enforced. */
function noteOfContext(note: Note, context: SecurityContext | PodSecurityContext | undefined): void {
  note('securityContext.seLinuxOptions', context?.seLinuxOptions)
  for (const name of ['appArmorProfile', 'seccompProfile'] as const)
    note(`securityContext.${name}`, context?.[name]?.type === 'Localhost')
}

function noteOfContainer(note: Note, { volumeDevices, securityContext }: Container): void {
  note('volumeDevices', volumeDevices?.length)
  note('securityContext.procMount', securityContext?.procMount === 'Unmasked')
  noteOfContext(note, securityContext)
}

function unmodelled(pod: Pod): readonly string[] {
  const found: string[] = []
  noteOfPod((field, isUsed) => isUsed && found.push(`spec.${field}`), pod.spec)
  if (pod.status?.extendedResourceClaimStatus) found.push('status.extendedResourceClaimStatus')
  const look = (one: Container) =>
    noteOfContainer((field, isUsed) => isUsed && found.push(`${fieldPathOf(pod, one.name)}.${field}`), one)
  containersOf(pod).forEach(look)
  initContainersOf(pod).forEach(look)
  return found
}

/** The Pod runs regardless. */
export function sayWhatIsNotModelled(turn: Turn, pod: Pod): void {
  const fields = unmodelled(pod)
  if (fields.length === 0) return
  const message = `kubefold does not model ${fields.join(', ')}: the Pod runs as if this were not there`
  recordEvent(turn, pod, 'Warning', 'NotModelled', message)
}
