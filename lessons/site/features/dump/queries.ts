/** What the offer to open a dump asks the cluster's worker. Neither query changes the cluster. */
import type { Observation } from '#engine/cluster/observed/observation.ts'
import type { Cluster } from '../../session/worker/session.ts'
import type { ChosenFile } from '../files/read-chosen.ts'
import { type FoundDump, findDump, readDump } from './read-dump.ts'

export const find = (_cluster: Cluster, chosen: readonly ChosenFile[]): FoundDump | undefined => findDump(chosen)

export const read = (_cluster: Cluster, chosen: readonly ChosenFile[]): Observation | string => readDump(chosen)
