/** Check files, run from a terminal or by an exercise. */
import * as checks from '../check/spec/command.ts'
import { registerPart } from '../std/part.ts'

registerPart('checks', checks)
