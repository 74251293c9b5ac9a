/** Importing this file registers the recording of a task's failed run as a part (a lazily loaded module). */
import { registerPart } from '#engine/std/part.ts'
import * as taskRun from '../../../features/failed-run/task-run.ts'

registerPart('task-run', taskRun)
