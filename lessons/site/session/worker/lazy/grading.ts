/** Importing this file registers the grading of exercises as a part (a lazily loaded module). */
import { registerPart } from '#engine/std/part.ts'
import * as grading from '../../../features/tasks/grade.ts'

registerPart('grading', grading)
