/** Required Pod anti-affinity asks for one zone or rack per replica, and all nodes share one. */

import { ZONE_LABEL } from '../../../../engine/api/well-known-names.ts'
import type { Cause } from '../../cause.ts'
import { describePods, kubectl, patchPodSpec } from '../../commands.ts'
import { labelNode, podSpecOf } from '../../objects.ts'

const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution'

export const requiredAntiAffinity: Cause = {
  id: 'scheduling/required-anti-affinity',
  topic: 'scheduling',
  stage: 'scheduling',
  lesson: 'scheduling/where-pods-may-go',
  source: {
    title: 'Mellanox/nvidia-k8s-ipam: Use "preferred" podAntiAffinity instead of "required" for controller pod',
    url: 'https://github.com/Mellanox/nvidia-k8s-ipam/pull/28',
  },
  incident: (app, choose) => {
    const part = app[choose('tier', ['front', 'api'])]
    const { tier, name, ref } = part
    const [topologyKey, domain] = choose('topology', [
      [ZONE_LABEL, 'eu-west-1a'],
      ['example.com/rack', 'rack-12'],
    ])
    const term = { topologyKey, labelSelector: { matchLabels: { app: name } } }
    const podAntiAffinity = {
      [REQUIRED]: null,
      preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, podAffinityTerm: term }],
    }
    // The rule of a scheduled Pod also keeps other Pods out of its domain, so such a Pod blocks the corrected rollout.
    const withRule = `{.items[?(@.spec.template.spec.affinity.podAntiAffinity.${REQUIRED})].metadata.name}`
    const listFaulty = kubectl(app, `get replicasets -l app=${name} -o jsonpath='${withRule}'`)
    const deleteFaulty = kubectl(app, `delete replicasets $(${listFaulty})`)
    return {
      tier,
      touches: [`${tier}.placement`],
      symptom: 'stuck-rollout',
      before: (manifests) => {
        for (const node of app.nodes) labelNode(manifests, node, { [topologyKey]: domain })
      },
      after: (manifests) => {
        podSpecOf(manifests, tier).affinity = { podAntiAffinity: { [REQUIRED]: [term] } }
      },
      waitSeconds: 5,
      present: {
        object: part.workload,
        where: { [`spec.template.spec.affinity.podAntiAffinity.${REQUIRED}`]: 'present' },
      },
      diagnosis: [
        { command: describePods(app, part), shows: 'anti-affinity rules' },
        { command: kubectl(app, `get ${ref} -o jsonpath='{.spec.template.spec.affinity}'`), shows: topologyKey },
        { command: `kubectl get nodes -L ${topologyKey}`, shows: domain },
      ],
      fix: [`${patchPodSpec(app, part, { affinity: { podAntiAffinity } })} && ${deleteFaulty}`],
      alternatives: [patchPodSpec(app, part, { affinity: { podAntiAffinity } }), kubectl(app, `rollout undo ${ref}`)],
      shortcuts: [kubectl(app, `scale ${ref} --replicas=1`)],
      text: {
        en: {
          title: 'Pod anti-affinity that cannot be met',
          hints: [
            `List the Pods in \`${app.namespace}\`, and read the Events of one that is Pending.`,
            `Read the \`topologyKey\` in the anti-affinity of \`${name}\`. How many different values of that label do the nodes have?`,
            `All workers have \`${topologyKey}=${domain}\`. Change the rule in \`${ref}\` from required to preferred. If a Pod with the required rule is already on a node, it keeps the new Pods out, so delete its ReplicaSet too.`,
          ],
          explanation: `A release required a different value of \`${topologyKey}\` for each Pod of \`${name}\`, but all workers have the same one. Once a Pod occupied that topology domain, the scheduler had no node for the next one. The scheduler also enforces the rules of Pods that are already on a node, even against a Pod that has no such rule.`,
          prevention:
            'Required anti-affinity needs a topology domain for each replica, and one more for a rolling update that adds a Pod first. Otherwise use a preferred rule or a topology spread constraint.',
        },
        'zh-cn': {
          title: '无法满足的 Pod 反亲和性',
          hints: [
            `列出 \`${app.namespace}\` 中的 Pod，查看处于 Pending 状态的 Pod 的事件。`,
            `查看 \`${name}\` 的反亲和性（anti-affinity）中的 \`topologyKey\`。各节点的这个标签一共有几种取值？`,
            `所有工作节点都带有 \`${topologyKey}=${domain}\`。把 \`${ref}\` 中的规则从 required 改为 preferred。如果带有 required 规则的 Pod 已经在节点上，它会阻止新 Pod 调度，所以还要删除它的 ReplicaSet。`,
          ],
          explanation: `一次发布要求 \`${name}\` 的每个 Pod 所在节点的 \`${topologyKey}\` 取值各不相同，但所有工作节点的取值都一样。一旦有 Pod 占用了这个拓扑域，调度器就找不到能运行下一个 Pod 的节点。调度器还会执行节点上已有 Pod 的规则，即使待调度的 Pod 自己没有这条规则。`,
          prevention:
            '强制的反亲和性要求每个副本各有一个拓扑域，先增后减的滚动更新还要再多一个。做不到时，请使用首选规则或拓扑分布约束。',
        },
      },
    }
  },
}
