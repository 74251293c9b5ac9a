/**
 * Runs the engine with the V8 flags of the command, and keeps a command that a test runs in this process from changing them.
 * `kubefold check` takes a large heap for a large input, and then collects garbage far more often. In a test process, that heap holds the
 * engine's sources and the clusters of earlier tests.
 */
import { syncBuiltinESMExports } from 'node:module'
import v8 from 'node:v8'
import { tuneV8 } from '../../cli/process/tune-v8.ts'

tuneV8()
v8.setFlagsFromString = () => {}
syncBuiltinESMExports()
