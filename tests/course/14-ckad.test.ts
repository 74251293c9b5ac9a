import { proveChapter } from './chapter.ts'

proveChapter('14-ckad')
