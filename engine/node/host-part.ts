/**
 * Gives access to the simulated operating system of a machine, such as systemd and kubeadm, which most clusters never
 * need. `part()` returns an accessor for a module that is bundled separately and loaded on demand.
 */
import { part } from '../std/part.ts'

export const host = part<typeof import('./host/host.ts')>('host')
