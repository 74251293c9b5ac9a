/**
 * Finds a deadlock between a workload and a hook that runs after the installation (a late hook).
 *
 * Suppose that a Deployment is ready only once its database has been migrated, and that the migration is a Job with `helm.sh/hook:
 * post-install`. A tool that waits for the Deployment, as `helm install --wait` does, never creates the Job. Argo CD's PostSync hooks
 * have the same problem.
 *
 * The simulated installation may have gone on to run the hooks, so that everything became ready. To see whether the hooks were needed for
 * that, this goes back to the world just before them, and lets time pass without them. A workload that then stays unready is reported.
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

/**
 * Without the hooks, the workloads get as long as they had with them, and this much more. It is the longest back-off of
 * a container.
 */
const EXTRA_TIME = minutes(5)

/**
 * Returns a finding for each workload that the tool waits for, and that becomes ready only with a late hook. It returns
 * none if the installation has already reported a timeout or a failed hook.
 */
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
  const usersOfHooks = dependentsOf(readinessDependencies(setup, images), new Set(hooks))
  // A stand-in waits only for the objects that its Pod refers to, but a modelled program may wait for anything that a hook does.
  const mayNeedHook = (workload: Workload): boolean =>
    usersOfHooks.has(titleOf(workload.manifest)) ||
    allContainers(workload).some((one) => classifyImage(one.image ?? '', images, one).type !== 'stand-in')
  const stepsBeforeHooks = steps.slice(0, steps.findIndex(isLateHook))
  // The workloads that the tool waits for before it creates the hooks, and that did become ready with the hooks.
  const suspects = workloadsAwaitedIn(stepsBeforeHooks, tool)
    .filter(mayNeedHook)
    .flatMap((workload) => {
      const entry = applied.find(({ manifest }) => titleOf(manifest) === titleOf(workload.manifest))
      return entry && simulated.readinessByObject.get(entry) === 'ready' ? { workload, ...storeAddressOf(entry) } : []
    })
  if (suspects.length === 0) return []
  const pacer = createPacer({ skipsLoops: optimizationsEnabled() })
  const timeout = simulated.world.now - start.now + EXTRA_TIME
  const { world } = waitUntilReady(start, suspects, timeout, undefined, pacer)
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
