/** Annotations that turn a lint off for one object: `ignore.kubefold/privileged-container: configures the node's network`. */

import type { KubeObject } from '../../api/object.ts'
import { closestName } from '../../std/did-you-mean.ts'
import {
  type InvalidIgnoreAnnotationCause,
  invalidIgnoreAnnotationRule,
} from '../findings/config/invalid-ignore-annotation.ts'
import { createFinding } from '../findings/rule.ts'
import type { Finding } from '../model/findings/finding.ts'
import type { AppliedManifest } from '../model/objects/applied-manifest.ts'
import { locationIn } from '../model/objects/identity.ts'
import { lintNames, type NamedLint } from './lints/lints.ts'
import { isKnownRule, RULE_NAMES } from './rule-names.ts'

export const IGNORE_PREFIX = 'ignore.kubefold/'

export const isIgnored = ({ metadata: { annotations } }: KubeObject, named: NamedLint): boolean =>
  lintNames(named).some((name) => String(annotations?.[IGNORE_PREFIX + name] ?? '').trim())

function annotationMistake(annotation: string, reason: string): InvalidIgnoreAnnotationCause | undefined {
  if (!annotation.startsWith(IGNORE_PREFIX)) return undefined
  const rule = annotation.slice(IGNORE_PREFIX.length)
  if (!isKnownRule(rule)) return { type: 'unknown-rule', annotation, rule, similarRule: closestName(rule, RULE_NAMES) }
  return reason.trim() ? undefined : { type: 'no-reason', annotation }
}

/** Warnings about annotations that name no rule or give no reason. */
export const annotationFindings = ({ manifest, object }: AppliedManifest): readonly Finding[] =>
  Object.entries(object.metadata.annotations ?? {}).flatMap(([annotation, reason]) => {
    const cause = annotationMistake(annotation, reason)
    if (!cause) return []
    const location = locationIn(manifest, ['metadata', 'annotations', annotation])
    return [createFinding(invalidIgnoreAnnotationRule, location, cause)]
  })
