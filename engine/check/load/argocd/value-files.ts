/**
 * Resolves the Helm `valueFiles` and `fileParameters` of an Argo CD Application to files. An entry can be a path relative to the chart
 * or the repository, `$ref/…` for another source, a glob or a URL.
 *
 * Upstream: github.com/argoproj/argo-cd/reposerver/repository
 */
import { isWithin } from '../../../std/paths.ts'
import { invalidSourceRule } from '../../findings/gitops/invalid-source.ts'
import { notRenderedRule } from '../../findings/gitops/not-rendered.ts'
import { createFinding } from '../../findings/rule.ts'
import { isFile } from '../../model/files/file-tree.ts'
import { clean, join, parentOf, relative } from '../../model/files/paths.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { locateRemote } from '../files/remote-copies.ts'
import {
  fieldPlace,
  isFinding,
  isTrueAt,
  type LocatedField,
  locatedItemsAt,
  locationOfField,
  textOrEmptyAt,
} from './field.ts'
import { missingPathInRepository, type PathInRepository } from './missing-path.ts'
import { locateRepository, sourcesOf } from './repositories.ts'
import { type ArgoSource, withBuildVariables } from './source.ts'
import { candidatesFor, isGlob, pathMatcher } from './tree.ts'

/** A path as it is written: a prefix that stands for a folder, and the rest. */
interface Anchored extends PathInRepository {
  /** The root of the repository. */
  readonly root: string
}

/** Finds the folder to which an entry is relative: the root of another source for `$ref/…`, that of its own for `/…`, or else the chart. */
function anchor(source: ArgoSource, entry: LocatedField): Anchored | Finding {
  const text = textOrEmptyAt(entry)
  const [prefix = '', name] = /^\$([^/]+)\/?/.exec(text) ?? []
  // With `spec.sources`, a leading `$` always names a source. Only with `spec.source` can it start a build variable.
  const startsWithVariable =
    /^\$(\{|ARGOCD_)/.test(text) && locatedItemsAt(source.application, 'spec', 'sources').length === 0
  if (name === undefined || startsWithVariable) {
    const written = withBuildVariables(source, text)
    const { root, folder } = source
    return {
      repository: source.settings,
      root,
      folder: written.startsWith('/') ? root : folder,
      prefix: /^\/?/.exec(written)![0],
      written: written.replace(/^\//, ''),
    }
  }
  const referenced = sourcesOf(source.application).find((candidate) => textOrEmptyAt(candidate, 'ref') === name)
  if (!referenced || textOrEmptyAt(referenced, 'chart'))
    return createFinding(invalidSourceRule, locationOfField(entry), {
      type: 'unknown-ref',
      application: source.title,
      file: text,
      ref: name,
    })
  const root = locateRepository(source, referenced)
  return isFinding(root)
    ? root
    : {
        repository: referenced,
        root,
        folder: root,
        prefix,
        written: withBuildVariables(source, text.slice(prefix.length)),
      }
}

function resolveUrl({ scope, title }: ArgoSource, entry: LocatedField): string | Finding {
  const url = textOrEmptyAt(entry)
  if (/^https?:/.test(url)) return locateRemote(scope.context.files, { type: 'url', url }, fieldPlace(entry), title)
  const scheme = url.slice(0, url.indexOf(':'))
  return createFinding(notRenderedRule, locationOfField(entry), {
    type: 'helm-values-plugin',
    application: title,
    scheme,
  })
}

/** The files of a folder come before those of its subfolders. */
function byFolder(one: string, other: string): number {
  if (parentOf(one) === parentOf(other)) return 0
  return parentOf(one) < parentOf(other) ? -1 : 1
}

interface ResolveOptions {
  /** A missing file is not reported. */
  readonly isOptional?: boolean
  /** Files that are not suggested in place of a missing one. */
  readonly alreadyListed?: readonly string[]
}

/** The files that an entry names. */
export function resolveFiles(
  source: ArgoSource,
  entry: LocatedField,
  { isOptional = false, alreadyListed = [] }: ResolveOptions = {},
): readonly (string | Finding)[] {
  const { files } = source.scope.context
  if (/^[\w+-]+:\/\//.test(textOrEmptyAt(entry))) return [resolveUrl(source, entry)]
  const anchored = anchor(source, entry)
  if (isFinding(anchored)) return [anchored]
  const { root, folder, written } = anchored
  const path = join(folder, `./${written}`)
  const top = files.realPath(root)
  const absolute = clean(`${files.realPath(folder)}/${written}`)
  if (!isWithin(absolute, top))
    return [
      createFinding(invalidSourceRule, locationOfField(entry), {
        type: 'file-outside-repository',
        application: source.title,
        file: textOrEmptyAt(entry),
      }),
    ]
  const pattern = relative(top, absolute)
  // `**/` also matches no folder at all.
  const matches = (): readonly string[] =>
    candidatesFor(files, root, pattern)
      .map((candidate) => candidate.path)
      .filter(pathMatcher(pattern.replaceAll('**/', '{,**/}')))
      .sort(byFolder)
      .map((match) => join(root, match))
  const found = (isGlob(written) ? matches() : [path]).filter((file) => isFile(files, file))
  if (found.length > 0 || (isOptional && !files.refusal?.(path))) return found
  return [missingPathInRepository(source, { ...anchored, expected: 'file', field: entry }, alreadyListed)]
}

/** In the order in which they apply. A file counts once, and a glob leaves out the files that are also named. */
export function valueFilesOf(source: ArgoSource, helm: LocatedField): readonly (string | Finding)[] {
  const written = locatedItemsAt(helm, 'valueFiles')
  const present = written
    .flatMap((entry) => resolveFiles(source, entry, { isOptional: true }))
    .filter((file) => typeof file === 'string')
  const entries = written.map((entry) => ({
    isNamed: !isGlob(textOrEmptyAt(entry)),
    found: resolveFiles(source, entry, {
      isOptional: isTrueAt(helm, 'ignoreMissingValueFiles'),
      alreadyListed: present,
    }),
  }))
  const named = new Set(entries.flatMap(({ isNamed, found }) => (isNamed ? found : [])))
  return [...new Set(entries.flatMap(({ isNamed, found }) => found.filter((file) => isNamed || !named.has(file))))]
}
