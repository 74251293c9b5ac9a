/** Measures what a first visit to a lesson downloads until its first command is answered. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { brotliCompressSync, gzipSync } from 'node:zlib'
import type { Browser } from 'playwright-core'
import { SITE } from './hosting.ts'
import { runCommand, waitForOutput, waitForPrompt } from './site.ts'

export const FIRST_LESSON = 'pods/your-first-pod/'

/** The site's files that were requested, one entry for each request. */
export async function firstRequests(browser: Browser, address: string, lesson: string): Promise<readonly string[]> {
  const context = await browser.newContext({ viewport: { width: 1440, height: 900 }, serviceWorkers: 'block' })
  const urls: string[] = []
  context.on('request', (request) => urls.push(request.url()))
  const page = await context.newPage()
  await page.goto(address + lesson)
  await waitForPrompt(page)
  await runCommand(page, 'kubectl get nodes')
  await waitForOutput(page, /ROLES|refused/)
  await context.close()
  return urls
    .filter((url) => url.startsWith(address))
    .map((url) => decodeURIComponent(url.slice(address.length)).replace(/\?.*/, '').replace(/\/$/, '/index.html'))
}

const totalSize = (files: readonly string[], compress: (bytes: Buffer) => Buffer): number =>
  [...new Set(files)].reduce((sum, file) => sum + compress(readFileSync(join(SITE, file))).length, 0)

export const brotliSize = (files: readonly string[]): number => totalSize(files, brotliCompressSync)

export const gzipSize = (files: readonly string[]): number => totalSize(files, (bytes) => gzipSync(bytes, { level: 9 }))
