/** The `kubefold` command of a terminal. It is the whole checker, which an exercise that only runs Check files does not need. */
import * as command from '../check/terminal/command.ts'
import { registerLazyPart } from '../std/part.ts'

registerLazyPart('checker', () => [command])
