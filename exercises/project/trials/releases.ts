/** The trials that release a new version of `web`: one that works, and one that starts but never listens. */
import { restartRollout } from '../../../engine/check/deploy/monitor/requests.ts'
import {
  intervene,
  isRecovered,
  runMonitored,
  runToCompletion,
  type Track,
} from '../../../engine/check/deploy/monitor/tracks.ts'
import { isReplaced } from '../../../engine/check/rules/scenarios/availability.ts'
import type { World } from '../../../engine/cluster/world.ts'
import type { TrialFailure } from '../result.ts'
import { kubectl, PATIENCE, unreadyPod, whyUnready } from './shop.ts'
import { noteStep, trialEvidence, watchShop, webOutage, whyNotRecovered } from './watch.ts'

function rolloutTrial(world: World): TrialFailure | undefined {
  const watch = watchShop(world)
  const { monitor, tracks } = watch
  noteStep(watch, 'release')
  for (const { workload } of tracks.web) intervene(monitor, restartRollout(monitor.world, workload).world)
  const isRolledOut = (track: Track): boolean => isReplaced(track) && isRecovered(monitor, track)
  runToCompletion(monitor, PATIENCE, (track) => !tracks.web.includes(track) || isRolledOut(track))
  if (tracks.web.length > 0 && tracks.web.every(isRolledOut)) return webOutage(watch) ?? whyNotRecovered(watch)
  noteStep(watch, 'gives-up')
  const waiting = unreadyPod(monitor.world)
  return {
    reason: 'rollout-stuck',
    ...trialEvidence(watch),
    ...(waiting && { output: whyUnready(monitor.world, waiting) }),
  }
}

function brokenReleaseTrial(world: World): TrialFailure | undefined {
  const watch = watchShop(world)
  const { monitor, tracks } = watch
  noteStep(watch, 'broken-release')
  for (const { workload } of tracks.web) {
    const containers = workload.spec.containers.map(({ name }) => ({ name, command: ['sleep'], args: ['infinity'] }))
    const patch = JSON.stringify({ spec: { template: { spec: { containers } } } })
    intervene(monitor, kubectl(monitor.world, 'patch', workload.resource, workload.name, '-p', patch).world)
  }
  runMonitored(monitor, monitor.world.now + PATIENCE)
  return webOutage(watch)
}

export const RELEASE_TRIALS = {
  rollout: rolloutTrial,
  'broken-release': brokenReleaseTrial,
}
