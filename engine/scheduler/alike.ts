/**
 * Pod equivalence classes. Pods from one template share their spec objects, so a value computed for one Pod can be
 * reused for the next if every field that affects scheduling is reference-equal.
 */
import { forgetful } from '../std/remembered.ts'
import type { Container, Pod, PodSpec } from './objects.ts'

function sameContainers(one: readonly Container[] | undefined, other: readonly Container[] | undefined): boolean {
  if (one === other) return true
  return (
    one !== undefined && one.length === other?.length && one.every((container, at) => isSame(container, other[at]!))
  )
}

const isSame = (one: Container, other: Container): boolean =>
  one.image === other.image &&
  one.resources === other.resources &&
  one.ports === other.ports &&
  one.restartPolicy === other.restartPolicy &&
  one.restartPolicyRules === other.restartPolicyRules

const wantTheSame = (one: PodSpec, other: PodSpec): boolean =>
  one === other ||
  (one.priority === other.priority &&
    one.tolerations === other.tolerations &&
    one.nodeSelector === other.nodeSelector &&
    one.affinity === other.affinity &&
    one.overhead === other.overhead &&
    one.resources === other.resources &&
    one.resourceClaims === other.resourceClaims &&
    sameContainers(one.containers, other.containers) &&
    sameContainers(one.initContainers, other.initContainers))

/** Whether two Pods with the same labels are equal in every field that the scheduler reads, except name and node. */
const isAlike = (one: Pod, other: Pod): boolean =>
  one.metadata.namespace === other.metadata.namespace &&
  one.metadata.deletionTimestamp === other.metadata.deletionTimestamp &&
  wantTheSame(one.spec, other.spec)

/** Cached results for equivalent Pods. `pod` is the first member, which shares its spec with the other pending Pods. */
interface Family {
  readonly pod: Pod
  readonly answers: unknown[]
}

const families = forgetful<object, Family>()

function findFamily(pod: Pod): Family {
  const key = pod.metadata.labels ?? pod.spec.containers
  const known = families.get(key)
  if (known && isAlike(known.pod, pod)) return known
  const fresh: Family = { pod, answers: [] }
  families.set(key, fresh)
  return fresh
}

/** One-entry cache: a scheduling cycle looks up the same Pod many times. */
let last: { readonly pod: Pod; readonly family: Family } | undefined

/** Returns the same object for equivalent Pods, until a different Pod with the same labels replaces the entry. */
export function familyOf(pod: Pod): Family {
  if (last?.pod !== pod) last = { pod, family: findFamily(pod) }
  return last.family
}

let questions = 0

/** Memoizes `compute` per equivalence class. The result must not depend on the Pod's name, node or status. */
export function rememberedForAlike<Answer>(compute: (pod: Pod) => Answer): (pod: Pod) => Answer {
  const question = questions++
  return (pod) => {
    const { answers } = familyOf(pod)
    answers[question] ??= compute(pod)
    return answers[question] as Answer
  }
}
