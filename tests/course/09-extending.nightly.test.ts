import { proveChapterInDepth } from './chapter.ts'

proveChapterInDepth('09-extending')
