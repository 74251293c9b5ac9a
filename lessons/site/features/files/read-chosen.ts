/** Reads the files that the user has dropped or chosen. It runs in a worker. */
import { type FileImport, importFiles, type Refusal, type SourceFile } from '#shared/files/rules.ts'
import { isZipName, unzip } from '#shared/files/zip.ts'
import type { Language } from '../../platform/language.ts'

export interface ChosenFile {
  readonly path: string
  /** Absent if the browser could not open it, or if it is a folder that is left out. */
  readonly file?: Blob | undefined
}

export interface FileChoice {
  readonly chosen: readonly ChosenFile[]
  /** Where the files that are in no folder go: `shop/`, or '' for the home directory. */
  readonly prefix: string
  readonly language: Language
}

/** Only workers have it. */
declare const FileReaderSync: new () => { readonly readAsArrayBuffer: (file: Blob) => ArrayBuffer }

export const sourceOf = ({ path, file }: ChosenFile): SourceFile => ({
  path,
  size: file?.size ?? 0,
  read: () => new Uint8Array(new FileReaderSync().readAsArrayBuffer(file!)),
})

export function importChosen({ chosen, prefix }: FileChoice): FileImport | Refusal {
  // An archive inside a folder belongs to that folder's contents, and stays as it is.
  const groups = chosen.map(sourceOf).map((source) => {
    if (source.path.includes('/')) return [source]
    return isZipName(source.path) ? unzip(source) : [{ ...source, path: prefix + source.path }]
  })
  return (
    groups.find((group) => typeof group === 'string') ??
    importFiles(groups.flatMap((group) => (typeof group === 'string' ? [] : group)))
  )
}
