import { proveChapter } from './chapter.ts'

proveChapter('05-scheduling')
