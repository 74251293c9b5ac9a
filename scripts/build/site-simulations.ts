/**
 * An Astro integration that runs the site's simulations on a second thread. A build runs all of them while Vite bundles the
 * site, and the development server runs those that a page needs.
 */
import { once } from 'node:events'
import { Worker } from 'node:worker_threads'
import type { AstroIntegration } from 'astro'
import type { Plugin } from 'vite'
import { createSimulator } from '../site-simulations/simulator.ts'
import { liveCourse } from './live-course.ts'

/** A simulation allocates many short-lived objects, so a large young generation saves time. */
const resourceLimits = { maxYoungGenerationSizeMb: 192 }

const startWorker = (script: string): Worker => new Worker(`./scripts/site-simulations/${script}`, { resourceLimits })

export const siteSimulations = (): AstroIntegration => ({
  name: 'kubefold-simulations',
  hooks: {
    'astro:config:setup'({ command, updateConfig }) {
      if (command === 'dev')
        updateConfig({ vite: { plugins: [liveCourse(createSimulator(() => startWorker('on-request.ts')))] } })
      if (command !== 'build') return
      const finished = once(startWorker('main.ts'), 'exit')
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
