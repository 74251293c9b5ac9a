// @ts-check
import { resolve } from 'node:path'
import { satteri } from '@astrojs/markdown-satteri'
import mdx from '@astrojs/mdx'
import preact from '@astrojs/preact'
import starlight from '@astrojs/starlight'
import { defineConfig } from 'astro/config'
import { buildsAllPages } from './lessons/site/build/first-pages.ts'
import { unbrokenFlags } from './lessons/site/build/markdown/flags.ts'
import { kindIcons } from './lessons/site/build/markdown/kinds.ts'
import { linkPlugin } from './lessons/site/build/markdown/links.ts'
import { ownCommandMentions } from './lessons/site/build/markdown/own-commands.ts'
import { shopWindowMention } from './lessons/site/build/markdown/shop-window.ts'
import { responsiveTables } from './lessons/site/build/markdown/tables.ts'
import { siteOrigin } from './lessons/site/build/previews/tags.ts'
import { withCachedMdx } from './scripts/build/cached-mdx.ts'
import { cachedWorker } from './scripts/build/cached-worker.ts'
import { externalEngine } from './scripts/build/external-engine.ts'
import { laterStyleSheets } from './scripts/build/later-style-sheets.ts'
import { listSpacing } from './scripts/build/list-spacing.ts'
import { onlyFirstPages } from './scripts/build/only-first-pages.ts'
import { PAGE_CHUNKS, WORKER_CHUNKS } from './scripts/build/site-chunks.ts'
import { siteFiles } from './scripts/build/site-files.ts'
import { siteSimulations } from './scripts/build/site-simulations.ts'
import { uncommonPart } from './scripts/build/uncommon-part.ts'

/** The components of Starlight that the site overrides. */
const COMPONENTS = ['Header', 'PageTitle', 'ThemeProvider', 'TwoColumnContent']

/** Later style sheets override earlier ones. */
const STYLES = [
  'kubefold',
  'font',
  'top',
  'text',
  'lesson',
  'diagram',
  'quiz',
  'picture',
  '../../../shared/shapes',
  'exercise',
  'stage',
  'workspace',
  'inspector',
  'panes',
  'members',
  'files',
  'terminal',
  'time',
  'help',
  'narrow',
  'touch',
]

const BASE = process.env.SITE_BASE ?? ''

const markdownProcessor = satteri({
  hastPlugins: [linkPlugin(BASE), responsiveTables, kindIcons, ownCommandMentions, unbrokenFlags, shopWindowMention],
})

export default defineConfig({
  srcDir: './lessons/site',
  publicDir: './lessons/site/public',
  outDir: './dist/site',
  output: 'static',
  // An inlined style sheet would be repeated in hundreds of pages.
  build: { inlineStylesheets: 'never' },
  ...(process.env.SITE_URL && { site: siteOrigin(process.env.SITE_URL) }),
  ...(BASE && { base: BASE }),
  markdown: { processor: withCachedMdx(markdownProcessor, [BASE]) },
  integrations: [
    starlight({
      title: 'kubefold',
      description: 'Learn Kubernetes on a whole cluster that runs in your browser.',
      defaultLocale: 'root',
      locales: {
        root: { label: 'English', lang: 'en' },
        'zh-cn': { label: '简体中文', lang: 'zh-CN' },
      },
      routeMiddleware: './lessons/site/build/previews/middleware.ts',
      favicon: '/favicon.svg',
      customCss: STYLES.map((name) => `./lessons/site/ui/styles/${name}.css`),
      components: Object.fromEntries(COMPONENTS.map((name) => [name, `./lessons/site/screens/layout/${name}.astro`])),
      expressiveCode: { styleOverrides: { borderRadius: '0.5rem' } },
      pagefind: buildsAllPages(),
      pagination: false,
      credits: false,
    }),
    // Vite compiles JSX itself, much faster than Babel, which the integration has no option to turn off.
    preact({ include: /\.tsx$/, babel: { ignore: [/./] } }),
    // Static markup is compiled to strings. Otherwise each highlighted token is a function call that Vite has to bundle.
    mdx({ optimize: true }),
    !buildsAllPages() && onlyFirstPages(),
    siteSimulations(),
    siteFiles(),
  ],
  vite: {
    plugins: [externalEngine(), listSpacing(), laterStyleSheets()],
    resolve: {
      alias: [
        { find: /^@pagefind\/default-ui$/, replacement: resolve('lessons/site/screens/layout/lazy-search.ts') },
        { find: /^pagefind-ui$/, replacement: resolve('node_modules/@pagefind/default-ui/npm_dist/mjs/ui-core.mjs') },
      ],
    },
    worker: {
      format: 'es',
      plugins: () => [cachedWorker(process.cwd(), [BASE]), uncommonPart()],
      rolldownOptions: { output: { codeSplitting: { groups: WORKER_CHUNKS } } },
    },
    environments: { client: { build: { rolldownOptions: { output: { codeSplitting: { groups: PAGE_CHUNKS } } } } } },
    build: { chunkSizeWarningLimit: 2000 },
  },
})
