/** Gives access to the simulated operating system of a machine, such as systemd and kubeadm, which most clusters never need. */
import { lazyPart } from '../std/part.ts'

export const host = lazyPart<typeof import('./host/host.ts')>('host')
