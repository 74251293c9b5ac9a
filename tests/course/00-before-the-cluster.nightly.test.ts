import { proveChapterInDepth } from './chapter.ts'

proveChapterInDepth('00-before-the-cluster')
