/** Reads from the counterexample of a Check which workloads must stay up. */
import type { Counterexample } from '../../model/results/check-result.ts'
import type { Target } from './remedy.ts'

/** A Pod of a Deployment is named after it, with the hash of its template and a random suffix. */
const isPodOf = ({ workload: { name, namespace } }: Target, label: string): boolean =>
  [name, `${namespace}/${name}`].includes(label.replace(/-[a-z\d]+-[a-z\d]+$/, ''))

/** Whether none of the Pods of a Deployment was ready when the expectation was violated. */
export function wasDownAtViolation(
  target: Target,
  { counterexample }: { readonly counterexample?: Pick<Counterexample, 'pods'> | undefined },
): boolean {
  const pods = (counterexample?.pods ?? []).filter(({ label }) => isPodOf(target, label))
  return pods.length > 0 && !pods.some(({ isReady }) => isReady)
}
