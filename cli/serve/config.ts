/** Reads the part of a Config that describes a cluster for `kubefold serve`: its nodes, images and existing objects. */

import { applyManifests } from '../../engine/check/deploy/apply/apply.ts'
import { autoscalerFacts } from '../../engine/check/deploy/setup/autoscaling.ts'
import { describedPools, machinesOf } from '../../engine/check/deploy/setup/nodes.ts'
import { unknownKindRule } from '../../engine/check/findings/manifests/unknown-kind.ts'
import { createFinding } from '../../engine/check/findings/rule.ts'
import { loadManifests } from '../../engine/check/load/discovery/discover.ts'
import { clusterPathsOf } from '../../engine/check/model/applications/config.ts'
import type { Finding } from '../../engine/check/model/findings/finding.ts'
import { isBuiltIn, titleOf } from '../../engine/check/model/objects/identity.ts'
import type { Manifest } from '../../engine/check/model/objects/manifest.ts'
import type { Fact } from '../../engine/cluster/fact.ts'
import { beginHistory } from '../../engine/cluster/history.ts'
import type { World } from '../../engine/cluster/world.ts'
import type { ImageRule } from '../../engine/images/registry/image-settings.ts'
import type { MachineSpecification } from '../../engine/node/machine-state.ts'
import { UsageError } from '../arguments/command.ts'
import { loadConfig } from '../check/config.ts'
import { findingsText } from '../check/report/text.ts'
import { diskFiles } from '../disk/files.ts'

export interface Described {
  /** Undefined if the Config describes no nodes. */
  readonly machines: readonly MachineSpecification[] | undefined
  /** They start the autoscaler of those machines, if they have one. */
  readonly autoscalerFacts: readonly Fact[]
  readonly rules: readonly ImageRule[]
  /** Creates the objects of `cluster.existing`. */
  readonly createObjects: (world: World) => World
}

function report(findings: readonly Finding[]): void {
  if (findings.length === 0) return
  const text = findingsText(findings, { color: false })
  if (findings.some(({ severity }) => severity === 'error'))
    throw new UsageError(`cannot create the objects of cluster.existing\n\n${text}\n`)
  console.error(text)
}

const missingDefinition = (manifest: Manifest): Finding =>
  createFinding(unknownKindRule, { place: manifest.place }, { type: 'existing-without-crd', object: titleOf(manifest) })

function createObjects(world: World, manifests: readonly Manifest[]): World {
  if (manifests.length === 0) return world
  const { history, findings, unvalidated } = applyManifests(beginHistory('', world.seed, world), manifests)
  report([...findings, ...unvalidated.map(missingDefinition)])
  return history.world
}

export async function readDescription(file: string): Promise<Described> {
  const config = await loadConfig([], file)
  const { manifests: existing, findings } = loadManifests(diskFiles, clusterPathsOf(config), { config })
  report(findings)
  const pools = describedPools({ config, existing })
  const objects = existing.filter((manifest) => !isBuiltIn(manifest, 'Node'))
  return {
    machines: pools && machinesOf(pools),
    autoscalerFacts: autoscalerFacts(pools ?? []),
    rules: config.images,
    createObjects: (world) => createObjects(world, objects),
  }
}
