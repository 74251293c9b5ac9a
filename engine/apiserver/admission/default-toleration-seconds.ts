/**
 * The DefaultTolerationSeconds plugin adds 300-second tolerations for the not-ready and unreachable taints, unless the
 * Pod has its own.
 *
 * Upstream: plugin/pkg/admission/defaulttolerationseconds
 */

import type { Pod, PodSpec, Toleration } from '../../api/types.generated.ts'
import { NOT_READY_TAINT, UNREACHABLE_TAINT } from '../../api/well-known-names.ts'
import { memoize } from '../../std/cache.ts'
import type { Stage } from '../request-context.ts'
import type { AdmissionPlugin } from './admission.ts'
import { withSpec } from './with-spec.ts'

const TOLERATION_SECONDS = 300

const defaultToleration = (key: string): Toleration => ({
  key,
  operator: 'Exists',
  effect: 'NoExecute',
  tolerationSeconds: TOLERATION_SECONDS,
})

const DEFAULTS = [defaultToleration(NOT_READY_TAINT), defaultToleration(UNREACHABLE_TAINT)]

const coversTaint = ({ key, effect }: Toleration, taint: string): boolean =>
  (!key || key === taint) && (!effect || effect === 'NoExecute')

const addMissingTolerations = memoize((tolerations: readonly Toleration[]): readonly Toleration[] => {
  const missing = DEFAULTS.filter(({ key }) => !tolerations.some((toleration) => coversTaint(toleration, key!)))
  return missing.length > 0 ? [...tolerations, ...missing] : tolerations
})

/** Memoized, so that Pods from one template share the result. */
const withDefaultTolerations = memoize((spec: PodSpec): PodSpec => {
  const tolerations = spec.tolerations ? addMissingTolerations(spec.tolerations) : DEFAULTS
  return tolerations === spec.tolerations ? spec : { ...spec, tolerations }
})

const NO_SPEC = {} as PodSpec

const mutate: Stage = (ctx) => withSpec(ctx, withDefaultTolerations((ctx.object as Pod).spec ?? NO_SPEC))

export const defaultTolerationSeconds: AdmissionPlugin = {
  name: 'DefaultTolerationSeconds',
  operations: ['create', 'update'],
  resources: ['pods'],
  mutate,
}
