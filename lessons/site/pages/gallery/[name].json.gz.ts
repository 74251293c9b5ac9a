/** Publishes the recorded counterexample of each case study, for the pages of both languages. */
import { getEntry } from 'astro:content'
import { globSync } from 'node:fs'
import { basename, dirname } from 'node:path'
import { gzipSync } from 'node:zlib'
import { galleryResult } from '../../build/simulations/results.ts'
import { galleryFile } from '../../screens/gallery/files.ts'
import type { GalleryRun } from '../../screens/gallery/GalleryPlayer.tsx'

export const getStaticPaths = (): readonly object[] =>
  globSync('lessons/gallery/*/check.yaml').map((file) => ({ params: { name: basename(dirname(file)) } }))

async function expectationOf(id: string): Promise<string> {
  const expectation = (await getEntry('docs', id))?.data.expectation
  if (!expectation)
    throw new Error(`${id}: the front matter has no "expectation". Say in words what the Check expects.`)
  return expectation
}

export async function GET({ params: { name } }: { readonly params: { readonly name: string } }): Promise<Response> {
  const played = (await galleryResult(name)).playbacks?.[0]
  if (!played) throw new Error(`lessons/gallery/${name}/check.yaml: the Check finds no violation`)
  const title = { en: await expectationOf(`gallery/${name}`), 'zh-cn': await expectationOf(`zh-cn/gallery/${name}`) }
  const { properties } = played.run
  const run = { ...played.run, properties: properties.with(0, { ...properties[0]!, title }) }
  // The twin gets the same name, so that only the fix shows as a difference.
  const sourceOf = (file: 'check' | 'fixed') => ({
    files: { 'check.yaml': galleryFile(name, file).replace(`${name}-fixed`, name) },
    path: 'check.yaml',
    titles: [title],
  })
  // Where no manifest cures the failure, the twin injects another fault, and so cannot play the same plan.
  const replacesFault = played.plan.faults.some(
    ({ fault }) => galleryFile(name, 'check').includes(fault) && !galleryFile(name, 'fixed').includes(fault),
  )
  const published: GalleryRun = {
    ...played,
    run,
    source: sourceOf('check'),
    fixedSource: replacesFault ? undefined : sourceOf('fixed'),
  }
  return new Response(gzipSync(JSON.stringify(published)))
}
