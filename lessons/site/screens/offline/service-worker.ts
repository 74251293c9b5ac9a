/**
 * Keeps a copy of the whole site. A version is installed completely or not at all, and replaces the previous one only
 * when no tab uses that any more. Pages come from the network whenever it answers, so an update shows at once.
 */

/** Both are set by the build. The paths are relative to the site's root. */
declare const VERSION: string
declare const PATHS: readonly string[]

interface WorkerEvent {
  readonly request: Request
  readonly waitUntil: (work: Promise<unknown>) => void
  readonly respondWith: (response: Promise<Response>) => void
}

const worker = self as unknown as {
  readonly registration: { readonly scope: string }
  readonly clients: { readonly claim: () => Promise<void> }
  readonly addEventListener: (type: string, listener: (event: WorkerEvent) => void) => void
}

const ROOT = worker.registration.scope
/** Several copies of the site may share an origin. */
const CACHE_PREFIX = `kubefold ${ROOT} `
const CACHE = CACHE_PREFIX + VERSION
const URLS: ReadonlySet<string> = new Set(PATHS.map((path) => new URL(path, ROOT).href))

const PARALLEL_DOWNLOADS = 3
const NETWORK_TIMEOUT_MILLIS = 4000

/** The name of such a file contains a hash of its content. */
const isImmutable = (url: string): boolean => url.startsWith(`${ROOT}_astro/`)

/** An interrupted installation continues where it stopped. */
async function save(cache: Cache, url: string): Promise<void> {
  if (await cache.match(url)) return
  const cached = isImmutable(url) ? await caches.match(url) : undefined
  const response = cached ?? (await fetch(url, { cache: isImmutable(url) ? 'default' : 'no-cache', priority: 'low' }))
  if (!response.ok) throw new Error(`${url}: HTTP ${response.status}`)
  // A browser refuses to navigate to a response that is marked as redirected.
  await cache.put(url, response.redirected ? new Response(response.body, response) : response)
}

async function install(): Promise<void> {
  const cache = await caches.open(CACHE)
  const queue = URLS.values()
  const drain = async (): Promise<void> => {
    for (const url of queue) await save(cache, url)
  }
  await Promise.all(Array.from({ length: PARALLEL_DOWNLOADS }, drain))
}

async function activate(): Promise<void> {
  const outdated = (await caches.keys()).filter((name) => name.startsWith(CACHE_PREFIX) && name !== CACHE)
  await Promise.all(outdated.map((name) => caches.delete(name)))
  await worker.clients.claim()
}

async function networkFirst(request: Request, url: string): Promise<Response> {
  const saved = await caches.match(url, { cacheName: CACHE, ignoreVary: true })
  if (!saved) return fetch(request)
  const timeout = new Promise<undefined>((resolve) => setTimeout(resolve, NETWORK_TIMEOUT_MILLIS))
  const fresh = await Promise.race([fetch(request).catch(() => undefined), timeout])
  return fresh && fresh.status < 500 ? fresh : saved
}

const cacheFirst = async (request: Request): Promise<Response> =>
  (await caches.match(request, { ignoreVary: true })) ?? fetch(request)

/** The saved file that a URL stands for: without a query, and with the final slash of a page. */
function savedUrlOf(requested: string): string | undefined {
  const url = requested.replace(/[?#].*/, '').replace(/index\.html$/, '')
  return [url, `${url}/`].find((candidate) => URLS.has(candidate))
}

worker.addEventListener('install', (event) => event.waitUntil(install()))
worker.addEventListener('activate', (event) => event.waitUntil(activate()))
worker.addEventListener('fetch', (event) => {
  const { request } = event
  if (request.method !== 'GET') return
  const url = savedUrlOf(request.url)
  if (isImmutable(request.url)) event.respondWith(cacheFirst(request))
  else if (url !== undefined) event.respondWith(networkFirst(request, url))
})

export {}
