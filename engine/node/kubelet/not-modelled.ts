/**
 * Records a NotModelled Event for Pod fields that kubefold accepts but ignores. Unsupported volumes and probes are
 * reported where they are used.
 *
 * Upstream: none; a real kubelet implements these fields.
 */
import type { Container, Pod, PodSecurityContext, PodSpec, SecurityContext } from '../../api/types.generated.ts'
import { type NodeContext, record as recordEvent } from '../node-context.ts'
import { containersOf, fieldPathOf, initContainersOf } from './container-kind.ts'

type FieldVisitor = (field: string, isUsed: unknown) => void

function visitPodFields(visit: FieldVisitor, spec: PodSpec): void {
  const { hostPID, hostIPC, securityContext } = spec
  visit('hostPID', hostPID)
  visit('hostIPC', hostIPC)
  visit('resourceClaims', spec.resourceClaims?.length)
  visit('securityContext.sysctls', securityContext?.sysctls?.length)
  visitSecurityFields(visit, securityContext)
}

/** A Localhost profile is not enforced. */
function visitSecurityFields(visit: FieldVisitor, context: SecurityContext | PodSecurityContext | undefined): void {
  visit('securityContext.seLinuxOptions', context?.seLinuxOptions)
  for (const name of ['appArmorProfile', 'seccompProfile'] as const)
    visit(`securityContext.${name}`, context?.[name]?.type === 'Localhost')
}

function visitContainerFields(visit: FieldVisitor, { volumeDevices, securityContext }: Container): void {
  visit('volumeDevices', volumeDevices?.length)
  visit('securityContext.procMount', securityContext?.procMount === 'Unmasked')
  visitSecurityFields(visit, securityContext)
}

function unmodelledFields(pod: Pod): readonly string[] {
  const found: string[] = []
  visitPodFields((field, isUsed) => isUsed && found.push(`spec.${field}`), pod.spec)
  if (pod.status?.extendedResourceClaimStatus) found.push('status.extendedResourceClaimStatus')
  const checkContainer = (container: Container) =>
    visitContainerFields(
      (field, isUsed) => isUsed && found.push(`${fieldPathOf(pod, container.name)}.${field}`),
      container,
    )
  containersOf(pod).forEach(checkContainer)
  initContainersOf(pod).forEach(checkContainer)
  return found
}

/** The Pod runs regardless. */
export function warnUnmodelledFields(ctx: NodeContext, pod: Pod): void {
  const fields = unmodelledFields(pod)
  if (fields.length === 0) return
  const message = `kubefold does not model ${fields.join(', ')}: the Pod runs as if this were not there`
  recordEvent(ctx, pod, 'Warning', 'NotModelled', message)
}
