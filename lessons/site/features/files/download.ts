/** Downloads files as a zip archive that unpacks as one folder. */
import { zipSync } from 'fflate'
import { utf8Bytes } from '#engine/std/base64.ts'
import { downloadBlob } from '../../platform/download.ts'
import { fetchPackage, packagePaths } from './workflow-package.ts'

/** A link can name a file `../x`, and on Windows, a backslash in a name would be read as a folder. */
const containedPath = (path: string): string => path.replace(/\\|(?<=^|\/)\.\.(?=\/|$)/g, '_')

/** `files` maps each path within the folder to its contents. A text may hold raw bytes too. */
export function downloadFolder(folder: string, files: Readonly<Record<string, string | Uint8Array>>): void {
  const entries = Object.entries(files).map(([path, contents]) => [
    `${folder}/${containedPath(path)}`,
    typeof contents === 'string' ? Uint8Array.from(utf8Bytes(contents)) : contents,
  ])
  const archive = new Uint8Array(zipSync(Object.fromEntries(entries)))
  downloadBlob(`${folder}.zip`, new Blob([archive], { type: 'application/zip' }))
}

/**
 * Adds kubefold's package to each folder whose workflow installs it. If the package cannot be fetched, the learner still
 * gets their own files, and the result is false. `basePath` is the path of the site's root.
 */
export async function downloadWithPackage(
  folder: string,
  files: Readonly<Record<string, string>>,
  basePath: string,
): Promise<boolean> {
  const paths = packagePaths(files)
  const tarball = paths.length > 0 ? await fetchPackage(basePath) : undefined
  const copies = tarball ? Object.fromEntries(paths.map((path) => [path, tarball])) : {}
  downloadFolder(folder, { ...files, ...copies })
  return paths.length === 0 || tarball !== undefined
}
