/** The limits of the shell, and the guard of its recursive functions. */
import { enforce, type Limit, NESTING_DEPTH } from '../std/budget.ts'

export const SHELL_STEPS: Limit = { what: 'steps of a shell that never sleeps or waits', max: 2_000_000 }

export const SHELL_FRAMES: Limit = { what: 'nested shell commands (functions, eval and source)', max: 10_000 }

export const SHELL_PROCESSES: Limit = { what: 'processes of one shell', max: 2_000 }

export const SHELL_LEVELS: Limit = { what: 'nested subshells', max: 250 }

export const SHELL_WORDS: Limit = { what: 'words in one shell command', max: 500_000 }

export const SHELL_VARIABLES: Limit = { what: 'variables and array elements of a shell', max: 100_000 }

export const SHELL_MEMORY: Limit = { what: 'characters in the variables and pipes of a shell', max: 128_000_000 }

/** The depth of the recursive calls that are in progress. */
export interface Stack {
  depth: number
}

/** Runs one level of a recursion whose depth the script controls. */
export function nested<Result>(stack: Stack, run: () => Result): Result {
  enforce(NESTING_DEPTH, stack.depth + 1)
  stack.depth++
  try {
    return run()
  } finally {
    stack.depth--
  }
}
