/**
 * Gives access to the Common Expression Language (CEL), which only CRD validation rules, admission policies and device
 * selectors need. `part` returns a getter for a module that is loaded on demand, here the one registered as `extras`.
 */
import { part } from '../../std/part.ts'

export const cel = part<typeof import('./entry-points.ts')>('extras')
