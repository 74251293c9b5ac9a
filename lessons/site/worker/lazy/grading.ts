/** Registers the grading of exercises. */
import { registerPart } from '../../../../engine/std/part.ts'
import * as grading from '../grade.ts'

registerPart('grading', grading)
