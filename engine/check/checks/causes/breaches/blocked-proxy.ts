/**
 * Names the NetworkPolicy that drops the connections of an Ingress or Gateway controller which is not in the user's files. For example, a
 * policy lets only the Pods of its own namespace reach `web`, so every request through the Ingress of `web` fails.
 *
 * `engine/diagnosis/` cannot find this cause, because it follows a request only through controllers that run as Pods. The cause proposes no
 * change to the manifests, because the controller's namespace is not known.
 */
import type { World } from '../../../../cluster/world.ts'
import { blockedBackendOf } from '../../../../conditions/connections/isolated-backends.ts'
import { titleCode } from '../../../../diagnosis/causes/outages/wording.ts'
import type { TrafficSource } from '../../../../traffic/settings.ts'
import type { RunCause } from '../../../model/runs/run-cause.ts'
import { causeFrom, fieldOf } from '../words/causes.ts'
import { objectsTitled } from '../words/requests.ts'

export function blockedProxyCause(world: World, sources: readonly TrafficSource[]): RunCause | undefined {
  const backend = sources.map((source) => blockedBackendOf(world, source)).find(Boolean)
  if (!backend) return undefined
  const policy = titleCode(backend.policies[0]!)
  const proxy = titleCode(backend.proxy)
  const server = titleCode(backend.workload)
  const [stored] = objectsTitled(world, backend.policies)
  return causeFrom('policy-blocks-connection', stored && fieldOf(stored, 'spec', 'ingress'), [
    `${policy} isolates ${server}, and no rule admits another namespace to its port, so the controller of ${proxy} cannot connect.`,
    "Add a rule for the Pod's port, with a `namespaceSelector` for the controller's namespace.",
    `${policy}隔离了${server}，且没有规则允许其他命名空间访问其端口，因此${proxy}的控制器无法连接。`,
    '为Pod的端口添加一条规则，并用`namespaceSelector`选择控制器所在的命名空间。',
  ])
}
