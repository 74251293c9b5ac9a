/** What the player of an unmet task asks the cluster's worker. */

import type { RecordedRun } from '#engine/check/model/runs/recorded-run.ts'
import { exerciseOf } from '../../session/worker/exercise-store.ts'
import type { Cluster } from '../../session/worker/session.ts'
import { type TaskRunQuery, taskRunOf } from './task-run.ts'

export const taskRun = ({ initial, history }: Cluster, query: TaskRunQuery): RecordedRun | undefined =>
  taskRunOf(exerciseOf(history.preset)?.exercise, initial, history, query)
