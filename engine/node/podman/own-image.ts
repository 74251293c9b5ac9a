/**
 * Images on the user's computer, built or pulled. Every build step is stored as an image, which serves as the build
 * cache.
 */

import type { FileNode, Files } from '../../images/file-tree.ts'
import { digestOf, type ImageContent, type RegistryImage } from '../../images/registry/image-content.ts'
import { imageFiles } from '../../images/registry/image-files.ts'
import { isBadReference, parseImage } from '../../images/registry/image-reference.ts'
import { visitSorted } from '../../std/sorted.ts'
import { visitDifferences } from '../../std/sorted-differences.ts'
import type { Millis } from '../../std/time.ts'

/** A history entry. Only entries that changed files have a layer. */
export interface Deed {
  readonly by: string
  readonly at: Millis
  readonly sizeBytes: number
  readonly comment?: string
}

export interface OwnImage {
  /** 64 hexadecimal digits. */
  readonly id: string
  /** Fully qualified, newest first. */
  readonly names: readonly string[]
  readonly createdAt: Millis
  readonly content: ImageContent
  /** Oldest first. */
  readonly history: readonly Deed[]
  readonly parent?: string
  /** The cache key of the instruction that produced this image from its parent. */
  readonly deed?: string
}

export const sizeOf = ({ history }: OwnImage): number => history.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0)

export const filesOf = ({ content }: OwnImage): Files => imageFiles(content)

export const idOf = (...parts: readonly unknown[]): string => digestOf(parts.join('\n')).slice('sha256:'.length)

export const shortId = (id: string): string => id.slice(0, 12)

/** Qualifies a name. A short name belongs to `localhost`. */
export function ownName(name: string): string {
  const parsed = parseImage(name)
  if (isBadReference(parsed)) return name
  const isShort = parsed.registry === 'docker.io' && !name.startsWith('docker.io/')
  return isShort ? `localhost/${name}${/:[^/]*$/.test(name) ? '' : ':latest'}` : parsed.name
}

/** Finds an image by local name, registry name or ID prefix. */
export function findOwn(images: readonly OwnImage[], name: string): OwnImage | undefined {
  const parsed = parseImage(name)
  const wanted = [ownName(name), isBadReference(parsed) ? name : parsed.name]
  return (
    wanted.map((one) => images.find(({ names }) => names.includes(one))).find(Boolean) ??
    (/^[0-9a-f]{6,}$/.test(name) ? images.find(({ id }) => id.startsWith(name)) : undefined)
  )
}

/** Tags an image, removing the name from any other image. */
export const named = (images: readonly OwnImage[], image: OwnImage, name: string): readonly OwnImage[] =>
  [...images.filter(({ id }) => id !== image.id), image].map((one) => {
    const others = one.names.filter((other) => other !== name)
    if (one.id === image.id) return { ...one, names: [name, ...others] }
    return others.length === one.names.length ? one : { ...one, names: others }
  })

const MONTH: Millis = 30 * 24 * 3_600_000

/**
 * Converts a registry image to a local one, with one layer and a creation time a month before the simulation starts.
 */
export function fetchedImage(
  { repository, tags, digest, sizeBytes, ...content }: RegistryImage,
  name: string,
): OwnImage {
  const at = -MONTH
  const line = JSON.stringify(content.command ?? content.entrypoint ?? [])
  const history = [
    { by: `/bin/sh -c #(nop) ADD file:${digest.slice(7)} in / `, at, sizeBytes },
    { by: `/bin/sh -c #(nop)  CMD ${line}`, at, sizeBytes: 0 },
  ]
  return { id: idOf('image', digest), names: [name], createdAt: at, content, history }
}

const BLOCK = 512

const blocks = ({ kind, text, size = text.length }: FileNode): number =>
  BLOCK + (kind === 'file' ? Math.ceil(size / BLOCK) * BLOCK : 0)

/** The size of a tar archive of the changed files. */
export function layerSize(before: Files, after: Files): number {
  let size = 2 * BLOCK
  visitDifferences(before, after, (_path, _old, node) => {
    size += node ? blocks(node) : BLOCK
  })
  return size
}

/** Serializes files for use in a cache key. */
export function textOfFiles(files: Files): string {
  const parts: string[] = []
  visitSorted(files, ({ kind, mode, text }, path) => void parts.push(`${path} ${kind} ${mode} ${text}`))
  return parts.join('\n')
}
