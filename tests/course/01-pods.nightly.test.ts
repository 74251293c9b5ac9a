import { proveChapterInDepth } from './chapter.ts'

proveChapterInDepth('01-pods')
