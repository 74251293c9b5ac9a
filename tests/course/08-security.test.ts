import { proveChapter } from './chapter.ts'

proveChapter('08-security')
