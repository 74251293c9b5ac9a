/** Registers the exam questions. */
import { bringPart } from '../../../../engine/std/part.ts'
import * as exam from '../exam.ts'

bringPart('exam', exam)
