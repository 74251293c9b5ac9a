import { proveChapter } from './chapter.ts'

proveChapter('06-networking')
