/** The lint for a value of a ConfigMap or Secret that a container receives still encoded in base64. It never shows the value. */

import { isStillEncoded, type ValueUse } from '../../../../links/values/base64.ts'
import { memoize } from '../../../../std/cache.ts'
import { configLookupIn } from '../../../deploy/container/config-objects.ts'
import type { ReceivedContainer } from '../../../deploy/container/received-container.ts'
import type { ConfigKind, ReceivedText } from '../../../deploy/container/received-text.ts'
import { isBuiltIn, nameOf, namespaceOf } from '../../../model/objects/identity.ts'
import type { Manifest } from '../../../model/objects/manifest.ts'
import { clusterInventoriesOf } from '../input/cluster-index.ts'
import type { IndexedLintInput } from '../input/indexed-input.ts'
import type { LintContext, LintResult, Lints } from '../input/lint.ts'
import { receivedByPod } from '../input/received.ts'
import { allTextsOf } from './container-check.ts'

/** A container that receives a value, and the name of the variable or the file. */
interface Use {
  readonly received: ReceivedContainer
  readonly value: ReceivedText
  readonly name: string
  readonly isFile: boolean
}

const usesIn = memoize((lintInput: IndexedLintInput): readonly Use[] =>
  [...receivedByPod(lintInput).values()]
    .flat()
    .flatMap((received) => [
      ...[...received.variables].map(([name, value]) => ({ received, value, name, isFile: false })),
      ...received.mounts
        .flatMap(({ files }) => files)
        .flatMap(({ path, content }) => (content ? { received, value: content, name: path, isFile: true } : [])),
    ]),
)

const usesOf = ({ manifest }: ReceivedText, key: string, lintInput: IndexedLintInput): readonly ValueUse[] =>
  usesIn(lintInput)
    .filter(({ value }) => value.manifest === manifest && value.source?.key === key)
    .map(({ name, isFile, received }) => ({ name, isFile, otherTexts: allTextsOf(received) }))

function describe(kind: ConfigKind, field: unknown, key: string): { readonly message: string; readonly fix: string } {
  if (kind === 'ConfigMap')
    return {
      message: `key "${key}" of data holds base64, which the kubelet does not decode`,
      fix: 'Write the plain text (in a chart, without b64enc), or move the key to binaryData.',
    }
  if (field === 'stringData')
    return {
      message: `key "${key}" of stringData holds base64, which the kubelet does not decode`,
      fix: 'Write the plain text (in a chart, without b64enc), or move the key to data.',
    }
  return {
    message: `key "${key}" of data is encoded in base64 twice, and the kubelet decodes it once`,
    fix: 'Encode the value once. b64enc and secretGenerator take plain text.',
  }
}

function encodedValues(manifest: Manifest, { lintInput }: LintContext): LintResult {
  const kind = (['ConfigMap', 'Secret'] as const).find((one) => isBuiltIn(manifest, one))
  if (!kind) return undefined
  const lookUp = configLookupIn(clusterInventoriesOf(lintInput).slice(0, 1), namespaceOf(manifest))
  return [...lookUp(kind, nameOf(manifest)).values]
    .filter(([key, value]) => isStillEncoded(value.text, key, () => usesOf(value, key, lintInput)))
    .map(([key, { path }]) => ({ ...describe(kind, path[0], key), path: path.map(String) }))
}

export const BASE64: Lints = {
  'undecoded-base64': {
    subject: 'Manifest',
    description:
      "A value is encoded in base64 once too often. Either it is in a ConfigMap's data or a Secret's stringData, which take plain text, or it is encoded twice in a Secret's data.",
    why: 'The program receives the base64 text instead of the value.',
    fix: "Write plain text in a ConfigMap's data and a Secret's stringData, and encode a Secret's data once.",
    field: 'data',
    check: encodedValues,
  },
}
