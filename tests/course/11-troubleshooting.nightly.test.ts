import { proveChapterInDepth } from './chapter.ts'

proveChapterInDepth('11-troubleshooting')
