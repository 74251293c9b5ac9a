/** The inputs of a Check: its manifests, and the files that its steps use. */
import type { Assumption } from '../manifests/assumption.ts'
import type { Finding } from '../manifests/finding.ts'
import { type Manifest, readManifests } from '../manifests/manifest.ts'
import { type CheckFile, isCheck } from './check-file.ts'

export interface CheckInputs {
  readonly manifests: readonly Manifest[]
  /** Files for the working directory of the steps, by their path relative to the Check. */
  readonly files: Readonly<Record<string, string>>
}

export interface LoadedManifests {
  readonly manifests: readonly Manifest[]
  /** Problems with reading them. */
  readonly findings: readonly Finding[]
  readonly assumptions?: readonly Assumption[]
}

export interface LoadedInputs extends CheckInputs, LoadedManifests {}

export interface TextFile {
  readonly path: string
  readonly text: string
}

export const withoutChecks = (manifests: readonly Manifest[]): readonly Manifest[] =>
  manifests.filter(({ object }) => !isCheck(object))

export function manifestsIn(files: readonly TextFile[]): LoadedManifests {
  const read = files.map(({ path, text }) => readManifests(text, path))
  return {
    manifests: withoutChecks(read.flatMap(({ manifests }) => manifests)),
    findings: read.flatMap(({ findings }) => findings),
  }
}

const scriptsOf = ({ steps }: CheckFile): readonly string[] => steps.flatMap((step) => ('run' in step ? step.run : []))

const MANIFEST_FILE = /([\w./-]+\.(?:ya?ml|json))\b/g
const PATH_ARGUMENT = /\s(?:-f|-k|--filename|--kustomize)[ =]([\w.][\w./-]*)(?=\s|;|$)/g
const HERE_DOCUMENT = /<<-?\s*['"]?(\w+)['"]?[^\n]*\n(.*?)\n\s*\1$/gms

/** The files and folders that the scripts name. Add-ons are in every home directory already. */
export function pathsInSteps(check: CheckFile): readonly string[] {
  const matches = scriptsOf(check).flatMap((script) => [
    ...script.matchAll(MANIFEST_FILE),
    ...script.matchAll(PATH_ARGUMENT),
  ])
  return [...new Set(matches.map(([, path]) => path!))].filter((path) => !/^(add-ons)?\//.test(path))
}

/** The objects that steps may apply, from files and here-documents. */
export function manifestsInSteps(check: CheckFile, { files }: CheckInputs, checkPath: string): readonly Manifest[] {
  const folder = checkPath.slice(0, checkPath.lastIndexOf('/') + 1)
  const named = Object.entries(files).map(([path, text]) => ({ path: `${folder}${path}`, text }))
  const inline = scriptsOf(check).flatMap((script) =>
    [...script.matchAll(HERE_DOCUMENT)].map(([, , text]) => ({ path: checkPath, text: text! })),
  )
  const isObject = ({ object }: Manifest) => typeof object.kind === 'string' && object.kind !== 'Kustomization'
  return manifestsIn([...named, ...inline]).manifests.filter(isObject)
}

/** Where the inputs of a Check come from. Paths are relative to the folder of the Check. */
export interface InputSource {
  /** The other documents of the Check's file. */
  readonly own: LoadedManifests
  readonly load: (paths: readonly string[]) => LoadedManifests
  /** The file, or the files below the folder. Nothing if it does not exist, since an earlier step may create it. */
  readonly find: (path: string) => readonly TextFile[]
}

export function inputsFor(check: CheckFile, { own, load, find }: InputSource): LoadedInputs {
  const files = Object.fromEntries(
    pathsInSteps(check)
      .flatMap(find)
      .map(({ path, text }) => [path, text]),
  )
  const loaded = check.manifests.length > 0 ? load(check.manifests) : own
  return { ...loaded, files }
}
