import { proveChapterInDepth } from './chapter.ts'

proveChapterInDepth('10-control-plane')
