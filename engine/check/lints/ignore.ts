/** Annotations that turn a lint off for one object: `ignore.kubefold/privileged-container: configures the node's network`. */
import type { KubeObject } from '../../api/object.ts'
import type { Applied } from '../manifests/apply.ts'
import type { Finding } from '../manifests/finding.ts'
import { titleOf } from '../manifests/identity.ts'
import { LINTS, lintNamed, type NamedLint, namesOf, suggestName } from './lints.ts'

const PREFIX = 'ignore.kubefold/'

export const isIgnored = ({ metadata: { annotations } }: KubeObject, named: NamedLint): boolean =>
  annotations !== undefined && namesOf(named).some((name) => annotations[PREFIX + name]?.trim())

function problemOf(key: string, reason: string): Pick<Finding, 'message' | 'fix'> | undefined {
  const name = key.slice(PREFIX.length)
  const start = `annotation "${key}" has no effect, because`
  if (!lintNamed(name)) {
    const names = LINTS.map((named) => named.name)
    return { message: `${start} there is no lint "${name}"`, fix: suggestName(name, names) }
  }
  if (reason.trim()) return undefined
  return { message: `${start} its value is empty`, fix: 'Set the value to the reason for ignoring the lint.' }
}

/** Warnings about annotations that name no lint or give no reason. */
export const annotationFindings = ({ manifest, object }: Applied): readonly Finding[] =>
  Object.entries(object.metadata.annotations ?? {}).flatMap(([key, reason]): readonly Finding[] => {
    const problem = key.startsWith(PREFIX) && problemOf(key, reason)
    if (!problem) return []
    const place = manifest.placeOf(['metadata', 'annotations', key])
    return [{ severity: 'warning', rule: 'invalid-ignore-annotation', place, object: titleOf(manifest), ...problem }]
  })
