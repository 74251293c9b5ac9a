/**
 * Converts a PodSpec to upstream's internal type, which errors quote. There, the host namespace fields are part of the
 * security context.
 */
import type { PodSpec, PodTemplateSpec } from '../../../api/types.generated.ts'
import { asWritten, internalForm } from '../../../api/validate/internal-form.ts'

const OF_CONTEXT = ['hostNetwork', 'hostPID', 'hostIPC', 'shareProcessNamespace', 'hostUsers'] as const

const BARE: readonly (keyof PodSpec)[] = ['hostNetwork', 'hostPID', 'hostIPC']

const GO: Readonly<Record<string, string>> = {
  hostNetwork: 'HostNetwork',
  hostPID: 'HostPID',
  hostIPC: 'HostIPC',
  shareProcessNamespace: 'ShareProcessNamespace',
  hostUsers: 'HostUsers',
}

/** In the internal template type, ObjectMeta is embedded. */
export const internalTemplate = ({ metadata = {}, spec = {} as PodSpec }: PodTemplateSpec): object => ({
  ...asWritten('meta.v1.ObjectMeta', metadata),
  Spec: internalPodSpec(spec),
})

export function internalPodSpec(spec: PodSpec): object {
  const moved = OF_CONTEXT.map((name): [string, unknown] => [
    GO[name]!,
    spec[name] ?? (BARE.includes(name) ? false : null),
  ])
  const form = internalForm('PodSpec', spec) as Readonly<Record<string, unknown>>
  const context = form.SecurityContext as object | null
  return { ...form, SecurityContext: context === null ? null : { ...Object.fromEntries(moved), ...context } }
}
