/** Parses a multi-document manifest, typed only as far as kind and name. */
import { parseAllDocuments } from 'yaml'

export interface Manifest {
  readonly kind?: string
  readonly metadata?: { readonly name?: string; readonly namespace?: string }
}

/** Skips documents with syntax errors, which kubectl reports when the file is applied. */
export const parseYamlDocuments = (text: string): readonly Manifest[] =>
  parseAllDocuments(text).flatMap((document) =>
    document.errors.length > 0 ? [] : ((document.toJS() as Manifest | null) ?? []),
  )
