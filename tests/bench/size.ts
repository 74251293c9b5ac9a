/**
 * Measures what a lesson's worker must load before it answers the first kubectl command: the worker and the lazy parts that the command
 * needs, bundled, minified and compressed, packages included. Every other lazy part is reported as the compressed bytes that it adds.
 *
 * Prints one line of JSON.
 */
import { readdirSync } from 'node:fs'
import { basename, join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { build } from 'esbuild'
import { frameOf, initialSentState } from '../../lessons/site/worker/frames.ts'
import { initialWorldOf } from '../../lessons/site/worker/initial-world.ts'
import { advanceUntilIdle, beginSession, enter } from '../../lessons/site/worker/session.ts'
import { withLazyModules } from '../world/with-parts.ts'
import { printMetrics } from './scene.ts'

const ROOT = join(import.meta.dirname, '../..')
const PRESET = 'three-nodes'

/** Does what the worker does when a lesson opens and the reader enters a command. */
function answerFirstCommand(): void {
  const world = initialWorldOf(PRESET, 1)
  if (!world) throw new Error(`there is no preset "${PRESET}"`)
  const session = advanceUntilIdle(enter(beginSession(PRESET, 1, world), ['kubectl get nodes']), () => false)
  const [frame] = frameOf(session, initialSentState(0), true)
  if (!JSON.stringify(frame).includes('ROLES')) throw new Error('kubectl get nodes printed no table')
}

/** The size of one bundle of the worker and these parts. */
async function sizeWith(parts: readonly string[]) {
  const files = ['./lessons/site/worker/worker.ts', ...parts.map((name) => `./engine/parts/${name}.ts`)]
  const { outputFiles } = await build({
    stdin: { contents: files.map((file) => `import '${file}'`).join('\n'), resolveDir: ROOT },
    write: false,
    bundle: true,
    minify: true,
    format: 'esm',
    platform: 'browser',
    target: 'es2023',
    charset: 'utf8',
    logLevel: 'error',
  })
  const { contents } = outputFiles[0]!
  return { bytes: contents.length, gzipBytes: gzipSync(contents, { level: 9 }).length }
}

const needed: string[] = []
await withLazyModules(answerFirstCommand, needed)
const first = await sizeWith(needed)

const added: Record<string, number> = {}
for (const name of readdirSync(join(ROOT, 'engine/parts')).map((file) => basename(file, '.ts')))
  if (!needed.includes(name))
    added[name === 'index' ? 'all parts' : name] = (await sizeWith([...needed, name])).gzipBytes - first.gzipBytes
printMetrics({ ...first, ...added })
