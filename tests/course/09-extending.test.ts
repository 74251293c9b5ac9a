import { proveChapter } from './chapter.ts'

proveChapter('09-extending')
