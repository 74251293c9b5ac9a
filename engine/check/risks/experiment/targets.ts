/** The words and selectors with which an experiment refers to a workload. */
import { shellWord } from '../../../std/shell-word.ts'
import type { ModelWorkload } from '../../model/application-model.ts'
import { titleOf } from '../../model/identity.ts'
import type { Workload } from '../../model/workload.ts'
import type { Subject } from './experiment.ts'

/** A workload of the model, with its manifest. */
export type SubjectWorkload = Workload & { readonly model: ModelWorkload }

export const workloadsOf = ({ model, index }: Subject): readonly SubjectWorkload[] =>
  index.workloads.flatMap((workload) => {
    const modelled = model.workloads.find((one) => one.workload === titleOf(workload.manifest))
    // A container whose image name is invalid is not in the model.
    return modelled?.containers.length ? [{ ...workload, model: modelled }] : []
  })

/** As the `target` of a fault, it hits one Pod of the workload, or that Pod's node. */
export const podSelectorOf = ({ labels }: Workload): string =>
  Object.entries(labels)
    .map((label) => label.join('='))
    .join(',')

/** The arguments of kubectl that name the workload. */
export const kubectlTarget = ({ kind, name, namespace }: Workload): string =>
  [`${kind.toLowerCase()}/${name}`, ...(namespace === 'default' ? [] : ['-n', namespace])].map(shellWord).join(' ')
