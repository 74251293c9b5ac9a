import { proveChapterInDepth } from './chapter.ts'

proveChapterInDepth('14-ckad')
