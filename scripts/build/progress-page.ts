/** The page that `npm start` serves in place of the course while it is being built. */
import { setTimeout } from 'node:timers/promises'
import { stripVTControlCharacters } from 'node:util'
import type { Intercept } from '../../cli/course/site-server.ts'

const REFRESH_SECONDS = 1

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

export interface ProgressPage {
  /** Answers every request until the build has succeeded. */
  readonly intercept: Intercept
  /** Settles as the build does. After a failure, it first gives an open page the time to load the error. */
  readonly follow: (build: Promise<void>) => Promise<void>
}

export function progressPage(status: () => string, refreshSeconds: number = REFRESH_SECONDS): ProgressPage {
  let isBuilt = false
  let wasOpened = false
  let failure: Error | undefined
  const headers = { 'content-type': 'text/html; charset=utf-8', 'cache-control': 'no-store' }
  return {
    intercept(response) {
      if (isBuilt) return false
      wasOpened = true
      // The error has no `refresh`, so it stays on the screen after the server has stopped.
      if (failure) response.writeHead(500, headers).end(pageWith('The build of the course failed', failure.message))
      else
        response
          .writeHead(503, { ...headers, refresh: String(refreshSeconds) })
          .end(pageWith('Building the course', `${status()}\n\nThe course will open here when it is ready.`))
      return true
    },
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
