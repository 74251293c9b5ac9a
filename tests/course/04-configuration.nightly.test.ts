import { proveChapterInDepth } from './chapter.ts'

proveChapterInDepth('04-configuration')
