/** Registers the worker's on-demand features. */
import { bringPart } from '../../../../engine/std/part.ts'
import * as asked from '../asked.ts'

bringPart('asked', asked)
