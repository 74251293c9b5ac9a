/** The cluster in which a check begins: its preset, its add-ons, and its manifests, all of it ready. */

import { keyFor } from '../../api/object.ts'
import { resourceNameOf } from '../../api/schema-table.ts'
import { beginHistory, doNow, type History, passTime, sharedFrom } from '../../cluster/history.ts'
import { placeOfAddOn } from '../../cluster/presets/add-ons.ts'
import { presetWorld } from '../../cluster/presets/named.ts'
import { run } from '../../cluster/run.ts'
import { HOME, isAtPrompt } from '../../cluster/terminal.ts'
import { terminalOf, type World } from '../../cluster/world.ts'
import { rememberedByText } from '../../std/remembered.ts'
import { type Millis, minutes, seconds } from '../../std/time.ts'
import { type Applied, applyManifests } from '../manifests/apply.ts'
import type { Finding } from '../manifests/finding.ts'
import type { Manifest } from '../manifests/manifest.ts'
import type { CheckFile } from '../spec/check-file.ts'
import { allReady, type ObjectRef } from '../spec/expression.ts'
import type { CheckInputs } from '../spec/inputs.ts'
import type { InitialState } from '../spec/run.ts'

export interface Prepared extends InitialState {
  readonly isReady: boolean
  /** Of the manifests, those that the cluster took. */
  readonly taken: readonly Applied[]
  /** What the cluster said of the manifests. */
  readonly findings: readonly Finding[]
}

const LONGEST: Millis = minutes(15)
const LOOK_EVERY: Millis = seconds(1)
/** What is ready must stay so for this long. */
const STAYS: Millis = seconds(10)

/** Types a line and waits for it to end. */
function type(history: History, line: string): History {
  let typed = doNow(history, { type: 'line/entered', terminal: 'main', line })
  const end = typed.world.now + LONGEST
  while (!isAtPrompt(terminalOf(typed.world, 'main'), typed.world.now) && typed.world.now < end)
    typed = passTime(typed, typed.world.now + LOOK_EVERY)
  return typed
}

const NEEDS_VOLUMES = /"(?:PersistentVolumeClaim|volumeClaimTemplates)"/

/** Where claims are made there is a default class for them, as most clusters have one. */
const WITH_VOLUMES = [
  'kubectl apply -f add-ons/local-path-storage.yaml',
  'kubectl annotate storageclass local-path storageclass.kubernetes.io/is-default-class=true',
]

export const linesFor = (manifests: readonly Manifest[]): readonly string[] =>
  manifests.some(({ object }) => NEEDS_VOLUMES.test(JSON.stringify(object))) ? WITH_VOLUMES : []

export const spotOf = ({ served, object }: Applied): ObjectRef => ({
  resource: resourceNameOf(served),
  key: keyFor(object.metadata.namespace, object.metadata.name),
})

interface Rested {
  readonly world: World
  /** Since when all of it is ready; undefined when not all is. */
  readonly since: Millis | undefined
}

/** Until all of it has been ready for a while, or as long as was allowed. */
export function untilReady(
  begun: World,
  applied: readonly ObjectRef[],
  limit: Millis,
  onLook: (world: World) => void = () => {},
): Rested {
  let world = begun
  let since: Millis | undefined
  while (world.now - begun.now < limit && !(since !== undefined && world.now - since >= STAYS)) {
    world = run(world, world.now + LOOK_EVERY)
    since = allReady({ world, applied }) ? (since ?? world.now) : undefined
    onLook(world)
  }
  return { world, since }
}

/** Checks begin in the same few clusters again and again. */
const freshCluster = rememberedByText((name) => {
  const [preset, seed] = name.split(' ') as [string, string]
  return beginHistory(preset, Number(seed), presetWorld(preset, Number(seed))!)
})

export function prepare(
  { preset, addOns }: Pick<CheckFile, 'preset' | 'addOns'>,
  { manifests, files }: CheckInputs,
  seed: number,
): Prepared {
  const fresh = freshCluster(`${preset} ${seed}`)
  const packed = Object.entries(files).reduce(
    (history, [name, text]) => doNow(history, { type: 'file/saved', terminal: 'main', path: `${HOME}/${name}`, text }),
    fresh,
  )
  const lines = [...addOns.map((name) => `kubectl apply -f ${placeOfAddOn(name)}`), ...linesFor(manifests)]
  const application = applyManifests(lines.reduce(type, packed), manifests)
  const applied = application.applied.map(spotOf)
  const { world, since } = untilReady(application.history.world, applied, LONGEST)
  const shared = sharedFrom({ ...application.history, world })
  return {
    shared,
    world,
    applied,
    isReady: since !== undefined,
    taken: application.applied,
    findings: application.findings,
  }
}
