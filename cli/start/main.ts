/** Becomes dist/cli/main.js: runs the command from the bundle, with the code that V8 compiled in earlier runs. */
import { fileURLToPath } from 'node:url'
import { isMainThread } from 'node:worker_threads'
import { lazy } from '../../engine/std/cache.ts'
import { tuneV8 } from '../process/tune-v8.ts'
import { BUNDLE_URLS, HOST } from './bundle.ts'
import { chooseCacheFolder } from './cache-folder.ts'
import { type Chunk, type ChunkFile, evaluateEntryPoint, MODULES } from './chunks.ts'
import { compileWithCache } from './code-cache.ts'

const argv = process.argv.slice(2)
const [command = ''] = argv

/** Each subcommand has its own cache, because reading compiled code takes time even if it never runs. */
const subcommand = /^[a-z]{1,12}$/.test(command) ? command : 'other'
/** So has each flag with which most of a subcommand's code does not run. */
const purpose = [subcommand, ...['--static', '--help', '-h'].filter((flag) => argv.includes(flag))].join('')

// V8 accepts a code cache only under the flags that it was created with. That includes the cache of Node's own modules, so those
// behind standard output are loaded first.
void process.stdout
tuneV8()
const folder = chooseCacheFolder(argv)

function openFile(url: string): { readonly chunks: ChunkFile; readonly evaluated: Uint8Array } {
  const { script, evaluated, save } = compileWithCache(fileURLToPath(url), folder, purpose)
  if (isMainThread) process.once('exit', save)
  return { chunks: script.runInThisContext(), evaluated }
}

/** A file is read only if a chunk is in none of the smaller files. */
const files = BUNDLE_URLS.map((url) => lazy(() => openFile(url)))

function chunkOf(id: number): Chunk {
  const { chunks, evaluated } = files.find((file) => id in file().chunks)!()
  evaluated[id] = 1
  return chunks[id]!
}

const { runCommandLine } = await evaluateEntryPoint(MODULES, chunkOf, HOST).commandLine()
await runCommandLine()
