import { fileURLToPath } from 'node:url'
// @ts-check
import { satteri } from '@astrojs/markdown-satteri'
import mdx from '@astrojs/mdx'
import preact from '@astrojs/preact'
import starlight from '@astrojs/starlight'
import { defineConfig } from 'astro/config'
import { linkPlugin } from './lessons/site/markdown/links.ts'

/** Parts of Starlight's pages that are ours. */
const COMPONENTS = ['Header', 'PageTitle', 'TwoColumnContent']

/** In the order in which they are to win. */
const STYLES = [
  'kubefold',
  'top',
  'text',
  'landing',
  'lesson',
  'diagram',
  'quiz',
  'picture',
  'exercise',
  'stage',
  'map',
  'inspector',
  'panes',
  'members',
  'files',
  'terminal',
  'time',
  'help',
  'checker',
  'narrow',
]

/** What the engine's worker cannot begin without, per build. */
let needed

/** All that the worker imports, and what that imports. */
function collect(id, moduleOf, found) {
  if (found.has(id)) return found
  found.add(id)
  for (const imported of moduleOf(id)?.importedIds ?? []) collect(imported, moduleOf, found)
  return found
}

/** The first load of the worker is one file, not fifty: it would have to ask for them in turn. */
function firstLoad(id, context) {
  const worker = fileURLToPath(new URL('lessons/site/worker/worker.ts', import.meta.url))
  if (!context.getModuleInfo(worker)) return null // of another worker, which loads all at once
  needed ??= collect(worker, (module) => context.getModuleInfo(module), new Set())
  return id !== worker && needed.has(id) ? 'engine' : null
}

export default defineConfig({
  srcDir: './lessons/site',
  publicDir: './lessons/site/public',
  outDir: './dist/site',
  output: 'static',
  ...(process.env.SITE_BASE && { base: process.env.SITE_BASE }),
  markdown: { processor: satteri({ hastPlugins: [linkPlugin(process.env.SITE_BASE ?? '')] }) },
  integrations: [
    starlight({
      title: 'kubefold',
      description: 'Learn Kubernetes on a whole cluster that runs in your browser.',
      defaultLocale: 'root',
      locales: {
        root: { label: 'English', lang: 'en' },
        'zh-cn': { label: '简体中文', lang: 'zh-CN' },
      },
      favicon: '/favicon.svg',
      customCss: STYLES.map((name) => `./lessons/site/styles/${name}.css`),
      components: Object.fromEntries(COMPONENTS.map((name) => [name, `./lessons/site/components/${name}.astro`])),
      expressiveCode: { styleOverrides: { borderRadius: '0.5rem' } },
      pagination: false,
      credits: false,
    }),
    preact(),
    mdx(),
  ],
  vite: {
    worker: { format: 'es', rolldownOptions: { output: { codeSplitting: { groups: [{ name: firstLoad }] } } } },
    build: { chunkSizeWarningLimit: 2000 },
  },
})
