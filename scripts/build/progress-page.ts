/** Answers for `npm start` while the course is being built: with a file that is ready, or else with a page that shows the progress. */
import type { IncomingMessage, ServerResponse } from 'node:http'
import { setTimeout } from 'node:timers/promises'
import { stripVTControlCharacters } from 'node:util'
import { type Intercept, sendFile } from '../../cli/course/site-server.ts'
import { PACKAGE_FILE } from '../../lessons/site/platform/package-file.ts'

const REFRESH_SECONDS = 1

const HEADERS = { 'content-type': 'text/html; charset=utf-8', 'cache-control': 'no-store' }

const LINK_TO_FIRST_PAGES = '<p>You can already open <a href="/">the home page and the first lesson</a>.</p>'

function pageWith(title: string, output: string): string {
  const text = stripVTControlCharacters(output).replaceAll('&', '&amp;').replaceAll('<', '&lt;')
  return `<!doctype html>
<html lang="en">
<meta name="viewport" content="width=device-width">
<meta name="color-scheme" content="light dark">
<title>${title}</title>
<body style="font-family: system-ui; max-width: 50rem; margin: 4rem auto; padding: 0 1rem">
<h1>${title}</h1>
<pre style="white-space: pre-wrap">${text}</pre>`
}

/**
 * A request for one of these waits until the file is built, so that an open lesson can search and download without a reload. Other requests
 * must not wait, because a browser has only six connections to the server.
 */
const AWAITED_FILES = ['/pagefind/pagefind.js', `/${PACKAGE_FILE}`]

const isAwaited = ({ url = '/' }: IncomingMessage): boolean => AWAITED_FILES.includes(url.split('?')[0]!)

export interface ProgressPage {
  readonly intercept: Intercept
  /** Serves a finished folder. Earlier ones still supply what it lacks, because an open page may load more of their scripts. */
  readonly publish: (folder: string) => void
  readonly hasPublished: () => boolean
  /** Settles as the build does. After a failure, it first gives an open page the time to load the error. */
  readonly follow: (build: Promise<void>) => Promise<void>
}

export function progressPage(status: () => string, refreshSeconds: number = REFRESH_SECONDS): ProgressPage {
  const newestFirst: string[] = []
  let isBuilt = false
  let wasOpened = false
  let failure: Error | undefined

  const hasPublished = (): boolean => newestFirst.length > 0

  function sendProgress(response: ServerResponse): void {
    wasOpened = true
    if (failure) {
      // The error has no `refresh`, so it stays on the screen after the server has stopped.
      response.writeHead(500, HEADERS).end(pageWith('The build of the course failed', failure.message))
      return
    }
    const page = pageWith('Building the course', `${status()}\n\nThis page will open here when it is ready.`)
    const link = hasPublished() ? LINK_TO_FIRST_PAGES : ''
    response.writeHead(503, { ...HEADERS, refresh: String(refreshSeconds) }).end(page + link)
  }

  return {
    async intercept(request, response) {
      while (!newestFirst.some((folder) => sendFile(folder, request, response))) {
        if (isBuilt) return false
        if (failure || !isAwaited(request)) {
          sendProgress(response)
          break
        }
        await setTimeout(refreshSeconds * 1000)
      }
      return true
    },
    publish: (folder) => void newestFirst.unshift(folder),
    hasPublished,
    async follow(build) {
      try {
        await build
        isBuilt = true
      } catch (error) {
        failure = error as Error
        if (wasOpened) await setTimeout(3 * refreshSeconds * 1000)
        throw error
      }
    },
  }
}
