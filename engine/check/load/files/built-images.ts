/**
 * Finds the images that a tool such as Skaffold builds from the repository. Manifests refer to them by a bare name such as `frontend`,
 * which the tool replaces when it deploys, so that name is no error. It adds those of `local-images.ts`.
 */

import { memoizeByString } from '../../../std/cache.ts'
import { isWithin } from '../../../std/paths.ts'
import { IMAGE_BUILDERS, type ImageBuilder } from '../../knowledge/image-builders.ts'
import type { BuiltImage } from '../../model/applications/application.ts'
import { type FileTree, isFile, isFolder } from '../../model/files/file-tree.ts'
import { join, parentOf } from '../../model/files/paths.ts'
import { localImagesIn, matchesLocalImage } from './local-images.ts'
import { readManifests } from './read-manifests.ts'
import { fileText } from './text.ts'

function imageNamesIn(text: string, { file, pattern, namesIn }: ImageBuilder): readonly string[] {
  if (pattern) return [...text.matchAll(pattern)].map(([, name]) => name!)
  return readManifests(text, file)
    .manifests.flatMap(({ object }) => namesIn?.(object) ?? [])
    .filter((name) => typeof name === 'string')
}

const imagesIn = (files: FileTree, folder: string): readonly BuiltImage[] =>
  IMAGE_BUILDERS.flatMap((builder) => {
    const path = join(folder, builder.file)
    const names = isFile(files, path) ? imageNamesIn(fileText(files, path), builder) : []
    return names.map((name) => ({ name, tool: builder.product }))
  })

function isInWorkTree(files: FileTree, folder: string): boolean {
  if (files.stat(join(folder, '.git'))) return true
  const parent = parentOf(folder)
  return (
    files.stat(parent) !== undefined && files.realPath(parent) !== files.realPath(folder) && isInWorkTree(files, parent)
  )
}

/**
 * Returns a function that looks in the folder of an application and in its parents, up to the root of the repository.
 * It searches each folder once. With `wanted`, commands are searched only for those images, and not at all if there are none.
 */
export function builtImageFinder(files: FileTree): (path: string, wanted?: readonly string[]) => readonly BuiltImage[] {
  const foldersFrom = memoizeByString((path): readonly string[] => {
    if (!files.stat(path)) return []
    const folder = isFolder(files, path) ? path : parentOf(path)
    const isTop = files.stat(join(folder, '.git')) || files.realPath(parentOf(folder)) === files.realPath(folder)
    return [folder, ...(isTop ? [] : foldersFrom(parentOf(folder)))]
  })
  const ofTools = memoizeByString((folder) => imagesIn(files, folder))
  const ofCommands = memoizeByString((folder): readonly string[] => {
    // The scripts above a project belong to something else.
    const isInProject = isWithin(files.realPath(folder), files.realPath('.')) || isInWorkTree(files, folder)
    return isInProject ? localImagesIn(files, folder) : []
  })
  return (path, wanted) => {
    const folders = foldersFrom(path)
    const local = wanted?.length === 0 ? [] : folders.flatMap((folder) => ofCommands(folder))
    const used = local.filter((name) => wanted?.some((image) => matchesLocalImage(image, name)) ?? true)
    return [...folders.flatMap((folder) => ofTools(folder)), ...used.map((name) => ({ name }))]
  }
}
