/** Lets a page follow the Checks that `kubefold check` runs in its terminal. */
import { strFromU8 } from 'fflate'
import { HOME } from '../../cluster/terminal/terminal.ts'
import { isRecord, type JsonObject } from '../../std/json-value.ts'
import { isBelow } from '../../std/paths.ts'
import { formatYaml } from '../../std/yaml.ts'
import type { CheckResult } from '../model/check-result.ts'
import type { FileTree } from '../model/file-tree.ts'
import { nameOf } from '../model/identity.ts'
import type { Manifest } from '../model/manifest.ts'
import type { CheckSource } from '../model/run-plan.ts'
import type { CheckOptions } from '../specs/check-options.ts'
import { readCheckFile } from '../specs/file/read-check.ts'
import { inputSource } from '../specs/inputs/input-source.ts'
import { inputsFor, type TextFile } from '../specs/inputs/inputs.ts'
import { runCheck } from '../specs/run-check.ts'

export interface CheckWatcher {
  /** Called before a Check runs. */
  readonly optionsFor: (source: CheckSource) => Partial<CheckOptions>
  readonly onResult: (source: CheckSource, result: CheckResult) => void
}

/** It has only the files that the Check reads, because a link may carry it. Paths start at the home directory if all are in it. */
export function sourceOfCheck(files: FileTree, manifest: Manifest, documents: readonly Manifest[]): CheckSource {
  const texts = new Map<string, string>()
  const read = (path: string): Uint8Array => {
    const bytes = files.read(path)
    texts.set(files.realPath(path), strFromU8(bytes))
    return bytes
  }
  read(manifest.place.file)
  const { check } = readCheckFile(manifest.object)
  // The search for Dockerfiles reads scripts that the Check does not need.
  const inputs = check && inputsFor(check, inputSource({ ...files, read, unrecorded: files }, manifest, documents))
  for (const { file, onSigterm } of inputs?.builtPrograms ?? []) if (onSigterm) read(file)
  const root = [...texts.keys()].every((path) => isBelow(path, HOME)) ? HOME : ''
  const relative = (path: string): string => path.slice(root.length + 1)
  const name = nameOf(manifest)
  return {
    files: Object.fromEntries([...texts].map(([path, text]) => [relative(path), text])),
    path: relative(files.realPath(manifest.place.file)),
    ...(name !== undefined && { name }),
  }
}

export function runWatched(watcher: CheckWatcher, source: CheckSource, options: CheckOptions): CheckResult {
  const result = runCheck({ ...options, ...watcher.optionsFor(source) })
  watcher.onResult(source, result)
  return result
}

/** For `--each`: the watcher sees one file with the Check and the other manifests, and the Check has the name of their file. */
export function runWatchedWith(
  watcher: CheckWatcher,
  files: FileTree,
  other: TextFile,
  options: CheckOptions,
): CheckResult {
  const { object } = options.manifest
  const { manifests: _replaced, ...spec } = isRecord(object.spec) ? object.spec : ({} as JsonObject)
  const renamed = { ...object, metadata: { name: other.path }, spec }
  const manifest = { ...options.manifest, object: renamed }
  const alone = sourceOfCheck(files, manifest, [])
  const text = `${formatYaml(renamed)}---\n${other.text}`
  const source = { ...alone, files: { ...alone.files, [alone.path]: text } }
  return runWatched(watcher, source, { ...options, isVerdictsOnly: false, stopsAtFirstViolation: true })
}
