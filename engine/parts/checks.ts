/** Check files, as an exercise runs them and as the editor reads them. */
import * as reading from '../check/checks/file/read-check.ts'
import * as grading from '../grading/check-exercises.ts'
import { registerLazyPart } from '../std/part.ts'

registerLazyPart('checks', () => [reading, grading])
