/** Extracts the upstream API descriptions as type → field → text. The description of the type itself has the key ''. */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { Descriptions } from '../../engine/api/descriptions.ts'
import { namedScalars } from '../../engine/api/openapi.ts'
import { allServed, allTypes, typeOf } from '../../engine/api/schema-table.ts'
import { firstComment, type ModelDirectories, modelType } from './models.ts'
import { groupDirectories } from './names.ts'
import { MACHINERY, MODELS } from './packages.ts'

type Texts = Readonly<Record<string, string>>

/** The package follows Kubernetes with a delay. `kubectl explain` prints this, so that an empty text is not mistaken for the real one. */
const NOT_DESCRIBED = 'kubefold does not model the description of this part of the API.'

const TYPE_META_FIELDS = ['kind', 'apiVersion']

/** A field that the package has without a text has none upstream either. */
function textsOf(directories: ModelDirectories, type: string): Texts {
  const model = modelType(directories, type)
  const fields = Object.keys(typeOf(type).fields).map((name) => {
    const text = model?.fields.get(name)
    return [name, text ?? (TYPE_META_FIELDS.includes(name) ? '' : NOT_DESCRIBED)]
  })
  return Object.fromEntries([['', model?.description ?? NOT_DESCRIBED], ...fields].filter(([, text]) => text))
}

/** The package describes `kind` and `apiVersion` only on types where they have no fixed value, such as this one. */
const HAS_TYPE_META = 'meta.v1.Status'

function withTypeMeta(texts: Texts, type: string, { kind, apiVersion }: Texts): Texts {
  const { fields } = typeOf(type)
  return { ...texts, ...(fields.kind && fields.apiVersion && kind && apiVersion && { kind, apiVersion, ...texts }) }
}

/** `io.k8s.apimachinery.pkg.util.intstr.IntOrString` is declared in `util/intstr/IntOrString.d.ts`. */
const scalarText = ({ machinery }: ModelDirectories, name: string): string =>
  firstComment(readFileSync(join(machinery, `${name.split('.').slice(4).join('/')}.d.ts`), 'utf8'))

function descriptions(directories: ModelDirectories): Descriptions {
  const typeMeta = textsOf(directories, HAS_TYPE_META)
  const found: Record<string, Texts> = {}
  for (const type of allTypes()) found[type] = withTypeMeta(textsOf(directories, type), type, typeMeta)
  for (const name of namedScalars()) found[name] = { '': scalarText(directories, name) }
  return found
}

const packageDirectory = (name: string): string => fileURLToPath(new URL(`../../node_modules/${name}`, import.meta.url))

/** Reads the descriptions from the packages in node_modules. */
export function installedDescriptions(): Descriptions {
  const groups = groupDirectories(allServed().map(({ group }) => group))
  if (!existsSync(packageDirectory(MODELS.name))) throw new Error(`${MODELS.name} is not installed: run npm ci`)
  return descriptions({ models: packageDirectory(MODELS.name), machinery: packageDirectory(MACHINERY.name), groups })
}
