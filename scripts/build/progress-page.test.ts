import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { serveSite } from '../../cli/course/site-server.ts'
import { type ProgressPage, progressPage } from './progress-page.ts'

function folderWith(files: Record<string, string>): string {
  const root = mkdtempSync(join(tmpdir(), 'kubefold-progress-'))
  onTestFinished(() => rmSync(root, { recursive: true }))
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true })
    writeFileSync(join(root, path), text)
  }
  return root
}

/** Serves the site of an earlier build behind the page, and returns a function that loads a path. */
async function serve(page: ProgressPage): Promise<(path?: string) => Promise<object>> {
  const root = folderWith({ 'index.html': 'home', '404.html': 'missing' })
  const { address, close } = await serveSite(root, 0, page.intercept)
  onTestFinished(close)
  return async (path = '') => {
    const response = await fetch(address + path)
    return { status: response.status, refresh: response.headers.get('refresh'), text: await response.text() }
  }
}

test('the address shows the progress, and then the course', async () => {
  let status = 'reading the lessons'
  const page = progressPage(() => status)
  const load = await serve(page)
  expect(await load()).toEqual({ status: 503, refresh: '1', text: expect.stringContaining('reading the lessons') })
  status = 'writing the pages'
  expect(await load()).toMatchObject({ text: expect.stringContaining('writing the pages') })
  await page.follow(Promise.resolve())
  expect(await load()).toEqual({ status: 200, refresh: null, text: 'home' })
})

const afterAMoment = () => new Promise((resolve) => setTimeout(resolve, 100, 'waiting'))

test('the first pages are served at once, and the others show the progress with a link to them', async () => {
  const page = progressPage(() => 'writing the pages')
  const load = await serve(page)
  expect(await load('pods/')).toMatchObject({ status: 503, text: expect.not.stringContaining('<a href="/">') })
  page.publish(folderWith({ 'index.html': 'first home' }))
  expect(await load()).toEqual({ status: 200, refresh: null, text: 'first home' })
  for (const path of ['pods/', 'figures/index.json', 'service-worker.js'])
    expect(await load(path)).toEqual({ status: 503, refresh: '1', text: expect.stringContaining('<a href="/">') })
})

test('the whole course replaces the first pages, whose scripts still load', async () => {
  const page = progressPage(() => '')
  const load = await serve(page)
  page.publish(folderWith({ 'index.html': 'first home', '_astro/map.first.js': 'first map' }))
  page.publish(folderWith({ 'index.html': 'whole home' }))
  await page.follow(Promise.resolve())
  expect(await load()).toMatchObject({ status: 200, text: 'whole home' })
  expect(await load('_astro/map.first.js')).toMatchObject({ status: 200, text: 'first map' })
  expect(await load('no-such-page/')).toMatchObject({ status: 404, text: 'missing' })
})

test('the search and the package wait until they are built, or until the build has ended without them', async () => {
  const page = progressPage(() => '', 0.01)
  const load = await serve(page)
  const search = load('pagefind/pagefind.js?v=1')
  const missing = load('kubefold-cli.tgz')
  expect(await Promise.race([search, missing, afterAMoment()])).toBe('waiting')
  page.publish(folderWith({ 'pagefind/pagefind.js': 'search' }))
  expect(await search).toMatchObject({ status: 200, text: 'search' })
  await page.follow(Promise.resolve())
  expect(await missing).toMatchObject({ status: 404 })
})

test('the search stops waiting if the build fails', async () => {
  const page = progressPage(() => '', 0.01)
  const search = (await serve(page))('pagefind/pagefind.js')
  await expect(page.follow(Promise.reject(new Error('no space left')))).rejects.toThrow('no space left')
  expect(await search).toMatchObject({ status: 500 })
})

test('an open page gets the error of a failed build, as text, before the failure is passed on', async () => {
  const page = progressPage(() => '', 0.1)
  const load = await serve(page)
  await load()
  const outcome = page.follow(Promise.reject(new Error('\u001b[31m<Figure>\u001b[0m is not closed'))).catch(String)
  expect(await Promise.race([outcome, afterAMoment()])).toBe('waiting')
  const text = expect.stringContaining('&lt;Figure> is not closed')
  expect(await load()).toEqual({ status: 500, refresh: null, text })
  expect(await outcome).toContain('is not closed')
})
