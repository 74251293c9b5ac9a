/** A topology spread constraint counts a zone whose only node is reserved for the database. */

import { ZONE_LABEL } from '../../../../engine/api/well-known-names.ts'
import { type Cause, isBefore } from '../../cause.ts'
import { describePods, patchPodSpec } from '../../commands.ts'
import { labelNode, podSpecOf } from '../../objects.ts'

export const spreadOverTaintedZone: Cause = {
  id: 'scheduling/spread-over-tainted-zone',
  topic: 'scheduling',
  stage: 'scheduling',
  requires: ['node-pool'],
  lesson: 'scheduling/where-pods-may-go',
  source: {
    title:
      'kubernetes/kubernetes: topologySpreadConstraints with DoNotSchedule and bad AZ leads to 7/9 pending in that AZ',
    url: 'https://github.com/kubernetes/kubernetes/issues/116978',
  },
  incident: (app, choose) => {
    const part = app[choose('tier', ['front', 'api'])]
    const { tier, name, ref } = part
    const [zone, dbZone] = choose('zones', [
      ['eu-west-1a', 'eu-west-1b'],
      ['us-east-2c', 'us-east-2a'],
    ])
    const constraint = `spec.template.spec.topologySpreadConstraints[topologyKey=${ZONE_LABEL}]`
    const change = (fields: object): string =>
      patchPodSpec(app, part, { topologySpreadConstraints: [{ topologyKey: ZONE_LABEL, ...fields }] })
    return {
      tier,
      touches: [`${tier}.placement`, app.dbNode],
      // With no old Pod left, the first new Pod may fit. If that one never gets ready, no Pod is ever Pending.
      conflictsWith: (earlier, later) =>
        earlier.some(({ restart }) => restart?.includes(tier)) &&
        later.some((other) => (other.tier ?? tier) === tier && isBefore(other.cause.stage, 'ingress')),
      symptom: 'stuck-rollout',
      before: (manifests) => {
        for (const node of app.nodes) labelNode(manifests, node, { [ZONE_LABEL]: node === app.dbNode ? dbZone : zone })
      },
      after: (manifests) => {
        const labelSelector = { matchLabels: { app: name } }
        podSpecOf(manifests, tier).topologySpreadConstraints!.push({
          maxSkew: 1,
          topologyKey: ZONE_LABEL,
          whenUnsatisfiable: 'DoNotSchedule',
          labelSelector,
        })
      },
      waitSeconds: 5,
      present: {
        object: part.workload,
        where: { [`${constraint}.whenUnsatisfiable`]: 'DoNotSchedule', [`${constraint}.nodeTaintsPolicy`]: 'absent' },
      },
      diagnosis: [
        { command: describePods(app, part), shows: "didn't match pod topology spread constraints" },
        { command: `kubectl get nodes -L ${ZONE_LABEL}`, shows: dbZone },
        { command: `kubectl describe node ${app.dbNode}`, shows: 'dedicated=database:NoSchedule' },
      ],
      fix: [change({ nodeTaintsPolicy: 'Honor' })],
      alternatives: [change({ whenUnsatisfiable: 'ScheduleAnyway' })],
      shortcuts: [patchPodSpec(app, part, { tolerations: [{ key: 'dedicated', operator: 'Exists' }] })],
      text: {
        en: {
          title: 'A topology spread constraint that counts an unusable zone',
          hints: [
            `List the Pods in \`${app.namespace}\`, and read the Events of one that is Pending.`,
            `\`${name}\` must be spread evenly over the zones. Which nodes are in each zone, and can the Pod run on them?`,
            `The only node in \`${dbZone}\` is reserved. In the zone constraint of \`${ref}\`, set \`nodeTaintsPolicy: Honor\` or \`whenUnsatisfiable: ScheduleAnyway\`.`,
          ],
          explanation: `A release required \`${name}\` to be spread over the zones with \`maxSkew: 1\`. By default the scheduler also counts zones whose nodes have a taint that the Pod does not tolerate. \`${dbZone}\` has only the reserved node of the database and stayed at zero Pods, so \`${zone}\` could hold no more than one.`,
          prevention:
            'With `DoNotSchedule`, set `nodeTaintsPolicy: Honor`, and check that every zone has capacity for the workload.',
        },
        'zh-cn': {
          title: '拓扑分布约束计入了无法使用的可用区',
          hints: [
            `列出 \`${app.namespace}\` 中的 Pod，查看处于 Pending 状态的 Pod 的事件。`,
            `\`${name}\` 必须均匀分布在各可用区。每个可用区有哪些节点？Pod 能在这些节点上运行吗？`,
            `\`${dbZone}\` 中唯一的节点是专用节点。在 \`${ref}\` 的可用区约束中设置 \`nodeTaintsPolicy: Honor\` 或 \`whenUnsatisfiable: ScheduleAnyway\`。`,
          ],
          explanation: `一次发布要求 \`${name}\` 以 \`maxSkew: 1\` 分布到各可用区。默认情况下，即使某个可用区的节点带有 Pod 不容忍的污点（taint），调度器也会把它计算在内。\`${dbZone}\` 只有数据库的专用节点，Pod 数始终为零，所以 \`${zone}\` 最多只能容纳一个 Pod。`,
          prevention:
            '使用 `DoNotSchedule` 时请设置 `nodeTaintsPolicy: Honor`，并确认每个可用区都有容量运行该工作负载。',
        },
      },
    }
  },
}
