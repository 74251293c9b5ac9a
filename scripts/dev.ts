/** `npm run dev`: Astro's development server, which renders a page from the current files when it is requested. */
import { descriptions } from './build/bundle.js'
import { withProgress } from './build/progress.ts'
import { update } from './build/targets.js'

// Astro reads its variable when it is imported.
Object.assign(process.env, { ASTRO_TELEMETRY_DISABLED: '1', SITE_PREVIEWS: 'false' })
await update(withProgress(descriptions))
const { dev } = await import('astro')
await dev({ devToolbar: { enabled: false } })
