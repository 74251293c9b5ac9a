/** Tells from the text of a source which objects it may define, for a source that cannot be built or parsed. */

import { memoize } from '../../../std/cache.ts'
import { unique } from '../../../std/lists.ts'
import type { Application } from '../../model/applications/application.ts'
import { type FileTree, isFolder, sortedNames } from '../../model/files/file-tree.ts'
import { baseName, join } from '../../model/files/paths.ts'
import { nameOf } from '../../model/objects/identity.ts'
import { referenceFinder } from '../files/kustomize-references.ts'
import { kustomizationFile } from '../files/source-folders.ts'
import { fileText } from '../files/text.ts'

export interface SourceText {
  /** The YAML documents of its files. */
  readonly documents: readonly string[]
  /** The names of its folder and its release, from which templates usually compute those of objects. */
  readonly ownNames: readonly string[]
}

/** Symbolic links can make a folder endless. */
const MAX_DEPTH = 3

function manifestFilesIn(files: FileTree, path: string, depth: number): readonly string[] {
  if (!isFolder(files, path)) return /\.(ya?ml|json)$/.test(path) ? [path] : []
  if (depth === 0) return []
  return sortedNames(files, path).flatMap((name) => manifestFilesIn(files, join(path, name), depth - 1))
}

function sourceFilesOf(files: FileTree, application: Application): readonly string[] {
  const { type, path, deployedBy, manifests, findings } = application
  // A source that was not found has the path of the object that deploys it.
  if (path === deployedBy?.place.file) return []
  if (type === 'helm') return manifestFilesIn(files, join(path, 'templates'), MAX_DEPTH)
  if (type === 'manifests' && !deployedBy) return [...manifests, ...findings].map(({ place }) => place.file)
  if (!kustomizationFile(files, path)) return manifestFilesIn(files, path, MAX_DEPTH)
  // A kustomization that cannot be parsed has no references, so the files beside it count too.
  const referenced = referenceFinder(files)(path).filter(({ state }) => state === 'present')
  return [path, ...referenced.map((one) => one.path)].flatMap((one) => manifestFilesIn(files, one, 1))
}

export function sourceTextOf(files: FileTree, application: Application): SourceText {
  const { path, deployedBy } = application
  const texts = unique(sourceFilesOf(files, application)).map((file) => fileText(files, file, 'scan'))
  return {
    documents: texts.flatMap((text) => text.split(/^---/m)),
    ownNames: [baseName(files.realPath(path)), (deployedBy && nameOf(deployedBy)) ?? ''].filter(Boolean),
  }
}

/** `kind: Service`, `"app": "web"`, or `name: {{` for a value that a template computes. */
const ENTRY = /(?<![\w./-])([\w./-]+)["']?: +["']?([\w.:-]*\{\{|[\w.:-]+)/g

const COMPUTED = '{{'

/** `Service web`, `Service {{` and `label app=web`. The first kind and name of a document are usually its own. */
function definitionsIn(document: string): readonly string[] {
  const entries = [...document.matchAll(ENTRY)].map(([, key, value]) => ({
    key,
    value: value!.endsWith(COMPUTED) ? COMPUTED : value,
  }))
  const names = entries.filter(({ key }) => key === 'name').map(({ value }) => value)
  const generated = (kind: string, field: string): readonly string[] =>
    document.includes(field) ? names.map((name) => `${kind} ${name}`) : []
  return [
    `${entries.find(({ key }) => key === 'kind')?.value} ${names[0]}`,
    ...generated('ConfigMap', 'configMapGenerator'),
    ...generated('Secret', 'secretGenerator'),
    ...(document.includes('containers') ? entries.map(({ key, value }) => `label ${key}=${value}`) : []),
  ]
}

const definitionsOf = memoize(({ documents }: SourceText) => new Set(documents.flatMap(definitionsIn)))

/** `db` for `Secret shop/db`. */
export function nameInKey(key: string): string {
  const [, namespacedName = ''] = key.split(' ')
  return namespacedName.slice(namespacedName.indexOf('/') + 1)
}

/** @param key `Secret shop/db`, as in `files/links.ts`. The namespace does not count, because the build may set it. */
export function textMayDefine(text: SourceText, key: string): boolean {
  const [kind] = key.split(' ')
  const name = nameInKey(key)
  const definitions = definitionsOf(text)
  if (definitions.has(`${kind} ${name}`)) return true
  return definitions.has(`${kind} ${COMPUTED}`) && text.ownNames.some((own) => `-${name}-`.includes(`-${own}-`))
}
