/** Fetches a real URL when a command references one, and only after the user has agreed. */
import type { FetchedResponse } from '#engine/cluster/fact.ts'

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

const FETCH_FAILED: FetchedResponse = {
  error: 'no-such-host',
  why: 'the browser blocked the request or could not connect. Open the URL in a tab, and paste its text into a file',
}

async function fetchPage(url: string): Promise<FetchedResponse> {
  try {
    const response = await fetch(url, {
      credentials: 'omit',
      referrerPolicy: 'no-referrer',
      signal: AbortSignal.timeout(FETCH_TIMEOUT_MILLIS),
    })
    return { code: response.status, body: await response.text() }
  } catch {
    return FETCH_FAILED
  }
}

/** `host` also allows later requests to the same origin, until the cluster is restarted. */
export type FetchAnswer = 'once' | 'host' | 'deny'

const DENIED: FetchedResponse = { error: 'no-such-host', why: 'you did not allow the request' }

const allowedOrigins = new Set<string>()
/** After a denial, a loop or a background job cannot ask again until the user enters another command. */
let isDenying = false
let resolveRequest: ((answer: FetchAnswer) => void) | undefined

export const answerFetchRequest = (answer: FetchAnswer): void => resolveRequest?.(answer)

export function forgetDenials(): void {
  isDenying = false
}

/** `ask` shows the user the URL that would really be requested. */
export async function fetchIfAllowed(url: string, ask: (url: string) => void): Promise<FetchedResponse> {
  const target = corsFriendlyUrl(url)
  if (!URL.canParse(target)) return FETCH_FAILED
  const { origin } = new URL(target)
  if (allowedOrigins.has(origin)) return fetchPage(target)
  if (isDenying) return DENIED
  const answer = await new Promise<FetchAnswer>((resolve) => {
    resolveRequest = resolve
    ask(target)
  })
  if (answer === 'host') allowedOrigins.add(origin)
  isDenying = answer === 'deny'
  return isDenying ? DENIED : fetchPage(target)
}
