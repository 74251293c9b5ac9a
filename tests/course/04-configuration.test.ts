import { proveChapter } from './chapter.ts'

proveChapter('04-configuration')
