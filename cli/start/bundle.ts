/** The script in dist/cli that holds all of the command's code, as the entry points beside it see it. */
import { createRequire } from 'node:module'
import { fileURLToPath } from 'node:url'
import { importFile } from './import-file.ts'

/** Set by the build. The name contains a hash of the script. */
declare const BUNDLE_FILE: string

export interface Host {
  /** Stands for `import.meta.url`. */
  readonly url: string
  readonly require: NodeJS.Require
  readonly importFile: typeof importFile
  /** The bundle sets the entry of each deferred module that it has evaluated to 1 (scripts/build/deferred-imports.js). */
  readonly evaluated?: Uint8Array
}

export type Bundle = (host: Host) => typeof import('./modules.ts')

const url = new URL(BUNDLE_FILE, import.meta.url).href

export const BUNDLE_PATH = fileURLToPath(url)

export const HOST: Host = { url, require: createRequire(url), importFile }

/** Loads the bundle without the code cache, because a library must not write files or set V8 flags. */
export const requireBundle = (): ReturnType<Bundle> => (HOST.require(BUNDLE_PATH) as Bundle)(HOST)
