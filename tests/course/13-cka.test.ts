import { proveChapter } from './chapter.ts'

proveChapter('13-cka')
