import { proveChapter } from './chapter.ts'

proveChapter('15-cks')
