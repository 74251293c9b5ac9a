/**
 * An Astro integration that limits the build to the home page and the first lesson, for `npm start`. The other pages stay in the content
 * collection, because the menus list their titles, but they are neither compiled nor written.
 */
import type { AstroIntegration } from 'astro'
import type { Plugin } from 'vite'
import { FIRST_LESSON, isInThisBuild } from '../../lessons/site/build/first-pages.ts'

/**
 * The addresses of the two pages and of the data that they fetch, in both languages. All scenes in `exercises/` are written, because that is
 * quick, and a stored session may need an earlier version of one.
 */
const FIRST_PATHS = new RegExp(
  `^/(zh-cn/?)?(${FIRST_LESSON}/?|(lessons|practice)\\.json|exercises/.*|figures/.*\\.opening\\.json\\.gz)?$`,
)

const emptyOtherPages: Plugin = {
  name: 'kubefold-empty-other-pages',
  enforce: 'pre',
  load: { filter: { id: /\.mdx$/ }, handler: (file) => (isInThisBuild(file) ? undefined : '') },
}

export const onlyFirstPages = (): AstroIntegration => ({
  name: 'kubefold-only-first-pages',
  hooks: {
    'astro:config:setup': ({ updateConfig }) => void updateConfig({ vite: { plugins: [emptyOtherPages] } }),
    'astro:build:start': ({ setPrerenderer }) =>
      setPrerenderer((prerenderer) => ({
        ...prerenderer,
        async getStaticPaths() {
          // Astro returns either the list of paths, or an object with that list and metadata about images, which these pages do not need.
          const found = await prerenderer.getStaticPaths()
          const paths = Array.isArray(found) ? found : found.paths
          return paths.filter(({ pathname }) => FIRST_PATHS.test(pathname))
        },
      })),
  },
})
