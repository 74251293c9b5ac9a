/** Importing this file registers the Chinese translations of a terminal's output as a part (a lazily loaded module). */
import { registerPart } from '#engine/std/part.ts'
import * as chinese from '../../chinese/terminal.ts'

registerPart('chinese', chinese)
