/** API warnings for a workload's Pod template, returned on create and whenever the generation changes. */
import type { KubeObject } from '../../api/object.ts'
import type { PodTemplateSpec } from '../../api/types.generated.ts'
import { hostnameWarnings, podTemplateWarnings } from '../core/pod/warnings.ts'

type Workload = KubeObject & { readonly spec?: { readonly template?: PodTemplateSpec } }

export const generationChanged = ({ metadata }: KubeObject, old: KubeObject | undefined): boolean =>
  metadata.generation !== old?.metadata.generation

export const templateWarnings = (object: Workload, old: Workload | undefined): readonly string[] =>
  generationChanged(object, old) || !old ? podTemplateWarnings(object.spec?.template, 'spec.template') : []

/** The workload's name becomes part of its Pods' names and host names. */
export const namingWarnings = (workload: KubeObject, old: KubeObject | undefined): readonly string[] =>
  old ? [] : hostnameWarnings(workload, 'Pod names and hostnames')

export const workloadWarnings = (workload: Workload, old: Workload | undefined) => [
  ...namingWarnings(workload, old),
  ...templateWarnings(workload, old),
]
