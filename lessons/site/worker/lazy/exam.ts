/** Registers the exam questions. */
import { registerPart } from '../../../../engine/std/part.ts'
import * as exam from '../exam.ts'

registerPart('exam', exam)
