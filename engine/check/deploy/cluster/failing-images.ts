/**
 * Deploys the manifests of a Check whose image rules make a container of the first installation fail (`exitCode`). The
 * manifests must first become ready without that failure. Whatever is not ready with it is then its consequence, which
 * the Check may judge.
 */

import { containersOf } from '../../../api/pod-template.ts'
import { applyAction, type History, sharedFrom } from '../../../cluster/history.ts'
import type { ImageRule, ImageSettings } from '../../../images/registry/image-settings.ts'
import type { Millis } from '../../../std/time.ts'
import { classifyImage } from '../../load/prepare/image-class.ts'
import type { Environment } from '../../model/applications/environment.ts'
import { storeAddressOf } from '../../model/objects/applied-manifest.ts'
import { kindOf } from '../../model/objects/identity.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { createPacer, RUN_WAKE_UPS } from '../readiness/pacing.ts'
import { waitUntilReady } from '../readiness/wait.ts'
import type { DeployedCluster } from './deploy.ts'
import { completeInstall, install } from './install.ts'

export function installsFailingImage(manifests: readonly Manifest[], { config }: Environment): boolean {
  if (!config.images.some(({ exitCode }) => exitCode)) return false
  const settings: ImageSettings = { unknownImages: 'stand-in', rules: config.images }
  return indexManifests(manifests)
    .workloads.filter(({ manifest }) => kindOf(manifest) !== 'CronJob')
    .flatMap((workload) => containersOf(workload))
    .map(({ container }) => classifyImage(container.image ?? '', settings, container))
    .some((image) => image.type === 'described' && image.rule.exitCode)
}

/**
 * The Check starts after `timeout` at the latest, whatever is ready by then. Helm stops at a hook that fails, so the
 * later objects of the chart do not exist. In the Config, the same rule makes a plain check report the failed Job as an
 * error.
 *
 * @param start The cluster before the installation, from which `deployIn` starts too.
 */
export function deployWithFailingImages(
  start: History,
  environment: Environment,
  timeout: Millis,
  deployIn: (environment: Environment) => DeployedCluster,
): DeployedCluster {
  const { config, existing } = environment
  const originals = new Map<ImageRule, ImageRule>(
    config.images.map((rule) => [rule.exitCode ? { ...rule, exitCode: 0 } : rule, rule]),
  )
  const healthy = deployIn({ ...environment, config: { ...config, images: [...originals.keys()] } })
  if (healthy.readyAfter === undefined) return healthy
  const images = { ...healthy.images, rules: healthy.images.rules.map((rule) => originals.get(rule) ?? rule) }
  const configured = applyAction(start, { type: 'images/configured', settings: images })
  const pacer = createPacer({ skipsLoops: false, limit: RUN_WAKE_UPS })
  const installed = install(configured, healthy.setup, existing, { timeout, pacer, stopsAtFailedWait: true })
  const waited = waitUntilReady(
    installed.history.world,
    installed.applied.map(storeAddressOf),
    timeout,
    undefined,
    pacer,
  )
  const world = pacer.release(waited.world)
  return {
    ...healthy,
    beforeInstall: configured,
    world,
    images,
    replayRecording: sharedFrom({ ...installed.history, world }),
    history: completeInstall(installed, world),
    readyAfter: pacer.stoppedPods.size === 0 ? healthy.readyAfter : undefined,
    failedInstallation: {
      intendedWorld: healthy.world,
      states: [...installed.failedJobSnapshots.values(), ...waited.failedJobSnapshots.values()],
      stoppedAt: installed.timedOutStep?.failure.manifest,
    },
  }
}
