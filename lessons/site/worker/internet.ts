/** Fetches a real URL when a command references one. Nothing is fetched otherwise. */
import { lendInternet, type Page } from '../../../engine/cluster/internet.ts'
import { missing } from '../../../engine/std/part.ts'

const PAGE = 'page '

lendInternet((address) => missing(PAGE + address))

/** Returns the URL if the missing dependency is a web page. */
export const addressIn = (part: string): string | undefined =>
  part.startsWith(PAGE) ? part.slice(PAGE.length) : undefined

/** Rewrites URLs that do not allow cross-origin requests to equivalent ones that do. */
const OPEN: readonly (readonly [usual: RegExp, open: string])[] = [
  [
    /^https:\/\/(?:k8s|kubernetes)\.io\/examples\//,
    'https://raw.githubusercontent.com/kubernetes/website/main/content/en/examples/',
  ],
  [/^https:\/\/github\.com\/([^/]+\/[^/]+)\/(?:raw|blob)\//, 'https://raw.githubusercontent.com/$1/'],
]

const openAddress = (address: string): string =>
  OPEN.reduce((found, [usual, open]) => found.replace(usual, open), address)

const LONGEST_MILLIS = 20_000

const CLOSED: Page = {
  error: 'no-such-host',
  why: 'this browser may not read it: open the address in a tab, and paste the text into a file',
}

export async function fetchPage(address: string): Promise<Page> {
  try {
    const response = await fetch(openAddress(address), { signal: AbortSignal.timeout(LONGEST_MILLIS) })
    return { code: response.status, body: await response.text() }
  } catch {
    return CLOSED
  }
}
