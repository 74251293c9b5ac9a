/** An Astro integration that runs the site's simulations on a second thread while Vite bundles the site. */
import { once } from 'node:events'
import { Worker } from 'node:worker_threads'
import type { AstroIntegration } from 'astro'
import type { Plugin } from 'vite'

/** A simulation allocates many short-lived objects, so a large young generation saves time. */
const resourceLimits = { maxYoungGenerationSizeMb: 192 }

export const siteSimulations = (): AstroIntegration => ({
  name: 'kubefold-simulations',
  hooks: {
    async 'astro:config:setup'({ command, updateConfig }) {
      if (command !== 'build' && command !== 'dev') return
      const finished = once(new Worker('./scripts/site-simulations/main.ts', { resourceLimits }), 'exit')
      if (command === 'dev') await finished
      // The plugin reports a failure. Until then, it must not count as an unhandled rejection.
      finished.catch(() => {})
      // Astro renders the pages in the last `buildApp` hook.
      const plugin: Plugin = {
        name: 'kubefold-wait-for-simulations',
        buildApp: {
          order: 'post',
          async handler() {
            await finished
          },
        },
      }
      updateConfig({ vite: { plugins: [plugin] } })
    },
  },
})
