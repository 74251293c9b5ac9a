import { proveChapterInDepth } from './chapter.ts'

proveChapterInDepth('12-beyond')
