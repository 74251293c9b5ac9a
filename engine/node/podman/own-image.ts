/**
 * Images on the learner's own computer: those that were built there and those that were fetched for it. Every step of a build is an image, and
 * that is the cache: the same step on the same parent need not be done again.
 */

import type { FileNode, Files } from '../../images/file-tree.ts'
import { digestOf, type ImageContent, type RegistryImage } from '../../images/registry/image-content.ts'
import { imageFiles } from '../../images/registry/image-files.ts'
import { isBadReference, parseImage } from '../../images/registry/image-reference.ts'
import { visitSorted } from '../../std/sorted.ts'
import { visitDifferences } from '../../std/sorted-differences.ts'
import type { Millis } from '../../std/time.ts'

/** A line of its history. Only those that changed files have a layer. */
export interface Deed {
  readonly by: string
  readonly at: Millis
  readonly sizeBytes: number
  readonly comment?: string
}

export interface OwnImage {
  /** Sixty-four digits. */
  readonly id: string
  /** Complete, the newest first. */
  readonly names: readonly string[]
  readonly createdAt: Millis
  readonly content: ImageContent
  /** The newest last. */
  readonly history: readonly Deed[]
  readonly parent?: string
  /** What was done to the parent. */
  readonly deed?: string
}

export const sizeOf = ({ history }: OwnImage): number => history.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0)

export const filesOf = ({ content }: OwnImage): Files => imageFiles(content)

export const idOf = (...parts: readonly unknown[]): string => digestOf(parts.join('\n')).slice('sha256:'.length)

export const shortId = (id: string): string => id.slice(0, 12)

/** What was built here belongs to `localhost`; everything else is completed as everywhere. */
export function ownName(name: string): string {
  const parsed = parseImage(name)
  if (isBadReference(parsed)) return name
  const isShort = parsed.registry === 'docker.io' && !name.startsWith('docker.io/')
  return isShort ? `localhost/${name}${/:[^/]*$/.test(name) ? '' : ':latest'}` : parsed.name
}

/** By name, as it was given or as it would be fetched, or by the beginning of its id. */
export function findOwn(images: readonly OwnImage[], name: string): OwnImage | undefined {
  const parsed = parseImage(name)
  const wanted = [ownName(name), isBadReference(parsed) ? name : parsed.name]
  return (
    wanted.map((one) => images.find(({ names }) => names.includes(one))).find(Boolean) ??
    (/^[0-9a-f]{6,}$/.test(name) ? images.find(({ id }) => id.startsWith(name)) : undefined)
  )
}

/** A name means one image: whoever had it before has it no more. */
export const named = (images: readonly OwnImage[], image: OwnImage, name: string): readonly OwnImage[] =>
  [...images.filter(({ id }) => id !== image.id), image].map((one) => {
    const others = one.names.filter((other) => other !== name)
    if (one.id === image.id) return { ...one, names: [name, ...others] }
    return others.length === one.names.length ? one : { ...one, names: others }
  })

const MONTH: Millis = 30 * 24 * 3_600_000

/** As a registry has it: somebody made it long ago, and it comes as one layer. */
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

/** The size of a layer: an archive of what is different. */
export function layerSize(before: Files, after: Files): number {
  let size = 2 * BLOCK
  visitDifferences(before, after, (_path, _old, node) => {
    size += node ? blocks(node) : BLOCK
  })
  return size
}

/** What tells whether the same is copied. */
export function textOfFiles(files: Files): string {
  const parts: string[] = []
  visitSorted(files, ({ kind, mode, text }, path) => void parts.push(`${path} ${kind} ${mode} ${text}`))
  return parts.join('\n')
}
