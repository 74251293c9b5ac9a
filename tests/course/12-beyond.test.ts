import { proveChapter } from './chapter.ts'

proveChapter('12-beyond')
