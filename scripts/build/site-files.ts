/** An Astro integration that finishes the built site: it drops unused bytes and adds the security policy, the embed and the service worker. */

import { createHash } from 'node:crypto'
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { fileURLToPath } from 'node:url'
import { gzipSync } from 'node:zlib'
import type { AstroIntegration } from 'astro'
import { buildSync } from 'esbuild'
import { buildsAllPages } from '../../lessons/site/build/first-pages.ts'
import { PICTURE_FOLDER } from '../../lessons/site/build/manual/files.ts'
import { PREVIEW_FOLDER } from '../../lessons/site/build/previews/tags.ts'
import { PACKAGE_FILE } from '../../lessons/site/platform/package-file.ts'
import { compactPage } from './compact-page.ts'
import { withContentSecurityPolicy } from './content-security-policy.ts'
import { filesIn } from './files-in.ts'

/** Astro runs in the project's root. */
const DESCRIPTIONS = 'dist/descriptions.json'

/** Pagefind's own user interfaces. Starlight bundles the one that it uses. */
const UNUSED = 'pagefind/pagefind-{ui,modular-ui,component-ui,highlight}.*'

const BASE = posix.join('/', process.env.SITE_BASE ?? '', '/')

function removeUnusedBytes(site: string): void {
  for (const path of filesIn(site, UNUSED)) rmSync(join(site, path))
  for (const path of filesIn(site, '**/*.html')) {
    const { html, scripts } = compactPage(readFileSync(join(site, path), 'utf8'), BASE)
    writeFileSync(join(site, path), html)
    for (const [file, code] of scripts) writeFileSync(join(site, file), code)
  }
}

/** A classic script, which any page can load without CORS. */
function bundleScript(source: string, outfile: string, define: Record<string, string> = {}): void {
  buildSync({ entryPoints: [source], outfile, define, bundle: true, minify: true, format: 'iife', target: 'es2022' })
}

const isNeededOffline = (path: string): boolean =>
  !['404.html', 'service-worker.js', PACKAGE_FILE].includes(path) &&
  ![PREVIEW_FOLDER, PICTURE_FOLDER].some((folder) => path.startsWith(folder))

export function writeServiceWorker(site: string): void {
  const files = filesIn(site, '**').filter(isNeededOffline)
  const hash = files.reduce(
    (sum, path) => sum.update(path).update(readFileSync(join(site, path))),
    createHash('sha256'),
  )
  bundleScript('lessons/site/screens/offline/service-worker.ts', join(site, 'service-worker.js'), {
    VERSION: JSON.stringify(hash.digest('hex').slice(0, 16)),
    PATHS: JSON.stringify(files.map((path) => path.replace(/index\.html$/, ''))),
  })
}

/** It must be the last integration, because the service worker lists the files of all others. */
export const siteFiles = (): AstroIntegration => ({
  name: 'kubefold-site-files',
  hooks: {
    'astro:config:setup': ({ injectScript }) =>
      injectScript(
        'page',
        `import { enableOfflineUse } from '/lessons/site/screens/offline/register.ts'; enableOfflineUse()`,
      ),
    'astro:build:done': ({ dir }) => {
      const site = fileURLToPath(dir)
      removeUnusedBytes(site)
      for (const page of filesIn(site, '**/*.html').map((path) => join(site, path)))
        writeFileSync(page, withContentSecurityPolicy(readFileSync(page, 'utf8')))
      if (existsSync(DESCRIPTIONS))
        writeFileSync(join(site, 'descriptions.json.gz'), gzipSync(readFileSync(DESCRIPTIONS), { level: 9 }))
      bundleScript('lessons/site/screens/embed/element.ts', join(site, 'embed.js'))
      // A browser would keep the first pages as its offline copy of the course.
      if (buildsAllPages()) writeServiceWorker(site)
    },
  },
})
