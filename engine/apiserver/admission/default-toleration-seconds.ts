/**
 * The DefaultTolerationSeconds plugin adds 300-second tolerations for the not-ready and unreachable taints, unless the
 * Pod has its own.
 *
 * Upstream: plugin/pkg/admission/defaulttolerationseconds
 */
import type { Pod, PodSpec, Toleration } from '../../api/types.generated.ts'
import { remembered } from '../../std/remembered.ts'
import type { Stage } from '../exchange.ts'
import type { Admission } from './admission.ts'
import { withSpec } from './with-spec.ts'

const STAY_SECONDS = 300

const staying = (key: string): Toleration => ({
  key,
  operator: 'Exists',
  effect: 'NoExecute',
  tolerationSeconds: STAY_SECONDS,
})

const DEFAULTS = [staying('node.kubernetes.io/not-ready'), staying('node.kubernetes.io/unreachable')]

const speaksOf = ({ key, effect }: Toleration, taint: string): boolean =>
  (!key || key === taint) && (!effect || effect === 'NoExecute')

const completed = remembered((tolerations: readonly Toleration[]): readonly Toleration[] => {
  const missing = DEFAULTS.filter(({ key }) => !tolerations.some((toleration) => speaksOf(toleration, key!)))
  return missing.length > 0 ? [...tolerations, ...missing] : tolerations
})

/** Memoized, so that Pods from one template share the result. */
const tolerating = remembered((spec: PodSpec): PodSpec => {
  const tolerations = spec.tolerations ? completed(spec.tolerations) : DEFAULTS
  return tolerations === spec.tolerations ? spec : { ...spec, tolerations }
})

const NO_SPEC = {} as PodSpec

const mutate: Stage = (exchange) => withSpec(exchange, tolerating((exchange.object as Pod).spec ?? NO_SPEC))

export const defaultTolerationSeconds: Admission = {
  name: 'DefaultTolerationSeconds',
  operations: ['create', 'update'],
  resources: ['pods'],
  mutate,
}
