/** Lets a page follow the Checks that `kubefold check` runs in its terminal. */
import { strFromU8 } from 'fflate'
import { HOME } from '../../cluster/terminal/terminal.ts'
import { isRecord, type JsonObject } from '../../std/json-value.ts'
import { isBelow } from '../../std/paths.ts'
import { formatYaml } from '../../std/yaml.ts'
import type { CheckOptions } from '../checks/check-options.ts'
import { readCheckFile } from '../checks/file/read-check.ts'
import { inputSource } from '../checks/inputs/input-source.ts'
import { inputsFor, type TextFile } from '../checks/inputs/inputs.ts'
import { SOURCE_CONFIG } from '../checks/playback/source.ts'
import { runCheck } from '../checks/run-check.ts'
import type { CheckObserver, FoundCheck } from '../checks/run-checks.ts'
import { fileText } from '../load/files/text.ts'
import { loadEnvironment } from '../load/revision.ts'
import type { Config } from '../model/applications/config.ts'
import type { FileTree } from '../model/files/file-tree.ts'
import { parentOf } from '../model/files/paths.ts'
import { nameOf } from '../model/objects/identity.ts'
import type { Manifest } from '../model/objects/manifest.ts'
import type { CheckResult } from '../model/results/check-result.ts'
import type { CheckSource } from '../model/runs/run-plan.ts'

export interface CheckWatcher {
  /** Called before a Check runs. */
  readonly optionsFor: (source: CheckSource) => Partial<CheckOptions>
  readonly onResult: (source: CheckSource, result: CheckResult) => void
}

/** A source has its Config at the root. Without one, paths start at the home directory if all are in it. */
function rootOf(paths: readonly string[], configPath: string | undefined): string {
  const candidates = configPath === undefined ? [HOME] : [parentOf(configPath), HOME]
  return candidates.find((root) => root !== '/' && paths.every((path) => isBelow(path, root))) ?? ''
}

/** It has only the Config and the files that the Check reads, because a link may carry it. */
function sourceOfCheck(
  files: FileTree,
  config: Config,
  manifest: Manifest,
  documents: readonly Manifest[],
): CheckSource {
  const texts = new Map<string, string>()
  const read = (path: string): Uint8Array => {
    const bytes = files.read(path)
    texts.set(files.realPath(path), strFromU8(bytes))
    return bytes
  }
  // The search for Dockerfiles reads scripts that the Check does not need.
  const recording = { ...files, read, queries: undefined, unrecorded: files }
  read(manifest.place.file)
  loadEnvironment(recording, config, undefined)
  const { check } = readCheckFile(manifest.object)
  const inputs = check && inputsFor(check, inputSource(recording, manifest, documents, { config }))
  for (const { file, onSigterm } of inputs?.builtPrograms ?? []) if (onSigterm) read(file)
  const root = rootOf([...texts.keys()], config.file && files.realPath(config.file))
  const relative = (path: string): string => path.slice(root.length + 1)
  const name = nameOf(manifest)
  return {
    files: {
      ...Object.fromEntries([...texts].map(([path, text]) => [relative(path), text])),
      ...(config.file && { [SOURCE_CONFIG]: fileText(files, config.file) }),
    },
    path: relative(files.realPath(manifest.place.file)),
    ...(name !== undefined && { name }),
  }
}

export const observerFor =
  (watcher: CheckWatcher, files: FileTree, config: Config) =>
  ({ manifest, documents }: FoundCheck): CheckObserver => {
    const source = sourceOfCheck(files, config, manifest, documents)
    return { options: watcher.optionsFor(source), onResult: (result) => watcher.onResult(source, result) }
  }

/** For `--each`: the watcher sees one file with the Check and the other manifests, and the Check has the name of their file. */
export const eachRunnerFor =
  (watcher: CheckWatcher, files: FileTree, config: Config) =>
  (other: TextFile) =>
  (options: CheckOptions): CheckResult => {
    const { object } = options.manifest
    const { manifests: _replaced, ...spec } = isRecord(object.spec) ? object.spec : ({} as JsonObject)
    const renamed = { ...object, metadata: { name: other.path }, spec }
    const alone = sourceOfCheck(files, config, { ...options.manifest, object: renamed }, [])
    const source = { ...alone, files: { ...alone.files, [alone.path]: `${formatYaml(renamed)}---\n${other.text}` } }
    const shown = { isVerdictsOnly: false, stopsAtFirstViolation: true, ...watcher.optionsFor(source) }
    const result = runCheck({ ...options, ...shown })
    watcher.onResult(source, result)
    return result
  }
