/** Runs one lint on a few objects, for the tests of the lints. */

import { configureImages } from '../../../cluster/configure-images.ts'
import { nodes } from '../../../cluster/presets/cluster.ts'
import { run } from '../../../cluster/run.ts'
import { seconds } from '../../../std/time.ts'
import { NO_NODES, startCluster } from '../../deploy/apply/start.ts'
import { queriesOf } from '../../load/references/cluster-queries.ts'
import { isUnconfirmed } from '../../model/findings/grade.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import { applyValid, type Fields, manifestsOf } from '../fixtures.ts'
import { runLints } from '../run-lints.ts'
import type { LintInput } from './input/lint-input.ts'
import { lintNamed } from './lints.ts'

interface LintSetting
  extends Pick<LintInput, 'isRelease' | 'isClosed' | 'hasUnreadInput' | 'hasInferredNodes' | 'findings'> {
  readonly objects: readonly Fields[]
  /** The objects of other applications. */
  readonly neighbours?: readonly Fields[]
  /** Flux objects that were not rendered. If it is set, even to an empty list, the objects are part of an environment. */
  readonly unrendered?: readonly Fields[]
  /** If it is set, the objects first run on this many nodes. */
  readonly nodeCount?: number
}

type LintCase = LintSetting | readonly Fields[]

export const inRelease = (...objects: Fields[]): LintSetting => ({ objects, isRelease: true })
export const inEnvironment = (...objects: Fields[]): LintSetting => ({ objects, unrendered: [] })
export const inClosedCluster = (...objects: Fields[]): LintSetting => ({ objects, isClosed: true })
export const withUnreadInput = (...objects: Fields[]): LintSetting => ({ objects, hasUnreadInput: true })
export const running = (...objects: Fields[]): LintSetting => ({ objects, nodeCount: 2 })

export function lintInputOf(input: LintCase): LintInput {
  const setting: LintSetting = 'objects' in input ? input : { objects: input }
  const { objects, neighbours = [], unrendered, nodeCount = 0, ...flags } = setting
  const manifests = manifestsOf(objects)
  const empty = startCluster(NO_NODES, 1, nodes(nodeCount))
  const world = configureImages(empty.world, { unknownImages: 'stand-in', rules: [] })
  const { history, applied } = applyValid(manifests, { ...empty, world })
  const isStatic = nodeCount === 0
  return {
    world: isStatic ? history.world : run(history.world, history.world.now + seconds(30)),
    applied,
    manifests,
    isStatic,
    neighbours: [queriesOf(indexManifests(manifestsOf(neighbours)))],
    unrenderedDeployersIn: unrendered && (() => manifestsOf(unrendered)),
    ...flags,
  }
}

/** The message, details and fix of each finding, without the texts that all findings of the lint share. */
export function lint(name: string, input: LintCase): readonly string[] {
  const namedLint = lintNamed(name)!
  return runLints(lintInputOf(input), [namedLint])
    .flatMap(({ message, because = [], fix }) => [message, ...because, ...(fix ? [fix] : [])])
    .filter((line) => line !== namedLint.lint.why && line !== namedLint.lint.fix)
}

/** For each finding, whether it is unconfirmed. */
export const areUnconfirmed = (name: string, input: LintCase): readonly boolean[] =>
  runLints(lintInputOf(input), [lintNamed(name)!]).map(isUnconfirmed)
