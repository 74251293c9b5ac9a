/** Reads the Pods and the labels that a cause names, for the proposals that correct a selector. */

import { keyFor } from '../../api/object.ts'
import type { FieldPath } from '../../api/pod-template.ts'
import type { Labels } from '../../api/selector.ts'
import type { Pod } from '../../api/types.generated.ts'
import { storeOf } from '../../cluster/world.ts'
import { getObject } from '../../etcd/store.ts'
import { withLabelsAsMeant } from '../requests/label-near-miss.ts'
import { fieldValue, type Problem } from './proposal.ts'

/** A Pod in the namespace of the root cause. */
export const podNamed = ({ world, object }: Problem, name: string): Pod | undefined =>
  getObject(storeOf(world), 'pods', keyFor(object?.namespace, name)) as Pod | undefined

/** The labels that a selector such as `app=web,tier in (a,b)` requires by equality. */
export const labelsIn = (selector: string): Labels =>
  Object.fromEntries([...selector.matchAll(/(?:^|,)([\w./-]+)=([\w.-]*)/g)].map(([, key, value]) => [key!, value!]))

/** Undefined unless each label of the selector at `path` is one of the Pod, or a slip of the pen for one. */
export const correctedLabels = (problem: Problem, path: FieldPath, pod: Pod | undefined): Labels | undefined =>
  pod && withLabelsAsMeant((fieldValue(problem, path) ?? {}) as Labels, pod)
