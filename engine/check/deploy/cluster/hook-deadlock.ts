/**
 * Finds the workloads that become ready only through a post-install or PostSync hook, by running a copy of the cluster without those
 * hooks. A tool that waits for such a workload never creates the hook.
 */

import { allContainers, containersOf } from '../../../api/pod-template.ts'
import { statusesOf } from '../../../diagnosis/readiness/pod-problems.ts'
import { readinessIn } from '../../../diagnosis/readiness/readiness.ts'
import type { ImageSettings } from '../../../images/registry/image-settings.ts'
import { optimizationsEnabled } from '../../../std/cache.ts'
import { minutes } from '../../../std/time.ts'
import { hookFailedRule } from '../../findings/cluster/hook-failed.ts'
import { createFinding } from '../../findings/rule.ts'
import { classifyImage } from '../../load/prepare/image-class.ts'
import type { ClusterSetup } from '../../model/applications/cluster-setup.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { storeAddressOf } from '../../model/objects/applied-manifest.ts'
import { locationIn, titleOf } from '../../model/objects/identity.ts'
import type { Workload } from '../../model/objects/workload.ts'
import { isLateHook, workloadsAwaitedIn } from '../delivery/awaited-hooks.ts'
import { dependentsOf, readinessDependencies } from '../readiness/dependencies.ts'
import { createPacer } from '../readiness/pacing.ts'
import { waitUntilReady } from '../readiness/wait.ts'
import type { InstallResult } from './install.ts'
import type { SimulationResult } from './simulate.ts'

/** The copy gets this much longer than the installation took: the longest back-off of a container. */
const EXTRA_TIME = minutes(5)

export function hookDeadlockFindings(
  installed: InstallResult,
  simulated: SimulationResult,
  setup: ClusterSetup,
  images: ImageSettings,
): readonly Finding[] {
  const { beforeLateHooks: start, timedOutStep, applied, findings } = installed
  const isReported = timedOutStep || findings.some(({ rule }) => rule === hookFailedRule.name)
  if (!start || !setup.delivery || isReported) return []
  const { tool } = setup.delivery
  const steps = setup.delivery.steps('install', [], setup.input.manifests)
  const late = steps.filter(isLateHook)
  const hooks = late.flatMap(({ manifests }) => manifests.map(titleOf))
  const users = dependentsOf(readinessDependencies(setup, images), new Set(hooks))
  // A stand-in waits for nothing but the objects that its Pod refers to.
  const mayWait = (workload: Workload): boolean =>
    users.has(titleOf(workload.manifest)) ||
    allContainers(workload).some((one) => classifyImage(one.image ?? '', images, one).type !== 'stand-in')
  const suspects = workloadsAwaitedIn(steps.slice(0, steps.findIndex(isLateHook)), tool)
    .filter(mayWait)
    .flatMap((workload) => {
      const entry = applied.find(({ manifest }) => titleOf(manifest) === titleOf(workload.manifest))
      return entry && simulated.readinessByObject.get(entry) === 'ready' ? { workload, ...storeAddressOf(entry) } : []
    })
  if (suspects.length === 0) return []
  const pacer = createPacer({ skipsLoops: optimizationsEnabled() })
  const { world } = waitUntilReady(start, suspects, simulated.world.now - start.now + EXTRA_TIME, undefined, pacer)
  if (pacer.stoppedPods.size > 0) return []
  return suspects.flatMap(({ workload, resource, key }) => {
    const readiness = readinessIn(world, resource, key)
    if (readiness.status !== 'not ready') return []
    const { because: evidence, pods } = readiness.explain()
    const unready = pods.flatMap(statusesOf).find(({ ready }) => !ready)
    const waiting = containersOf(workload).find(({ container }) => container.name === unready?.name)
    const cause = { type: 'needs-later-hook', tool, hookPhase: late[0]!.hookPhase, hooks, evidence } as const
    return createFinding(hookFailedRule, locationIn(workload.manifest, waiting?.path), cause)
  })
}
