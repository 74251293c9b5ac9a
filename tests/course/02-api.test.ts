import { proveChapter } from './chapter.ts'

proveChapter('02-api')
