/** The schema of `cluster.assume` in `kubefold.yaml`. */
import * as z from 'zod'
import { allServed } from '../../api/schema-table.ts'
import { similarName } from '../../std/similar-name.ts'
import type { ObjectName } from '../model/applications/cluster-listing.ts'
import { reject } from '../schema/problems.ts'
import { filePath } from './sources-schema.ts'

/** `Secret shop/db` or `Namespace shop`, as reports name objects. A slash may follow the kind, as in the output of kubectl. */
const OBJECT_NAME = /^([A-Za-z][A-Za-z\d]*)[ /](?:([a-z\d*-]+)\/)?([^\s/]+)$/

const FORMAT_FIX =
  'Write KIND NAMESPACE/NAME or KIND NAME, such as "ConfigMap shop/runtime". For a file, write {path: FILE}.'

/** The built-in kind that is written in another case, in the plural or with a typing error. */
function intendedKind(kind: string): string | undefined {
  const served = allServed()
  if (served.some((one) => one.kind === kind)) return undefined
  const spelt = served.find((one) => [one.kind.toLowerCase(), one.plural].includes(kind.toLowerCase()))
  return spelt?.kind ?? served.find((one) => similarName(kind, [one.kind]))?.kind
}

function toObjectName(text: string, context: z.core.ParsePayload): ObjectName {
  const [, kind, namespace, name] = OBJECT_NAME.exec(text) ?? []
  if (!kind || !name) return reject(context, `"${text}" does not name an object`, FORMAT_FIX)
  const meant = intendedKind(kind)
  if (meant || !/^[A-Z]/.test(kind))
    return reject(context, `"${kind}" is not a kind`, meant ? `Did you mean "${meant}"?` : FORMAT_FIX)
  if (namespace && allServed().some((one) => one.kind === kind && !one.namespaced))
    return reject(context, `${kind} objects have no namespace`, `Write "${kind} ${name}".`)
  return { kind, name, ...(namespace && { namespace }) }
}

const withContents = z.strictObject({
  path: filePath.meta({
    description:
      'A file or folder with the manifests of objects that exist. Use this form instead of a name if the contents of the objects matter.',
    examples: ['sources.yaml'],
  }),
})

export const assumedEntry = z.union([z.string().transform(toObjectName), withContents])
