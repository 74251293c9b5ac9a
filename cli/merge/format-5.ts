/**
 * Migrates the result of a shard of `kubefold check` to format 5, in which every finding has a `cause`, and the current name of its rule in
 * `rule`. Earlier formats had `lint`, names such as `scenario/drain`, and `diagnosis`. They lacked the `foldPattern` of an API warning and
 * the `type` of an assumption, which are derived here from the text that those formats had.
 */
import type { AssumptionType } from '../../engine/check/model/objects/assumption.ts'
import { isMap, type JsonObject } from '../../engine/std/json-value.ts'
import { getOwn } from '../../engine/std/own.ts'

/** What differs between API warnings of one kind: the field at the start, quoted names and list indexes. */
const NAMES_IN_API_WARNING = /^\S+: |"[^"]*"|\[\d+]/g

/** By the `message` in formats 1 to 4. These texts must not follow later changes of the wording. */
const ASSUMPTION_TYPES: Readonly<Record<string, AssumptionType>> = {
  'These objects are not in the input and were assumed to exist in the cluster.': 'assumed-to-exist',
  'The dump has no object of this kind, so these were assumed to exist unchanged. Add the kind to kubectl get.':
    'kind-not-in-dump',
  'reads files outside its folder; built with --load-restrictor LoadRestrictionsNone, as Flux does':
    'reads-outside-root',
  'is encrypted with SOPS; its keys were kept and its values replaced': 'sops-encrypted',
  'These custom resources were not validated, and their operators were not simulated. Add their CRDs or a schema catalog to cluster.crds in kubefold.yaml.':
    'unvalidated-custom-resource',
}

const isAssumption = ({ topic, subject, message, place }: JsonObject): boolean =>
  typeof topic === 'string' && typeof subject === 'string' && typeof message === 'string' && isMap(place)

function migratedAssumption(assumption: JsonObject): JsonObject {
  const type = getOwn(ASSUMPTION_TYPES, String(assumption.message))
  return type ? { ...assumption, type } : assumption
}

export const isFinding = ({ severity, message, place }: JsonObject): boolean =>
  typeof severity === 'string' && typeof message === 'string' && isMap(place)

function migratedRule({ rule, lint, object }: JsonObject): string {
  // A renamed lint has its former name in `lint`, and its current name in `rule`.
  const name = rule ?? lint
  if (typeof name === 'string') return name.replace('/', '-')
  return typeof object === 'string' && object.startsWith('Check ') ? 'check' : 'manifest'
}

function migratedFinding(finding: JsonObject): JsonObject {
  const { lint, diagnosis, cause = diagnosis, ...rest } = finding
  const rule = migratedRule(finding)
  const type = isMap(cause) && typeof cause.type === 'string' ? cause.type : rule
  return {
    ...rest,
    rule,
    ...(lint !== undefined && { isLint: true }),
    ...(rule === 'api-warning' && { foldPattern: String(finding.message).replace(NAMES_IN_API_WARNING, '') }),
    cause: { type, isMasked: true },
  }
}

/** Searches the whole result, because applications, changes, searches and Checks nest their findings differently. */
export function withRulesAndCauses(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withRulesAndCauses)
  if (!isMap(value)) return value
  if (isFinding(value)) return migratedFinding(value)
  if (isAssumption(value)) return migratedAssumption(value)
  return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, withRulesAndCauses(inner)]))
}
