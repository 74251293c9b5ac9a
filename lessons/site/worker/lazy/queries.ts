/** Registers the worker's on-demand features. */
import { registerPart } from '../../../../engine/std/part.ts'
import * as queries from '../queries.ts'

registerPart('queries', queries)
