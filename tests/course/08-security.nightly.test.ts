import { proveChapterInDepth } from './chapter.ts'

proveChapterInDepth('08-security')
