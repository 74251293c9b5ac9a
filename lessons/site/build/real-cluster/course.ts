/** The procedures and their results, read once for all pages. The build runs in the project's root. */
import { readCourseFiles } from '#exercises/versions/disk.ts'
import { proceduresIn } from './procedures.ts'
import { readResults } from './results.ts'

export const PROCEDURES = proceduresIn(readCourseFiles('.'))

export const RESULTS = readResults('.')
