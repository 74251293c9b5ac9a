import { proveChapter } from './chapter.ts'

proveChapter('03-workloads')
