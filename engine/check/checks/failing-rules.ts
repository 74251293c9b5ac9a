/** Makes sure that the image rules with `exitCode` of a Check took effect. What holds without the failure says nothing about it. */
import type { Pod } from '../../api/types.generated.ts'
import type { World } from '../../cluster/world.ts'
import { statusesOf } from '../../diagnosis/readiness/pod-problems.ts'
import { listObjects } from '../../etcd/store.ts'
import type { ImageRule, ImageSettings } from '../../images/registry/image-settings.ts'
import { containerNamed } from '../../node/kubelet/kuberuntime/container-kind.ts'
import type { DeployedCluster } from '../deploy/cluster/deploy.ts'
import { checkInconclusiveRule, inconclusiveReason } from '../findings/checks/check-inconclusive.ts'
import { createFinding } from '../findings/rule.ts'
import { classifyImage } from '../load/prepare/image-class.ts'
import type { CheckOutcome, ExpectationResult } from '../model/results/check-result.ts'
import type { CheckOptions } from './check-options.ts'
import type { CheckFile } from './file/check-file.ts'
import type { LocateInCheck } from './file/locate.ts'

/** The rules with whose exit code a container of the Pod has ended. */
const rulesThatFailed = (pod: Pod, images: ImageSettings): readonly ImageRule[] =>
  statusesOf(pod).flatMap(({ name, state, lastState }) => {
    const exitCode = (state?.terminated ?? lastState?.terminated)?.exitCode
    if (!exitCode) return []
    const image = classifyImage(containerNamed(pod, name)?.image ?? '', images, { name })
    return image.type === 'described' && image.rule.exitCode === exitCode ? image.rule : []
  })

/** Calls `search` with options that follow its first run. A rule of the Config is left out, because it also serves other Checks. */
export function requireFailingRules(
  { images: rules = [] }: CheckFile,
  deployed: DeployedCluster,
  options: CheckOptions,
  locate: LocateInCheck,
  search: (options: CheckOptions) => CheckOutcome,
): CheckOutcome {
  const unused = new Set(rules.filter(({ exitCode }) => exitCode))
  if (unused.size === 0) return search(options)
  const observe = ({ server }: World): void => {
    const pods = unused.size > 0 ? (listObjects(server.store, 'pods') as readonly Pod[]) : []
    for (const rule of pods.flatMap((pod) => rulesThatFailed(pod, deployed.images))) unused.delete(rule)
  }
  deployed.failedInstallation?.states.forEach(observe)
  const outcome = search({
    ...options,
    onFirstRunState(world) {
      observe(world)
      options.onFirstRunState?.(world)
    },
  })
  const [rule] = unused
  // A violation may end the run before the container starts.
  const isBroken = outcome.expectations.every(({ verdict }) => verdict === 'broken')
  if (!rule || outcome.runs === 0 || isBroken) return outcome
  const cause = { type: 'unused-exit-code', match: rule.match } as const
  const { message: reason } = inconclusiveReason(cause)
  const location = locate(['spec', 'images', String(rules.indexOf(rule)), 'exitCode'])
  return {
    ...outcome,
    expectations: outcome.expectations.map(
      (one): ExpectationResult => (one.verdict === 'held' ? { ...one, verdict: 'undecided', reason } : one),
    ),
    findings: [createFinding(checkInconclusiveRule, location, cause), ...outcome.findings],
  }
}
