/** Builds a figure's cluster from a preset by facts alone, and applies its manifests. */

import { ZONE_LABEL } from '#engine/api/well-known-names.ts'
import type { Fact } from '#engine/cluster/fact.ts'
import { advanceHistory, applyAction, beginHistory, type History } from '#engine/cluster/history.ts'
import { addOnLocation, PATCH_METRICS_SERVER } from '#engine/cluster/presets/add-ons.ts'
import { nodes } from '#engine/cluster/presets/cluster.ts'
import { presetWorld } from '#engine/cluster/presets/presets.ts'
import { settle } from '#engine/cluster/run.ts'
import { allPods, type World } from '#engine/cluster/world.ts'
import { boundedCache, getOrCompute, memoize } from '#engine/std/cache.ts'
import { type Millis, minutes, seconds } from '#engine/std/time.ts'
import type { Figure } from '../file/figure.ts'
import { chosenObjects, manifestText } from '../file/manifest.ts'
import { MAX_PODS } from '../file/pod-counts.ts'
import type { Choices } from '../protocol.ts'
import { startSources } from './load.ts'
import { completeSteps, targetPod } from './steps.ts'
import { saveFile } from './terminals.ts'

type Cluster = Figure['cluster']

function machineFacts({ nodes: written = 1 }: Cluster): readonly Fact[] {
  const described = typeof written === 'number' ? [] : written
  return nodes(typeof written === 'number' ? written : written.length).map((machine, index) => {
    const { zone, cpu, memory, labels } = described[index] ?? {}
    const specification = {
      ...machine,
      ...(cpu !== undefined && { milliCpu: cpu }),
      ...(memory !== undefined && { memoryBytes: memory, hasKnownSize: true as const }),
      labels: { ...labels, ...(zone !== undefined && { [ZONE_LABEL]: zone }) },
    }
    return { type: 'machine/added', specification }
  })
}

const installCommands = (addOn: string): readonly string[] => [
  `kubectl apply -f ${addOnLocation(addOn)}`,
  ...(addOn === 'metrics-server' ? [PATCH_METRICS_SERVER] : []),
]

const settled = (history: History): History => ({
  ...history,
  world: settle(history.world, history.world.now + minutes(5)),
})

const MAX_PRESET_WORLDS = 32

const presetWorlds = boundedCache<string, World>(MAX_PRESET_WORLDS)

/** A preset with a control plane is slow to boot, and many figures start from the same one. */
export function sharedPresetWorld(preset: string, seed: number): World {
  const key = `${preset} ${seed}`
  return getOrCompute(presetWorlds, key, () => presetWorld(preset, seed)!)
}

/** Each restart of a figure begins here. */
const emptyCluster = memoize((cluster: Cluster): History => {
  const { preset = 'no-nodes', seed, images, addOns, setup } = cluster
  const facts = cluster.preset ? [] : [...machineFacts(cluster)]
  if (images.length > 0) facts.push({ type: 'images/configured', settings: { unknownImages: 'fail', rules: images } })
  const booted = settled(facts.reduce(applyAction, beginHistory(preset, seed, sharedPresetWorld(preset, seed))))
  return settled(completeSteps(booted, [...addOns.flatMap(installCommands), ...setup]))
})

/** Controllers create Pods at a limited rate, so few are added between two counts. */
const COUNT_PODS_EVERY = seconds(30)

/** Throws if the cluster grows too large for a figure. A file's counts are validated, but they add up, and a command can compute one. */
export function advanceCluster(start: History, millis: Millis): History {
  const end = start.world.now + millis
  let history = start
  do {
    history = advanceHistory(history, Math.min(end, history.world.now + COUNT_PODS_EVERY))
    if (allPods(history.world).length > MAX_PODS)
      throw new Error(`The figure's cluster has more than ${MAX_PODS} Pods. Lower the replicas of its workloads.`)
  } while (history.world.now < end)
  return history
}

/** The time for the Pods to be created and scheduled, so that the first frame is not empty. */
const MIN_WARM_UP = 100

export const applyCommandOf = ({ file }: Figure): string => `kubectl apply -f ${file}`

/** The cluster after the manifests, the warm-up, `prepare` and the steps of the chosen options. */
export function startCluster(figure: Figure, choices: Choices): History {
  const manifest = manifestText(chosenObjects(figure, choices))
  const empty = emptyCluster(figure.cluster)
  const applied =
    manifest === '' ? empty : completeSteps(saveFile(empty, figure.file, manifest), [applyCommandOf(figure)])
  const warm = advanceCluster(startSources(applied, figure, choices), Math.max(figure.warmUp, MIN_WARM_UP))
  const optionSteps = figure.settings.flatMap(({ name, options }) => options[choices[name]!]!.steps)
  return completeSteps(warm, [...figure.prepare, ...optionSteps], targetPod(figure, warm.world))
}
