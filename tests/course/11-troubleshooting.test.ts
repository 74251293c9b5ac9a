import { proveChapter } from './chapter.ts'

proveChapter('11-troubleshooting')
