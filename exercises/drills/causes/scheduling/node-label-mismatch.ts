/** A nodeSelector or a required node affinity asks for a label value that no node has. */
import { INSTANCE_TYPE_LABEL } from '../../../../engine/api/well-known-names.ts'
import type { Cause } from '../../cause.ts'
import { describePods, kubectl, patchPodSpec } from '../../commands.ts'
import type { PodSpec } from '../../manifest-types.ts'
import { labelNode, podSpecOf } from '../../objects.ts'

const LABELS = [
  ['node-pool', 'general', 'general-purpose'],
  ['disktype', 'ssd', 'SSD'],
  [INSTANCE_TYPE_LABEL, 'm6i.large', 'm5.large'],
] as const

const AFFINITY_VALUE =
  'affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchExpressions[0].values[0]'

export const nodeLabelMismatch: Cause = {
  id: 'scheduling/node-label-mismatch',
  topic: 'scheduling',
  stage: 'scheduling',
  lesson: 'scheduling/where-pods-may-go',
  source: {
    title: 'awslabs/ai-on-eks: update nodeselector to match current labels from karpenter nodepools',
    url: 'https://github.com/awslabs/ai-on-eks/pull/112',
  },
  incident: (app, choose) => {
    const part = app[choose('tier', ['front', 'api'])]
    const { tier, name, ref } = part
    const [key, right, wrong] = choose('label', LABELS)
    const field = choose('field', ['nodeSelector', 'affinity'])
    const placement = (value: string): Partial<PodSpec> => {
      if (field === 'nodeSelector') return { nodeSelector: { [key]: value } }
      const nodeSelectorTerms = [{ matchExpressions: [{ key, operator: 'In' as const, values: [value] }] }]
      return { affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } } } }
    }
    const path = field === 'nodeSelector' ? `nodeSelector["${key}"]` : AFFINITY_VALUE
    return {
      tier,
      touches: [`${tier}.placement`],
      symptom: 'stuck-rollout',
      before: (manifests) => {
        for (const node of app.workers) labelNode(manifests, node, { [key]: right })
      },
      after: (manifests) => {
        Object.assign(podSpecOf(manifests, tier), placement(wrong))
      },
      waitSeconds: 5,
      present: {
        all: [
          { object: part.workload, where: { [`spec.template.spec.${path}`]: wrong } },
          { absent: { resource: 'nodes', labels: { [key]: wrong } } },
        ],
      },
      diagnosis: [
        { command: describePods(app, part), shows: "didn't match Pod's node affinity/selector" },
        { command: kubectl(app, `get ${ref} -o jsonpath='{.spec.template.spec.${field}}'`), shows: wrong },
        { command: 'kubectl get nodes --show-labels', shows: `${key}=${right}` },
      ],
      fix: [patchPodSpec(app, part, placement(right))],
      alternatives: [kubectl(app, `rollout undo ${ref}`)],
      shortcuts: [
        patchPodSpec(app, part, { [field]: null, nodeName: app.workers[0] }),
        `kubectl label nodes ${app.workers.join(' ')} ${key}=${wrong} --overwrite`,
      ],
      text: {
        en: {
          title: 'A node label that no node has',
          hints: [
            `List the Pods in \`${app.namespace}\`, and read the Events of one that is Pending.`,
            `Compare the \`${field}\` of \`${name}\` with the labels of the nodes.`,
            `The workers have the label \`${key}=${right}\`. Use that value in \`${ref}\`.`,
          ],
          explanation: `A release restricted \`${name}\` to nodes with \`${key}=${wrong}\`, but the workers have \`${key}=${right}\`. Label values must match exactly, so the scheduler rejected every node, and the Deployment kept its old Pods.`,
          prevention:
            'Define node labels and the selectors that use them in one place. Use preferred node affinity where a Pod can also run elsewhere.',
        },
        'zh-cn': {
          title: '没有任何节点带有所需的标签',
          hints: [
            `列出 \`${app.namespace}\` 中的 Pod，查看处于 Pending 状态的 Pod 的事件。`,
            `把 \`${name}\` 的 \`${field}\` 与节点的标签对比一下。`,
            `工作节点的标签是 \`${key}=${right}\`。在 \`${ref}\` 中使用这个值。`,
          ],
          explanation: `一次发布把 \`${name}\` 限定在带有 \`${key}=${wrong}\` 的节点上，但工作节点的标签是 \`${key}=${right}\`。标签值必须完全一致，所以调度器排除了所有节点，Deployment 保留了旧 Pod。`,
          prevention:
            '在同一处定义节点标签和使用它们的选择算符。如果 Pod 也能在其他节点上运行，就使用首选的节点亲和性（node affinity）。',
        },
      },
    }
  },
}
