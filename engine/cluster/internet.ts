/**
 * The internet as somebody at the terminal meets it: addresses of manifests, which every guide is full of. They can only be fetched by
 * whoever runs the engine, and lends a way to them.
 *
 * A way that takes time throws meanwhile, like a part that is missing: the page becomes a fact, and what was typed happens again. So a world
 * that is built anew from what was done to it needs no internet.
 *
 * Left out: requests other than GET, what is not text. Pods find only what the engine brings along.
 */
import type { FetchFailure } from '../images/program.ts'
import type { HttpRequest, HttpResponse } from '../std/http.ts'
import type { World } from './world.ts'

export type Page = HttpResponse | FetchFailure

const NOBODY: Page = { error: 'no-such-host', why: 'the simulation has no internet' }

const lent: { way: (address: string) => Page } = { way: () => NOBODY }

export function lendInternet(way: (address: string) => Page): void {
  lent.way = way
}

/** A page that was fetched is read once: the next time it may be another. */
export function pageAt(desk: { world: World }, address: string): Page {
  const { [address]: page, ...others } = desk.world.pages ?? {}
  if (!page) return lent.way(address)
  desk.world = { ...desk.world, pages: others }
  return page
}

export const withPage = (world: World, address: string, page: Page): World => ({
  ...world,
  pages: { ...world.pages, [address]: page },
})

/** Names of the cluster, and those that are kept for examples, are asked of nobody. */
export const isOfInternet = (host: string): boolean =>
  /\.[a-z]{2,}$/i.test(host) && !/\.(?:svc|local|internal|localhost|test|example|invalid)$/i.test(host)

/** `https://k8s.io/examples/pods/simple-pod.yaml` */
export function addressOf(host: string, port: number, { isSecure, path }: HttpRequest): string {
  const usual = port === (isSecure ? 443 : 80)
  return `http${isSecure ? 's' : ''}://${host}${usual ? '' : `:${port}`}${path}`
}
