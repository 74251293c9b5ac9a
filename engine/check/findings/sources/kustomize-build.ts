/** The rule `kustomize-build`. */

import type { RemoteSource } from '../../model/files/remote-source.ts'
import type { FindingText, Rule } from '../rule.ts'
import { notFetchedPartText } from './not-fetched-part.ts'

/** An item of a kustomization, such as `entry: '../base'` under `field: 'resources'`. */
interface KustomizationEntry {
  readonly field: string
  readonly entry: string
}

/** `root` is the folder of the kustomization that is built. */
export type KustomizeBuildCause =
  | { readonly type: 'remote-part-not-fetched'; readonly root: string; readonly source: RemoteSource }
  | (KustomizationEntry & { readonly type: 'outside-remote-source' })
  | (KustomizationEntry & { readonly type: 'not-in-remote-source' })
  /** With `literalKey`, the entry is written like a literal: `KEY=VALUE`. */
  | (KustomizationEntry & {
      readonly type: 'missing-entry'
      readonly path: string
      readonly literalKey?: string | undefined
    })
  /** The file is probably created before each build, as a file of secrets is. */
  | (KustomizationEntry & { readonly type: 'entry-ignored-by-git'; readonly path: string; readonly root: string })
  | { readonly type: 'needs-plugin'; readonly root: string; readonly error: string }
  | {
      readonly type: 'kustomize-error'
      readonly root: string
      readonly errorLines: readonly string[]
      readonly hasInvalidLiteral?: boolean
    }
  /** Helm fails on an entry of `helmCharts`. */
  | { readonly type: 'helm-charts-error'; readonly chartName: string; readonly errorLines: readonly string[] }

const entryText = ({ field, entry }: KustomizationEntry): string => `${field}: "${entry}"`

/** The first line of a tool's error ends the message, and the others are the details. */
const withToolError = (subject: string, [first, ...because]: readonly string[]): FindingText => ({
  message: `${subject}: ${first}`,
  ...(because.length > 0 && { because }),
})

const REMOTE_SOURCE_FIX = 'Correct the path or the version of the remote source.'

function describeKustomizeBuild(cause: KustomizeBuildCause): FindingText {
  switch (cause.type) {
    case 'remote-part-not-fetched':
      return notFetchedPartText(`the kustomization ${cause.root}`, cause.source, 'Add --fetch to download it.')
    case 'outside-remote-source':
      return { message: `${entryText(cause)} leads outside the remote source`, fix: REMOTE_SOURCE_FIX }
    case 'not-in-remote-source':
      return { message: `${entryText(cause)} does not exist in the remote source`, fix: REMOTE_SOURCE_FIX }
    case 'missing-entry':
      return {
        message: `${entryText(cause)} does not exist`,
        fix: cause.literalKey
          ? `If this is the value of ${cause.literalKey}, move the entry to "literals". Otherwise create the file.`
          : `Create ${cause.path}, or correct or remove the entry.`,
      }
    case 'entry-ignored-by-git':
      return {
        severity: 'warning',
        isInconclusive: true,
        message: `${entryText(cause)} does not exist and is ignored by git, so ${cause.root} was not checked`,
        fix: `Create ${cause.path} before the check. Dummy values are enough.`,
      }
    case 'needs-plugin':
      return {
        severity: 'warning',
        isInconclusive: true,
        message: `${cause.root} was not checked, because kubefold does not run plugins: ${cause.error}`,
        fix: `Build it with kustomize and check the output: kustomize build --enable-alpha-plugins --enable-exec ${cause.root} | kubefold check -`,
      }
    case 'kustomize-error':
      return {
        ...withToolError(`kustomize cannot build ${cause.root}`, cause.errorLines),
        ...(cause.hasInvalidLiteral && { fix: 'Write the literal on this line as KEY=VALUE.' }),
      }
    case 'helm-charts-error':
      return {
        ...withToolError(`helmCharts: Helm cannot render the chart "${cause.chartName}"`, cause.errorLines),
        fix: 'Correct the values of this entry, or the chart.',
      }
  }
}

export const kustomizeBuildRule: Rule<KustomizeBuildCause> = {
  name: 'kustomize-build',
  severity: 'error',
  description: 'A kustomization cannot be built.',
  why: 'None of its objects is deployed. The result is inconclusive if the build needs a remote base that has not been fetched, or a feature that kubefold lacks.',
  fix: 'Correct the entry that the message names. For a remote base, add --fetch.',
  describe: describeKustomizeBuild,
}
