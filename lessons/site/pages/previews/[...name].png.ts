/** Publishes the image that a link to each page shows in a chat or a feed. */
import type { APIRoute, GetStaticPaths } from 'astro'
import { lazy } from '#engine/std/cache.ts'
import { siteCache } from '../../build/cache/store.ts'
import type { Preview } from '../../build/previews/image.ts'
import { allPreviews } from '../../build/previews/pages.ts'
import { hasPreviews } from '../../build/previews/tags.ts'

const previews = lazy(allPreviews)

/** Satori and sharp are only loaded for an image that is not in the cache. */
const imageOf = (preview: Preview): Promise<Buffer<ArrayBuffer>> =>
  siteCache().get(['preview', preview], async () =>
    (await import('../../build/previews/image.ts')).renderPreview(preview),
  )

/** Astro asks for one file at a time. Started together, the images are encoded on several cores. */
const images = lazy(async () => new Map([...(await previews())].map(([name, preview]) => [name, imageOf(preview)])))

export const getStaticPaths: GetStaticPaths = async () =>
  hasPreviews() ? [...(await previews()).keys()].map((name) => ({ params: { name } })) : []

export const GET: APIRoute = async ({ params }) =>
  new Response(await (await images()).get(params.name!), { headers: { 'content-type': 'image/png' } })
