import { proveChapter } from './chapter.ts'

proveChapter('00-before-the-cluster')
