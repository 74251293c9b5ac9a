import { proveChapterInDepth } from './chapter.ts'

proveChapterInDepth('03-workloads')
