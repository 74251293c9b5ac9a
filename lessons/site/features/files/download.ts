/** Downloads files as a zip archive that unpacks as one folder. */
import { zipSync } from 'fflate'
import { utf8Bytes } from '#engine/std/base64.ts'
import { downloadBlob } from '../../platform/download.ts'

/** A link can name a file `../x`, and on Windows, a backslash in a name would be read as a folder. */
const containedPath = (path: string): string => path.replace(/\\|(?<=^|\/)\.\.(?=\/|$)/g, '_')

/** `files` maps each path within the folder to its contents, which may hold raw bytes. */
export function downloadFolder(folder: string, files: Readonly<Record<string, string>>): void {
  const entries = Object.entries(files).map(([path, text]) => [
    `${folder}/${containedPath(path)}`,
    Uint8Array.from(utf8Bytes(text)),
  ])
  const archive = new Uint8Array(zipSync(Object.fromEntries(entries)))
  downloadBlob(`${folder}.zip`, new Blob([archive], { type: 'application/zip' }))
}
