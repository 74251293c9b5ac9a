/** The kubectl commands that most sessions begin with. The browser loads the others on demand. */
import type { Command } from '../command.ts'
import { applyCommand } from './apply.ts'
import { createCommand } from './create.ts'
import { getCommand } from './get.ts'
import { runCommand } from './run.ts'

export const BASIC_COMMANDS: readonly Command[] = [applyCommand, createCommand, getCommand, runCommand]
