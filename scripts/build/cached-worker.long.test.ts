/** The cached files of the site's worker are those that Vite would bundle. */
import { join } from 'node:path'
import { build, type Rolldown } from 'vite'
import { expect, test } from 'vitest'
import { type Project, temporaryProject } from '../../lessons/site/build/cache/fixtures.ts'
import { cachedWorker } from './cached-worker.ts'

function projectWithWorker(): Project {
  const project = temporaryProject()
  project.write('lessons/site/page.ts', "new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' })")
  project.write('lessons/site/worker.ts', "import('../../engine/cluster/reduce.ts').then(console.log)")
  project.write('engine/cluster/reduce.ts', "export const text = 'first engine'")
  return project
}

async function bundle({ root }: Project): Promise<{ readonly files: object; readonly hasBundledEngine: boolean }> {
  let hasBundledEngine = false
  const observer = {
    name: 'observer',
    transform(_code: string, id: string): void {
      hasBundledEngine ||= id.endsWith('reduce.ts')
    },
  }
  const { output } = (await build({
    root,
    configFile: false,
    logLevel: 'silent',
    worker: { format: 'es', plugins: () => [cachedWorker(root, []), observer] },
    build: { write: false, rolldownOptions: { input: join(root, 'lessons/site/page.ts') } },
  })) as Rolldown.RolldownOutput
  const files = output.map((file) => [file.fileName, file.type === 'chunk' ? file.code : file.source])
  return { files: Object.fromEntries(files), hasBundledEngine }
}

test('a second build has the same files, without bundling the engine', async () => {
  const project = projectWithWorker()
  const first = await bundle(project)
  expect(first.hasBundledEngine).toBe(true)
  expect(Object.keys(first.files)).toHaveLength(3)
  expect(await bundle(project)).toEqual({ files: first.files, hasBundledEngine: false })
})

test('an edit of the engine reaches the worker', async () => {
  const project = projectWithWorker()
  await bundle(project)
  project.write('engine/cluster/reduce.ts', "export const text = 'second engine'")
  expect(Object.values((await bundle(project)).files).join()).toContain('second engine')
})

test('a module that the cache does not track is an error', async () => {
  const project = projectWithWorker()
  project.write('docs/text.md', 'text')
  project.write('engine/cluster/reduce.ts', "export { default } from '../../docs/text.md?raw'")
  await expect(bundle(project)).rejects.toThrow(/does not track docs.text\.md/)
})
