/** Adds the preview image to the head of every page. Starlight writes `twitter:card` and the other Open Graph tags. */
import { defineRouteMiddleware, type StarlightRouteData } from '@astrojs/starlight/route-data'
import { languageOf, pathTo, plainId } from '../../platform/paths.ts'
import { hasPreviews, previewTags } from './tags.ts'

export const onRequest = defineRouteMiddleware(({ locals, site }) => {
  if (!hasPreviews()) return
  const { id, locale, entry, head, isFallback } = (locals as { readonly starlightRoute: StarlightRouteData })
    .starlightRoute
  const page = { language: languageOf(isFallback ? undefined : locale), id: plainId(id), title: entry.data.title }
  for (const [property, content] of Object.entries(previewTags(page, `${site?.origin ?? ''}${pathTo('en', '')}`)))
    head.push({ tag: 'meta', attrs: { property, content } })
})
