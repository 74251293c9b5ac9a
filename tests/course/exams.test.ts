import { proveChapter } from './chapter.ts'

proveChapter('exams')
