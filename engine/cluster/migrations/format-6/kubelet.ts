/** The keys that format 6 renamed in machines, kubelets and container runtimes. */
import type { Renaming } from '../rename-keys.ts'

export const KUBELET: readonly Renaming[] = []
