/** Access to the lazily loaded `host` part, which most clusters never need. */
import { part } from '../std/part.ts'

/** The machine as its administrator meets it. */
export const host = part<typeof import('./host/host.ts')>('host')
