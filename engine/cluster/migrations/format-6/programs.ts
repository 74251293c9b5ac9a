/** The keys that format 6 renamed in shells, kubectl, Helm, and the programs of nodes and containers. */
import type { Renaming } from '../rename-keys.ts'

export const PROGRAMS: readonly Renaming[] = []
