/**
 * Applies manifests to a cluster that is already in use, such as a learner's. That cluster is taken as it is: nothing is made up for it,
 * and only the objects that the manifests change have to become ready.
 */

import { isDeleting, type KubeObject } from '../../../api/object.ts'
import { LAST_APPLIED_ANNOTATION } from '../../../api/well-known-names.ts'
import { imageSettingsOf } from '../../../cluster/configure-images.ts'
import { advanceHistory, applyAction, type History, sharedFrom } from '../../../cluster/history.ts'
import { ADD_ON_NAMES, ADD_ONS, addOnLocation } from '../../../cluster/presets/add-ons.ts'
import { isAtPrompt } from '../../../cluster/terminal/terminal.ts'
import { allPods, terminalOf, type World } from '../../../cluster/world.ts'
import { objectAt, pendingRollout, readinessAt, WORKLOAD_RESOURCES } from '../../../conditions/functions/objects.ts'
import { jsonEquals } from '../../../std/json-value.ts'
import { type Millis, minutes, seconds } from '../../../std/time.ts'
import { type AppliedManifest, storeAddressOf } from '../../model/objects/applied-manifest.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { applyManifests } from '../apply/apply.ts'
import { saveFiles } from '../apply/start.ts'
import { planCluster } from '../setup/plan.ts'
import { DEFAULT_TIMEOUT, type DeployedCluster, type DeployOptions } from './deploy.ts'

/** Ctrl-C ends a watch or a half-typed command, and Ctrl-D leaves a program in a container, and then its shell. */
const LEAVING_KEYS = ['interrupt', 'endOfInput', 'endOfInput'] as const

/** For kube-proxy to drop the endpoints of old Pods, and for a new PodDisruptionBudget to get its status. */
const PROPAGATION_TIME: Millis = seconds(5)

/** Steps and drains need the terminal. */
function withIdleTerminal(start: History): History {
  return LEAVING_KEYS.reduce((history, press) => {
    const { world } = history
    const terminal = terminalOf(world, 'main')
    if (isAtPrompt(terminal, world.now) && terminal.pending === '') return history
    return advanceHistory(
      applyAction(history, { type: 'key/pressed', terminal: 'main', press }),
      world.now + seconds(1),
    )
  }, start)
}

const contentOf = (object: KubeObject | undefined): unknown =>
  object && { ...object, metadata: object.metadata.labels ?? {}, status: null }

/** Controllers add annotations of their own, so only a new value counts. */
const isChanged = (before: KubeObject | undefined, after: KubeObject): boolean =>
  !jsonEquals(contentOf(before), contentOf(after)) ||
  Object.entries(after.metadata.annotations ?? {}).some(
    ([key, value]) => key !== LAST_APPLIED_ANNOTATION && value !== before?.metadata.annotations?.[key],
  )

function hasTakenEffect(world: World, applied: AppliedManifest): boolean {
  const address = storeAddressOf(applied)
  const workload = WORKLOAD_RESOURCES.includes(address.resource) && objectAt(world, address)
  return readinessAt(world, address).status !== 'not ready' && !(workload && pendingRollout(workload))
}

function advanceUntil(start: History, limit: Millis, isDone: (world: World) => boolean): History {
  let history = start
  while (!isDone(history.world) && history.world.now < start.world.now + limit)
    history = advanceHistory(history, history.world.now + seconds(1))
  return history
}

export function deployOnRunning(
  start: History,
  manifests: readonly Manifest[],
  options: DeployOptions,
): DeployedCluster {
  const { timeout = DEFAULT_TIMEOUT, files = {} } = options
  const before = saveFiles(withIdleTerminal(start), files)
  const { history: written, ...result } = applyManifests(before, manifests, { isUpdate: true })
  // Both come from the store, which keeps a Pod in another form than the API server returns.
  const changed = result.applied.filter((one) => {
    const address = storeAddressOf(one)
    return isChanged(objectAt(before.world, address), objectAt(written.world, address) ?? one.object)
  })
  const isReady = (world: World): boolean => changed.every((one) => hasTakenEffect(world, one))
  const hasNoOldPods = (world: World): boolean => !allPods(world).some(isDeleting)
  const settled = (): History => {
    const replaced = advanceUntil(advanceUntil(written, timeout, isReady), minutes(1), hasNoOldPods)
    return advanceHistory(replaced, replaced.world.now + PROPAGATION_TIME)
  }
  const history = changed.length === 0 ? before : settled()
  const { world } = history
  return {
    ...result,
    world,
    observed: [],
    history,
    replayRecording: sharedFrom(history),
    beforeInstall: before,
    setup: {
      ...planCluster(manifests, options, before.world, true),
      placeholders: [],
      substitutes: new Map(),
      assumedWebhooks: [],
    },
    readinessByObject: new Map(result.applied.map((one) => [one, readinessAt(world, storeAddressOf(one)).status])),
    lackingObjects: new Set(),
    readyAfter: isReady(world) ? world.now - before.world.now : undefined,
    images: imageSettingsOf(world) ?? { unknownImages: 'fail', rules: [] },
    hasInferredNodes: false,
    // Whichever add-ons the cluster has, they are not part of the application.
    inferredAddOns: ADD_ON_NAMES.filter((name) => addOnLocation(name) in ADD_ONS),
    assumptions: [],
  }
}
