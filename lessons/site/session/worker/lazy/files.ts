/** Importing this file registers the reader of dropped files as a part (a lazily loaded module). */
import { registerPart } from '#engine/std/part.ts'
import * as files from '../../../features/files/read-files.ts'

registerPart('files', files)
