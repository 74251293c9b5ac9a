/** Kinds that a command-line tool reads, in API groups that clusters also serve. Discovery skips these documents. */
import type { JsonObject } from '../../std/json-value.ts'
import { writtenMetadata } from '../model/objects/metadata.ts'
import type { KnowledgeRow } from './row.ts'

export interface ToolDocument extends KnowledgeRow {
  readonly kind: string
  /** Tells a document for the tool from an object for a cluster. */
  readonly matches: (document: JsonObject) => boolean
  /** What the report calls a skipped document. */
  readonly description: string
}

export const TOOL_DOCUMENTS: readonly ToolDocument[] = [
  {
    kind: 'Template',
    matches: (document) => 'objects' in document,
    description: 'an OpenShift template',
    source: 'https://github.com/openshift/api/blob/HEAD/template/v1/types.go',
  },
  {
    kind: 'IstioOperator',
    matches: (document) => !writtenMetadata(document).name,
    description: 'a profile for istioctl',
    source: 'https://github.com/istio/istio/blob/HEAD/manifests/profiles/demo.yaml',
  },
]
