/** Access to CEL, which only CRDs with validation rules, admission policies and device selectors need. */
import { part } from '../../std/part.ts'

export const cel = part<typeof import('./entry-points.ts')>('extras')
