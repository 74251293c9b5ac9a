/** All seeded bugs. */
import { CONTROLLER_BUGS } from './controller-bugs.ts'
import type { SeededBug } from './seed.ts'

export const SEEDED_BUGS: readonly SeededBug[] = [...CONTROLLER_BUGS]
