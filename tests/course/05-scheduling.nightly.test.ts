import { proveChapterInDepth } from './chapter.ts'

proveChapterInDepth('05-scheduling')
