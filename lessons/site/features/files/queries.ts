/** What an import of files asks the cluster's worker. */
import type { Cluster } from '../../session/worker/session.ts'
import type { FileChoice } from './read-chosen.ts'
import { type ReadFiles, readFiles } from './read-files.ts'

export const read = ({ history }: Cluster, choice: FileChoice): ReadFiles => readFiles(history.world, choice)
