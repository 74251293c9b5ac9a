import { proveChapter } from './chapter.ts'

proveChapter('10-control-plane')
