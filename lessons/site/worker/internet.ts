/** Fetches a real URL when a command references one. Nothing is fetched otherwise. */
import type { Page } from '../../../engine/cluster/internet.ts'

/** Rewrites URLs that do not allow cross-origin requests to equivalent ones that do. */
const CORS_MIRRORS: readonly (readonly [usual: RegExp, open: string])[] = [
  [
    /^https:\/\/(?:k8s|kubernetes)\.io\/examples\//,
    'https://raw.githubusercontent.com/kubernetes/website/main/content/en/examples/',
  ],
  [/^https:\/\/github\.com\/([^/]+\/[^/]+)\/(?:raw|blob)\//, 'https://raw.githubusercontent.com/$1/'],
]

const corsFriendlyUrl = (url: string): string =>
  CORS_MIRRORS.reduce((found, [pattern, replacement]) => found.replace(pattern, replacement), url)

const FETCH_TIMEOUT_MILLIS = 20_000

const FETCH_FAILED: Page = {
  error: 'no-such-host',
  why: 'this browser may not read it: open the address in a tab, and paste the text into a file',
}

export async function fetchPage(url: string): Promise<Page> {
  try {
    const response = await fetch(corsFriendlyUrl(url), { signal: AbortSignal.timeout(FETCH_TIMEOUT_MILLIS) })
    return { code: response.status, body: await response.text() }
  } catch {
    return FETCH_FAILED
  }
}
