/** Importing this file registers the Chinese translations of a terminal's output as a part (a lazily loaded module). */
import { registerPart } from '#engine/std/part.ts'
import { inChinese } from '../../chinese/output.ts'
import { chineseChunks } from '../../chinese/terminal.ts'

registerPart('chinese', { chineseChunks, inChinese })
