/** Access to the lazily loaded `host` part, which most clusters never need. */
import { part } from '../std/part.ts'

export const host = part<typeof import('./host/host.ts')>('host')
