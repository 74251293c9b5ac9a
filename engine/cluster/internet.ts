/**
 * Internet access from the terminal, mainly for manifest URLs. The host application provides the fetcher.
 * An asynchronous fetcher throws while it waits. The response then becomes a fact and the command runs again, so a
 * replay needs no network.
 *
 * Left out: methods other than GET, and binary content. Pods can reach only the URLs bundled with the engine.
 */
import type { FetchFailure } from '../images/program.ts'
import type { HttpRequest, HttpResponse } from '../std/http.ts'
import type { World } from './world.ts'

export type Page = HttpResponse | FetchFailure

const OFFLINE: Page = { error: 'no-such-host', why: 'the simulation has no internet' }

const provider: { way: (address: string) => Page } = { way: () => OFFLINE }

export function setInternetFetcher(fetcher: (address: string) => Page): void {
  provider.way = fetcher
}

/** A fetched response is used once, because the next fetch may differ. */
export function fetchUrl(ctx: { world: World }, address: string): Page {
  const { [address]: page, ...others } = ctx.world.pages ?? {}
  if (!page) return provider.way(address)
  ctx.world = { ...ctx.world, pages: others }
  return page
}

export const withPage = (world: World, address: string, page: Page): World => ({
  ...world,
  pages: { ...world.pages, [address]: page },
})

/** Whether a host is public. Cluster domains and reserved example domains are never fetched. */
export const isPublicHost = (host: string): boolean =>
  /\.[a-z]{2,}$/i.test(host) && !/\.(?:svc|local|internal|localhost|test|example|invalid)$/i.test(host)

/** Builds a URL such as `https://k8s.io/examples/pods/simple-pod.yaml`. */
export function buildUrl(host: string, port: number, { isSecure, path }: HttpRequest): string {
  const isDefaultPort = port === (isSecure ? 443 : 80)
  return `http${isSecure ? 's' : ''}://${host}${isDefaultPort ? '' : `:${port}`}${path}`
}
