import { proveChapterInDepth } from './chapter.ts'

proveChapterInDepth('06-networking')
