import { proveChapterInDepth } from './chapter.ts'

proveChapterInDepth('07-storage')
