/**
 * The entry point of the `kubefold` command when it runs from its sources. The built command starts in start/main.ts.
 * The sources are the reference: the built command must behave as they do.
 */
import { runCommandLine } from './command-line.ts'
import { tuneV8 } from './process/tune-v8.ts'

tuneV8()
await runCommandLine()
