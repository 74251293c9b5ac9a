import { proveChapter } from './chapter.ts'

proveChapter('01-pods')
