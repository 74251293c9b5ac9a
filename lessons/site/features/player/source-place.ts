/** Finds the line of an expectation or of an object in the files of a run. */

import { readManifests } from '#engine/check/load/files/read-manifests.ts'
import type { Place } from '#engine/check/model/finding.ts'
import { fieldPath, type Manifest } from '#engine/check/model/manifest.ts'
import { writtenMetadata } from '#engine/check/model/metadata.ts'
import type { CheckSource } from '#engine/check/model/run-plan.ts'
import { readCheckFile } from '#engine/check/specs/file/read-check.ts'
import type { SourceTarget } from '#shared/player/lane.ts'

type Path = readonly string[]

const pathsIn = (value: unknown, path: Path): readonly Path[] =>
  typeof value === 'object' && value !== null
    ? [path, ...Object.entries(value).flatMap(([key, child]) => pathsIn(child, [...path, key]))]
    : [path]

/** The detail of a subject may begin with the end of a field's path. Unless exactly one field matches, the object stands for it. */
function placeOfDetail({ object, place, placeOf }: Manifest, detail = ''): Place {
  const ending = fieldPath(detail.split(':')[0]!)
  const found = pathsIn(object, []).filter((path) =>
    ending.every((key, index) => path.at(index - ending.length) === key),
  )
  return found.length === 1 ? placeOf(found[0]!) : place
}

export function sourcePlaceOf({ files }: CheckSource, check: Manifest, target: SourceTarget): Place | undefined {
  if ('expectation' in target)
    return check.placeOf(readCheckFile(check.object).check?.expect[target.expectation]?.path ?? [])
  const [name, namespace = 'default'] = target.key.split('/').reverse()
  const named = Object.entries(files)
    .filter(([path]) => /\.(ya?ml|json)$/.test(path))
    .flatMap(([path, text]) => readManifests(text, path).manifests)
    .filter(({ object }) => object.kind === target.kind && writtenMetadata(object).name === name)
  const manifest = named.find(({ object }) => (writtenMetadata(object).namespace ?? namespace) === namespace)
  return manifest && placeOfDetail(manifest, target.detail)
}
