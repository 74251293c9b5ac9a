/** Publishes the image that a link to each page shows in a chat or a feed. */
import type { APIRoute, GetStaticPaths } from 'astro'
import { lazy } from '../../../../engine/std/cache.ts'
import { renderPreview } from '../../previews/image.ts'
import { allPreviews } from '../../previews/pages.ts'
import { hasPreviews } from '../../previews/tags.ts'

const previews = lazy(allPreviews)

/** Astro asks for one file at a time. Started together, the images are encoded on several cores. */
const images = lazy(
  async () => new Map([...(await previews())].map(([name, preview]) => [name, renderPreview(preview)])),
)

export const getStaticPaths: GetStaticPaths = async () =>
  hasPreviews() ? [...(await previews()).keys()].map((name) => ({ params: { name } })) : []

export const GET: APIRoute = async ({ params }) =>
  new Response(await (await images()).get(params.name!), { headers: { 'content-type': 'image/png' } })
