import { proveChapterInDepth } from './chapter.ts'

proveChapterInDepth('15-cks')
