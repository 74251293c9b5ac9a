import { part } from '../std/part.ts'

/** The machine as its administrator meets it. */
export const host = part<typeof import('./host/host.ts')>('host')
