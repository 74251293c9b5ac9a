/**
 * The lint for a memory limit with which a container cannot start. It covers only the containers whose failure the
 * simulation cannot show: the Pod was not run, or kubefold has no model of the image.
 */

import { amountOf } from '../../../api/quantity-units.ts'
import type { Container } from '../../../api/types.generated.ts'
import { lowMemoryLimitFix } from '../../../diagnosis/causes/workloads/start-failures.ts'
import { statusesOf } from '../../../diagnosis/readiness/pod-problems.ts'
import { withoutCodeMarks } from '../../../diagnosis/text/cause-text.ts'
import { serverImageOf } from '../../../images/registry/server-image.ts'
import { startupMebibytes } from '../../../images/startup-memory.ts'
import { isBelowRuntimeMemory } from '../../../node/kubelet/cm/runtime-memory.ts'
import { MEBIBYTE } from '../../../node/kubelet/eviction/state.ts'
import { hasUnmodelledImage } from './image-knowledge.ts'
import type { LintContext, LintResult, Lints } from './input/lint.ts'

function lowMemoryLimit(container: Container, { lintInput, pod }: LintContext): LintResult {
  const limit = container.resources?.limits?.memory ?? pod!.spec.resources?.limits?.memory
  if (!amountOf(limit)) return undefined
  // `not-ready` reports a failure that the simulation has seen.
  const wasSimulated = statusesOf(pod!).length > 0
  if (isBelowRuntimeMemory(limit)) {
    const message = `container "${container.name}" has a memory limit of ${limit}, which is too low for the container runtime to start it`
    return !wasSimulated && { message, fix: withoutCodeMarks(lowMemoryLimitFix(String(limit)).en) }
  }
  // 0 for an image that is not a well-known server.
  const needed = startupMebibytes(serverImageOf(container)?.executables?.[0]?.program ?? '', container)
  if (amountOf(limit) >= needed * MEBIBYTE) return undefined
  if (wasSimulated && !hasUnmodelledImage(lintInput, pod!, container)) return undefined
  return `container "${container.name}" has a memory limit of ${limit}, but "${container.image}" needs at least ${needed}Mi to start`
}

export const MEMORY_LIMITS: Lints = {
  'memory-limit-too-low': {
    subject: 'Container',
    description:
      "A container's memory limit is below what the container runtime needs to start it, or below what a well-known server, such as MySQL, needs to start.",
    why: 'The API server accepts the Pod, but the container is OOM-killed at every start.',
    fix: 'Raise resources.limits.memory above the peak usage, including the first start.',
    field: 'resources.limits.memory',
    check: lowMemoryLimit,
  },
}
