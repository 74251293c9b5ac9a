/** What the experiments of this folder write into steps, conditions and questions. */
import type { Pod } from '../../../api/types.generated.ts'
import type { JsonObject, JsonValue } from '../../../std/json-value.ts'
import { shellQuote } from '../../../std/shell-word.ts'
import type { RiskCondition } from '../../model/risks/risk-report.ts'
import { faultTargetOf, ownPodTest, podSelectorOf, type SubjectWorkload } from '../experiment/targets.ts'

/** A string literal of CEL. */
export const celText = (text: string): string => (/^[\w/.=,:-]*$/.test(text) ? `'${text}'` : JSON.stringify(text))

/** In CEL, the Pods `p` of the workload that are not terminating and that pass the test. */
export const podsWhere = (workload: SubjectWorkload, test = 'ready(p)'): string =>
  `pods.labelled(${celText(podSelectorOf(workload))}).filter(p, ${ownPodTest(workload)} && !has(p.metadata.deletionTimestamp) && ${test})`

/** With these fields, a fault hits this Pod of a StatefulSet or its node. The Pods of other workloads have no lasting names. */
export const replicaTargetOf = (workload: SubjectWorkload, { metadata }: Pod): JsonObject =>
  workload.kind === 'StatefulSet'
    ? {
        ...faultTargetOf(workload),
        target: `${podSelectorOf(workload)},statefulset.kubernetes.io/pod-name=${metadata.name}`,
      }
    : faultTargetOf(workload)

export const createCommand = (object: JsonObject): string =>
  `echo ${shellQuote(JSON.stringify(object))} | kubectl create -f -`

/** A question that one field of a container's image rule answers. */
export function traitQuestion(
  text: string,
  rule: JsonObject,
  field: string,
  yes: JsonValue,
): RiskCondition['question'] & {} {
  const linesWith = (value: JsonValue): string => {
    const fields = Object.entries({ match: rule.match, container: rule.container, [field]: value })
    const written = fields.flatMap(([key, one]) => (one === undefined ? [] : `${key}: ${JSON.stringify(one)}`))
    return `images:\n- {${written.join(', ')}}`
  }
  return { text, yes: linesWith(yes), no: linesWith(false) }
}
