import { proveChapter } from './chapter.ts'

proveChapter('07-storage')
