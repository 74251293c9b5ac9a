/** Importing this file registers the answers of the "Why?" panel as a part (a lazily loaded module). */
import { registerPart } from '#engine/std/part.ts'
import * as answers from '../../../features/why/answers.ts'

registerPart('answers', answers)
