/** The keys that format 6 renamed in the world itself, its facts and the scheduler. */
import type { Renaming } from '../rename-keys.ts'

export const WORLD: readonly Renaming[] = []
