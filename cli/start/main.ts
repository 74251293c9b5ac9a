/** Becomes dist/cli/main.js: runs the command from the bundle, with the code that V8 compiled in earlier runs. */
import { isMainThread } from 'node:worker_threads'
import { tuneV8 } from '../tune-v8.ts'
import { BUNDLE_PATH, type Bundle, HOST } from './bundle.ts'
import { chooseCacheFolder } from './cache-folder.ts'
import { compileWithCache } from './code-cache.ts'

const argv = process.argv.slice(2)
const [command = ''] = argv

/** Each subcommand has its own cache, because reading compiled code takes time even if it never runs. */
const subcommand = /^[a-z]{1,12}$/.test(command) ? command : 'other'
/** So has each flag with which most of a subcommand's code does not run. */
const purpose = [subcommand, ...['--static', '--help', '-h'].filter((flag) => argv.includes(flag))].join('')

// V8 accepts a code cache only under the flags that it was created with.
tuneV8()
const { script, evaluated, save } = compileWithCache(BUNDLE_PATH, chooseCacheFolder(argv), purpose)
// Entry 0 stands for the code that is not deferred.
evaluated[0] = 1
if (isMainThread) process.once('exit', save)
const { runCommandLine } = await (script.runInThisContext() as Bundle)({ ...HOST, evaluated }).commandLine()
await runCommandLine()
