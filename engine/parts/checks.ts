/** Checks that people write, tried at a terminal or by an exercise. */
import * as checks from '../check/spec/command.ts'
import { bringPart } from '../std/part.ts'

bringPart('checks', checks)
