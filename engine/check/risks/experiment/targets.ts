/** The words and selectors with which an experiment refers to a workload. */
import { POD_TEMPLATE_HASH_LABEL } from '../../../api/well-known-names.ts'
import { memoize } from '../../../std/cache.ts'
import { shellWord } from '../../../std/shell-word.ts'
import { titleOf } from '../../model/objects/identity.ts'
import type { Workload } from '../../model/objects/workload.ts'
import type { ModelWorkload } from '../../model/risks/application-model.ts'
import type { Subject } from './experiment.ts'

/** A workload of the model, with its manifest. */
export type SubjectWorkload = Workload & {
  readonly model: ModelWorkload
  /** The Pods of another workload in its namespace have all of its labels. */
  readonly sharesLabels?: boolean
}

const selectsPodsOf = (one: Workload, other: Workload): boolean =>
  one.namespace === other.namespace && Object.entries(one.labels).every(([key, value]) => other.labels[key] === value)

export const workloadsOf = memoize(({ model, index }: Subject): readonly SubjectWorkload[] =>
  index.workloads.flatMap((workload) => {
    const modelled = model.workloads.find((one) => one.workload === titleOf(workload.manifest))
    const sharesLabels = index.workloads.some((other) => other !== workload && selectsPodsOf(workload, other))
    // A container whose image name is invalid is not in the model.
    return modelled?.containers.length ? [{ ...workload, model: modelled, sharesLabels }] : []
  }),
)

/** It may also match the Pods of other workloads. */
export const podSelectorOf = ({ labels }: Workload): string =>
  Object.entries(labels)
    .map((label) => label.join('='))
    .join(',')

/** The fields with which a fault hits a Pod of this workload and of no other, or that Pod's node. */
export const faultTargetOf = (workload: SubjectWorkload): { readonly target: string; readonly owner: string } => ({
  target: podSelectorOf(workload),
  owner: workload.model.workload,
})

/** In CEL, whether a Pod `p` with the labels of the workload belongs to it. Valid names need no escaping. */
export function ownPodTest({ kind, namespace, name, sharesLabels }: SubjectWorkload): string {
  const inNamespace = `p.metadata.namespace == '${namespace}'`
  if (!sharesLabels) return inNamespace
  const isOwner =
    kind === 'Deployment'
      ? `o.name == '${name}-' + p.metadata.labels[?'${POD_TEMPLATE_HASH_LABEL}'].orValue('')`
      : `o.kind == '${kind}' && o.name == '${name}'`
  return `${inNamespace} && p.metadata.?ownerReferences.orValue([]).exists(o, ${isOwner})`
}

/** The arguments of kubectl that name the workload. */
export const kubectlTarget = ({ kind, name, namespace }: Workload): string =>
  [`${kind.toLowerCase()}/${name}`, ...(namespace === 'default' ? [] : ['-n', namespace])].map(shellWord).join(' ')
