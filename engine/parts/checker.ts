/**
 * Registers the simulated terminal's `kubefold` command as a part, which a browser loads on demand. The command imports the whole
 * checker. This file is separate from checks.ts, so that the editor can validate a Check file without downloading all of that.
 */
import * as command from '../check/terminal/command.ts'
import { registerLazyPart } from '../std/part.ts'

registerLazyPart('checker', () => [command])
