/** The two forms of the output of `kubefold render`: a YAML stream, and a folder with one for each application. */
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { isFolder } from '../../engine/check/model/files/file-tree.ts'
import type { ApplicationObjects, RenderChoices } from '../../engine/check/render.ts'
import { counted } from '../../engine/std/plural.ts'
import { formatYaml } from '../../engine/std/yaml.ts'
import { UsageError } from '../arguments/command.ts'
import { diskFiles } from '../disk/files.ts'
import { writeOutputs } from '../disk/write-output.ts'
import { printable } from '../process/printable.ts'

const MAX_FILE_NAME_BYTES = 200

function yamlDocuments({ name, environment, objects }: ApplicationObjects): readonly string[] {
  const origin = printable(environment === undefined || environment === name ? name : `${name} in ${environment}`)
  return objects.map((object) => `---\n# Source: ${origin}\n${formatYaml(object)}`)
}

export const yamlStream = (applications: readonly ApplicationObjects[]): string =>
  applications.flatMap(yamlDocuments).join('')

/** Files of an earlier run would look as if they were still deployed, and any others must not be replaced. */
export function requireEmptyFolder(folder: string): void {
  if (folder === '') throw new UsageError('--output needs the name of a folder')
  if (!diskFiles.stat(folder)) return
  if (!isFolder(diskFiles, folder) || readdirSync(folder).length > 0)
    throw new UsageError(`--output: "${folder}" is not an empty folder. Remove it, or choose another path`)
}

/** Names come from the checked repository, so nothing that could form a path is kept. */
function fileNameFor(name: string): string {
  const words = name.toLowerCase().match(/[\p{L}\p{N}_]+/gu) ?? ['root']
  const stem = words.join('-')
  const { read: fittingLength } = new TextEncoder().encodeInto(stem, new Uint8Array(MAX_FILE_NAME_BYTES))
  return stem.slice(0, fittingLength)
}

/**
 * Returns a summary of what it wrote. With `showsSecrets`, only their owner can read the files.
 *
 * On Windows, the files get the permissions of their folder instead.
 */
export function writeFolder(
  folder: string,
  applications: readonly ApplicationObjects[],
  { showsSecrets }: RenderChoices,
): string {
  const written = new Map<string, string>()
  for (const application of applications.filter(({ objects }) => objects.length > 0)) {
    const { name, environment } = application
    const stem = join(folder, environment === undefined ? '' : fileNameFor(environment), fileNameFor(name))
    let path = `${stem}.yaml`
    for (let copy = 2; written.has(path); copy++) path = `${stem}.${copy}.yaml`
    written.set(path, yamlStream([application]))
  }
  const files = [...written].map(([path, contents]) => ({ path, contents, isPrivate: showsSecrets === true }))
  writeOutputs(files, '--output: ')
  const objectCount = applications.flatMap(({ objects }) => objects).length
  return `Wrote ${counted(objectCount, 'object')} to ${counted(written.size, 'file')} in ${folder}.`
}
