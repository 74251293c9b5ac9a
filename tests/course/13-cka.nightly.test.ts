import { proveChapterInDepth } from './chapter.ts'

proveChapterInDepth('13-cka')
