/**
 * Converts a PodSpec to upstream's internal type, which errors quote. There, the host namespace fields are part of the
 * security context.
 */
import type { PodSpec, PodTemplateSpec } from '../../../api/types.generated.ts'
import { internalForm, withJsonTags } from '../../../api/validate/internal-form.ts'

const SECURITY_CONTEXT_FIELDS = ['hostNetwork', 'hostPID', 'hostIPC', 'shareProcessNamespace', 'hostUsers'] as const

const NON_POINTER_FIELDS: readonly (keyof PodSpec)[] = ['hostNetwork', 'hostPID', 'hostIPC']

const GO_NAMES: Readonly<Record<string, string>> = {
  hostNetwork: 'HostNetwork',
  hostPID: 'HostPID',
  hostIPC: 'HostIPC',
  shareProcessNamespace: 'ShareProcessNamespace',
  hostUsers: 'HostUsers',
}

/** In the internal template type, ObjectMeta is embedded. */
export const internalTemplate = ({ metadata = {}, spec = {} as PodSpec }: PodTemplateSpec): object => ({
  ...withJsonTags('meta.v1.ObjectMeta', metadata),
  Spec: internalPodSpec(spec),
})

export function internalPodSpec(spec: PodSpec): object {
  const moved = SECURITY_CONTEXT_FIELDS.map((name): [string, unknown] => [
    GO_NAMES[name]!,
    spec[name] ?? (NON_POINTER_FIELDS.includes(name) ? false : null),
  ])
  const form = internalForm('PodSpec', spec) as Readonly<Record<string, unknown>>
  const context = form.SecurityContext as object | null
  return { ...form, SecurityContext: context === null ? null : { ...Object.fromEntries(moved), ...context } }
}
