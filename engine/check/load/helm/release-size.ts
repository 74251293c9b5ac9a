/**
 * Estimates the size of the Secret in which Helm stores a release: JSON with the chart's own files in base64, the values and the rendered
 * objects, compressed with gzip and encoded in base64. The files of dependencies are not stored.
 *
 * Upstream: helm.sh/helm/v4/pkg/storage/driver/util.go
 * Left out: post-renderers, other storage drivers, and the files that the checker does not read, such as those in `.git`.
 */
import { gzipSync, strToU8 } from 'fflate'
import { manifestText } from '../../../helm/manifests.ts'
import type { Rendered } from '../../../helm/render-release.ts'
import { secretName, toStoredValues } from '../../../helm/storage.ts'
import { encodeBase64 } from '../../../std/base64.ts'
import { releaseTooLargeRule } from '../../findings/helm/release-too-large.ts'
import { createFinding } from '../../findings/rule.ts'
import type { DeliveryTool, ToolName } from '../../model/applications/delivery.ts'
import type { RenderedRelease } from '../../model/applications/helm-revision.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { startOf } from '../files/positions.ts'

const SECRET_LIMIT = 1024 * 1024

/** Go compresses differently, so an estimate that is within this share of the limit decides nothing. */
const MARGIN = 0.1

/** Content of this size fits even if it does not compress. */
const ALWAYS_FITS = 600_000

/** Bounds the work. For a chart with more bytes in its files, the estimate is a lower bound. */
const MAX_MEASURED_BYTES = 12_000_000

const SAMPLE_BYTES = 24_000
const SAMPLE_STEP = 8 * SAMPLE_BYTES
const LISTED_FILES = 3

interface StoredFile {
  readonly path: string
  readonly content: Uint8Array
}

function storedFiles({ chart, files }: RenderedRelease, tool: ToolName): readonly StoredFile[] {
  const texts = { ...chart.templates, ...chart.files, ...(chart.schema && { 'values.schema.json': chart.schema }) }
  return Object.entries(texts).map(([path, text]) => {
    // Flux leaves images and archives out of a source by default.
    const binary = tool === 'Helm' ? files.get(path)?.binary : undefined
    return { path, content: binary ?? strToU8(text) }
  })
}

const totalBytes = (files: readonly StoredFile[]): number => files.reduce((sum, { content }) => sum + content.length, 0)

function measuredPart(files: readonly StoredFile[]): readonly StoredFile[] {
  let left = MAX_MEASURED_BYTES
  return files.map(({ path, content }) => {
    const part = content.subarray(0, left)
    left -= part.length
    return { path, content: part }
  })
}

const storedOutput = ({ values }: RenderedRelease, { chart, manifests, hooks, notes }: Rendered): string =>
  JSON.stringify([notes, toStoredValues(chart.values), toStoredValues(values), manifestText(manifests), hooks])

const encodedSize = (text: string): number => Math.ceil(gzipSync(strToU8(text)).length / 3) * 4

/** A rough size from evenly spaced samples, which spares most large charts the time to compress everything. */
function sampledSize(files: readonly StoredFile[], fileBytes: number, output: string): number {
  const contents = new Uint8Array(fileBytes)
  let offset = 0
  for (const { content } of files) {
    contents.set(content, offset)
    offset += content.length
  }
  let samples = ''
  for (let at = 0; at < fileBytes; at += SAMPLE_STEP) samples += encodeBase64(contents.subarray(at, at + SAMPLE_BYTES))
  for (let at = 0; at < output.length; at += SAMPLE_STEP) samples += output.slice(at, at + SAMPLE_BYTES)
  return (encodedSize(samples) * SAMPLE_STEP) / SAMPLE_BYTES
}

/** Undefined if the release is far below the limit. */
function estimatedSize(files: readonly StoredFile[], output: string): number | undefined {
  const fileBytes = totalBytes(files)
  if (fileBytes + output.length < ALWAYS_FITS) return undefined
  if (sampledSize(files, fileBytes, output) < SECRET_LIMIT * 0.7) return undefined
  const encodedFiles = files.map(({ path, content }) => ({ name: path, data: encodeBase64(content) }))
  return encodedSize(JSON.stringify(encodedFiles) + output)
}

function releaseSizeFindings(release: RenderedRelease, tool: ToolName): readonly Finding[] {
  if (!release.output) return []
  const files = storedFiles(release, tool)
  const estimatedBytes = estimatedSize(measuredPart(files), storedOutput(release, release.output))
  if (estimatedBytes === undefined || estimatedBytes < SECRET_LIMIT * (1 - MARGIN)) return []
  const isOver = estimatedBytes > SECRET_LIMIT * (1 + MARGIN)
  // Only the maintainer of a chart can act on its being near the limit.
  if (!isOver && release.ownVersions.length === 0) return []
  const place = release.helmOptions.place ?? startOf(release.files.get('Chart.yaml')?.source ?? release.path)
  const sizes = files.map(({ path, content }) => ({ path, bytes: content.length }))
  return [
    createFinding(
      releaseTooLargeRule,
      { place },
      {
        // With Flux, the ignore rules of the source and the post-renderers may make the release smaller.
        type: isOver && tool === 'Helm' ? 'exceeds-secret-limit' : 'may-exceed-secret-limit',
        secretName: secretName({ name: release.name, version: 1 }),
        estimatedBytes,
        isLowerBound: totalBytes(files) > MAX_MEASURED_BYTES,
        limit: SECRET_LIMIT,
        largestFiles: sizes.toSorted((a, b) => b.bytes - a.bytes).slice(0, LISTED_FILES),
      },
    ),
  ]
}

/** Argo CD only renders a chart, and stores no release. */
export const storedReleaseFindings = (
  release: RenderedRelease,
  delivery: DeliveryTool | undefined,
): readonly Finding[] => (delivery?.release ? releaseSizeFindings(release, delivery.tool) : [])
