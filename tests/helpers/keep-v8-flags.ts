/**
 * Keeps a command that a test runs in its own process from changing the flags of V8 (v8-flags.ts). `kubefold check` takes a large heap
 * for a large input, and then collects garbage far more often (cli/process/tune-v8.ts). In a test process, that heap holds the engine's sources and
 * the clusters of earlier tests. V8 would also reject its cache of compiled code from then on.
 */
import { syncBuiltinESMExports } from 'node:module'
import v8 from 'node:v8'

v8.setFlagsFromString = () => {}
syncBuiltinESMExports()
