/**
 * Pod equivalence classes. Pods from one template share their spec objects, so a value computed for one Pod can be
 * reused for the next if every field that affects scheduling is reference-equal.
 */
import { boundedWeakCache } from '../std/cache.ts'
import type { Container, Pod, PodSpec } from './objects.ts'

function sameContainers(a: readonly Container[] | undefined, b: readonly Container[] | undefined): boolean {
  if (a === b) return true
  return a !== undefined && a.length === b?.length && a.every((container, at) => isSameContainer(container, b[at]!))
}

const isSameContainer = (a: Container, b: Container): boolean =>
  a.image === b.image &&
  a.resources === b.resources &&
  a.ports === b.ports &&
  a.restartPolicy === b.restartPolicy &&
  a.restartPolicyRules === b.restartPolicyRules

const haveSameRequirements = (a: PodSpec, b: PodSpec): boolean =>
  a === b ||
  (a.priority === b.priority &&
    a.tolerations === b.tolerations &&
    a.nodeSelector === b.nodeSelector &&
    a.affinity === b.affinity &&
    a.overhead === b.overhead &&
    a.resources === b.resources &&
    a.resourceClaims === b.resourceClaims &&
    sameContainers(a.containers, b.containers) &&
    sameContainers(a.initContainers, b.initContainers))

/** Whether two Pods with the same labels are equal in every field that the scheduler reads, except name and node. */
const isEquivalent = (a: Pod, b: Pod): boolean =>
  a.metadata.namespace === b.metadata.namespace &&
  a.metadata.deletionTimestamp === b.metadata.deletionTimestamp &&
  haveSameRequirements(a.spec, b.spec)

/** Cached results for equivalent Pods. `pod` is the first member, which shares its spec with the other pending Pods. */
interface EquivalenceClass {
  readonly pod: Pod
  readonly answers: unknown[]
}

const classes = boundedWeakCache<object, EquivalenceClass>()

function findClass(pod: Pod): EquivalenceClass {
  const key = pod.metadata.labels ?? pod.spec.containers
  const cached = classes.get(key)
  if (cached && isEquivalent(cached.pod, pod)) return cached
  const fresh: EquivalenceClass = { pod, answers: [] }
  classes.set(key, fresh)
  return fresh
}

/** One-entry cache: a scheduling cycle looks up the same Pod many times. */
let last: { readonly pod: Pod; readonly family: EquivalenceClass } | undefined

/** Returns the same object for equivalent Pods, until a different Pod with the same labels replaces the entry. */
export function equivalenceClassOf(pod: Pod): EquivalenceClass {
  if (last?.pod !== pod) last = { pod, family: findClass(pod) }
  return last.family
}

let nextMemoIndex = 0

/** Memoizes `compute` per equivalence class. The result must not depend on the Pod's name, node or status. */
export function memoizeByEquivalence<Answer>(compute: (pod: Pod) => Answer): (pod: Pod) => Answer {
  const memoIndex = nextMemoIndex++
  return (pod) => {
    const { answers } = equivalenceClassOf(pod)
    answers[memoIndex] ??= compute(pod)
    return answers[memoIndex] as Answer
  }
}
