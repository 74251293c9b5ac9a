/** What a check brings into its cluster: the manifests that it names or that stand beside it, and the files that its command lines speak of. */
import type { Finding } from '../manifests/finding.ts'
import { type Manifest, readManifests } from '../manifests/manifest.ts'
import { type CheckFile, isCheck } from './check-file.ts'

/** What a check brings along. */
export interface CheckInputs {
  readonly manifests: readonly Manifest[]
  /** Texts by their names, for the home directory: what the check's own command lines speak of. */
  readonly files: Readonly<Record<string, string>>
}

/** With what is wrong in the files that hold it. */
export interface LoadedInputs extends CheckInputs {
  readonly findings: readonly Finding[]
}

export interface TextFile {
  readonly path: string
  readonly text: string
}

/** The file of this name beside the check, or all manifests in the folder of this name. */
export type ReadBeside = (path: string) => readonly TextFile[]

/** Manifests out of files, without the checks that are among them. */
export function manifestsIn(files: readonly TextFile[]): Omit<LoadedInputs, 'files'> {
  const read = files.map(({ path, text }) => readManifests(text, path))
  return {
    manifests: read.flatMap(({ manifests }) => manifests.filter(({ object }) => !isCheck(object))),
    findings: read.flatMap(({ findings }) => findings),
  }
}

const NAMED = /[\w./-]+\.(?:ya?ml|json)\b/g

/** Names that the check's command lines speak of; add-ons lie in every home directory. */
const namesIn = ({ steps }: CheckFile): readonly string[] =>
  [...new Set(steps.flatMap((step) => ('run' in step ? (step.run.match(NAMED) ?? []) : [])))].filter(
    (name) => !name.startsWith('add-ons/'),
  )

/** `find` gives nothing for a file that is not there: then the cluster's own home directory may have it, or its shell says that there is none. */
export const filesFor = (check: CheckFile, find: ReadBeside): CheckInputs['files'] =>
  Object.fromEntries(namesIn(check).flatMap((name) => find(name).map(({ text }) => [name, text] as const)))

interface Beside {
  /** Of the file in which the check stands. */
  readonly neighbours: readonly Manifest[]
  readonly read: ReadBeside
  readonly find: ReadBeside
}

export function inputsFor(check: CheckFile, { neighbours, read, find }: Beside): LoadedInputs {
  const files = filesFor(check, find)
  if (check.manifests.length > 0) return { ...manifestsIn(check.manifests.flatMap(read)), files }
  return { manifests: neighbours.filter(({ object }) => !isCheck(object)), findings: [], files }
}
