/** Limits the Pods that a figure asks for, in its manifests, its options and its commands. It runs in the reader's browser. */

import { isRecord } from '#engine/std/json-value.ts'
import { fieldPathOf } from '../../pictures/field-path.ts'
import type { FigureDocuments } from './documents.ts'
import { referenceTo } from './manifest.ts'
import type { FigureFile } from './schema.ts'

type Path = readonly (string | number)[]

/** The time for a frame grows with the Pods. With this many, a figure draws about one frame in a second. */
export const MAX_PODS = 2000

/** `maxReplicas` and `completions` are not among them, because a figure may end long before it reaches those. */
const COUNT_FIELD = /^(replicas|minReplicas|parallelism)$/

/** A flag of `kubectl scale`, `create` or `autoscale`, `--set` of Helm, or a field in a patch. */
const COUNT_IN_COMMAND =
  /(?:--(replicas|min)[= ]+|\b(replicas|replicaCount|minReplicas|parallelism)[\\"']*(?:[:=]|,\s*[\\"']*value[\\"']*:)\s*)["']?(\d+)/g

/** The fields of a Figure that hold commands. */
const COMMAND_FIELDS = ['steps', 'setup', 'prepare', 'values']

interface Count {
  /** Where it is written. */
  readonly path: Path
  readonly name: string
  readonly count: number
}

function scalarsIn(value: unknown, path: Path = []): readonly (readonly [Path, unknown])[] {
  if (Array.isArray(value)) return value.flatMap((item, index) => scalarsIn(item, [...path, index]))
  if (isRecord(value)) return Object.entries(value).flatMap(([key, field]) => scalarsIn(field, [...path, key]))
  return [[path, value]]
}

/** @param field Where the value is in its object. */
const countsInValue = (value: unknown, field: Path, writtenAt: Path): readonly Count[] =>
  scalarsIn(value).flatMap(([inner, count]) => {
    const [parent, name = ''] = [...field, ...inner].slice(-2).map(String)
    const isCount = parent === 'spec' && COUNT_FIELD.test(name) && typeof count === 'number'
    return isCount ? { path: [...writtenAt, ...inner], name, count } : []
  })

const countsInOptions = ({ settings }: FigureFile): readonly Count[] =>
  settings.flatMap(({ field = '', options }, index) =>
    options.flatMap((option, at) => {
      const path = ['settings', index, 'options', at]
      const fieldPath = fieldPathOf(field) ?? []
      if (typeof option !== 'object') return countsInValue(option, fieldPath, path)
      return countsInValue(option.value, fieldPath, [...path, 'value'])
    }),
  )

const countsInCommands = (file: FigureFile): readonly Count[] =>
  scalarsIn(file)
    .filter(([path]) => COMMAND_FIELDS.includes(String(path.at(-2))))
    .flatMap(([path, command]) =>
      Array.from(String(command).matchAll(COUNT_IN_COMMAND), ([, flag, field, count]) => ({
        path,
        name: field ?? `--${flag}`,
        count: Number(count),
      })),
    )

export function podCountProblems(file: FigureFile, { lineOf, manifests }: FigureDocuments): readonly string[] {
  const sources = [
    { owner: 'an option', lineOf, counts: countsInOptions(file) },
    { owner: 'a command', lineOf, counts: countsInCommands(file) },
    ...manifests.map((one) => ({ ...one, owner: referenceTo(one.object), counts: countsInValue(one.object, [], []) })),
  ]
  return sources.flatMap((source) =>
    source.counts
      .filter(({ count }) => count > MAX_PODS)
      .map(
        ({ path, name, count }) =>
          `line ${source.lineOf(path)}: ${source.owner} sets ${name} to ${count}, which is too many Pods for a figure. Use at most ${MAX_PODS}.`,
      ),
  )
}
