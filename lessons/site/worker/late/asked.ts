/** Registers the worker's on-demand features. */
import { registerPart } from '../../../../engine/std/part.ts'
import * as asked from '../asked.ts'

registerPart('asked', asked)
