import { proveChapterInDepth } from './chapter.ts'

proveChapterInDepth('02-api')
