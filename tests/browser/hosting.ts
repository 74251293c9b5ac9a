/** Hosts the built site as a static host would, under the base path that it was built for. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { type Serving, serveSite } from '../../cli/course/site-server.ts'

export const SITE = fileURLToPath(new URL('../../dist/site', import.meta.url))

/** `/`, or SITE_BASE with a final slash. */
export const basePath = (): string =>
  /href="([^"]*\/)favicon\.svg"/.exec(readFileSync(join(SITE, 'index.html'), 'utf8'))![1]!

export async function hostSite(site = SITE): Promise<Serving> {
  const folder = mkdtempSync(join(tmpdir(), 'kubefold-host-'))
  const root = join(folder, 'www')
  const mount = join(root, basePath().slice(0, -1))
  mkdirSync(dirname(mount), { recursive: true })
  symlinkSync(site, mount, 'junction')
  const { address, close } = await serveSite(root, 0)
  return {
    address: new URL(basePath(), address).href,
    close: () => close().then(() => rmSync(folder, { recursive: true, force: true })),
  }
}
