import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { serveSite } from '../../cli/course/site-server.ts'
import { type ProgressPage, progressPage } from './progress-page.ts'

/** Serves the site of an earlier build behind the page, and returns a function that loads it. */
async function serve(page: ProgressPage): Promise<() => Promise<object>> {
  const root = mkdtempSync(join(tmpdir(), 'kubefold-progress-'))
  writeFileSync(join(root, 'index.html'), 'home')
  const { address, close } = await serveSite(root, 0, page.intercept)
  onTestFinished(() => close().then(() => rmSync(root, { recursive: true })))
  return async () => {
    const response = await fetch(address)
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

test('an open page gets the error of a failed build, as text, before the failure is passed on', async () => {
  const page = progressPage(() => '', 0.1)
  const load = await serve(page)
  await load()
  const outcome = page.follow(Promise.reject(new Error('\u001b[31m<Figure>\u001b[0m is not closed'))).catch(String)
  expect(await Promise.race([outcome, new Promise((resolve) => setTimeout(resolve, 100, 'waiting'))])).toBe('waiting')
  const text = expect.stringContaining('&lt;Figure> is not closed')
  expect(await load()).toEqual({ status: 500, refresh: null, text })
  expect(await outcome).toContain('is not closed')
})
