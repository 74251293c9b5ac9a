/** Words a step or a fault: as the label of its marker, and as the sentence of its moment. */

import { code, fullCode } from '../../../../diagnosis/text/cause-text.ts'
import type { Fault } from '../../../../search/faults/catalogue.ts'
import { ALL_REGISTRIES } from '../../../../search/faults/fault.ts'
import { type FaultKind, hasDuration } from '../../../../search/faults/kinds.ts'
import { amountText } from '../../../findings/checks/traffic-results.ts'
import type { Sentence } from '../../../model/runs/recorded-run.ts'
import { say, timeSpan, zh } from '../../causes/words/sentences.ts'
import type { StepAction } from '../../file/check-file.ts'
import { imageChangeText } from '../../file/step-text.ts'
import { claimPhrase } from '../properties/phrases.ts'

const FAULT_CLAUSES: Readonly<Record<FaultKind, (target: string) => readonly [en: string, chinese: string]>> = {
  NodeCrash: (node) => [`${node} loses power`, `${node}断电`],
  NodeDrain: (node) => [`${node} is drained`, `${node}被腾空`],
  PodDeletion: (pod) => [`${pod} is deleted`, `${pod}被删除`],
  ContainerCrash: (pod) => [`${pod} crashes`, `${pod}崩溃`],
  ContainerHang: (pod) => [`${pod} hangs`, `${pod}失去响应`],
  NetworkPartition: (nodes) => [`The link ${nodes} is cut`, `${nodes}之间的网络中断`],
  NetworkDelay: (target) => [`The network of ${target} is slow`, `${target}的网络变慢`],
  NodeIsolation: (node) => [`${node} is cut off`, `${node}与集群失联`],
  KubeletCrash: (node) => [`The kubelet of ${node} stops`, `${node}的kubelet停止运行`],
  StaleKubeletRestart: (node) => [
    `The kubelet of ${node} restarts and sees stale data`,
    `${node}的kubelet重启并读到过期数据`,
  ],
  ControllerCrash: (client) => [`${client} is down`, `${client}崩溃`],
  StaleControllerRestart: (client) => [`${client} restarts and sees stale data`, `${client}重启并读到过期数据`],
  WatchDelay: (client) => [`${client} gets no updates`, `${client}收不到更新`],
  WatchDrop: (client) => [`${client} loses its watch`, `${client}的watch连接断开`],
  RequestLoss: (client) => [`A write of ${client} is lost`, `${client}的一次写请求丢失`],
  ResponseLoss: (client) => [`A response to ${client} is lost`, `发给${client}的一次响应丢失`],
  LeaderCrash: (component) => [`The leader of ${component} crashes`, `${component}的领导者崩溃`],
  LeaderPartition: (component) => [`The leader of ${component} is cut off`, `${component}的领导者失联`],
  CloudApiOutage: () => ["The cloud provider's API is down", '云提供商的API不可用'],
  LoadBalancerDelay: () => ['New load balancers are delayed', '负载均衡器的创建被延迟'],
  InstanceDeletion: (node) => [`The machine of ${node} is deleted`, `${node}的云主机被删除`],
  DnsOutage: () => ['The cluster DNS is down', '集群DNS不可用'],
  RegistryOutage: (registry) => [`The registry ${registry} is down`, `镜像仓库${registry}不可用`],
  NodeUpgrade: () => ['The nodes are replaced one by one', '节点被逐个替换'],
  SpotReclaim: (node) => [`The spot node ${node} is reclaimed`, `竞价节点${node}被回收`],
}

function faultClause({ fault, target }: Fault): Sentence {
  if (fault === 'RegistryOutage' && target === ALL_REGISTRIES)
    return say('All registries are down', '所有镜像仓库都不可用')
  const name = fault === 'NetworkPartition' ? target.replace(' ', ' ↔ ') : target.replace(/^default\//, '')
  return say(...FAULT_CLAUSES[fault](code(name)))
}

const MAX_COMMAND_LENGTH = 110

/** Only a whole secret can be masked, so a line that would be cut or escaped keeps just its first plain words. */
function commandCode(script: string): string {
  // A step with `forEach` begins by exporting its variables.
  const [line = '', ...rest] = script
    .replace(/^export [^;]*; /, '')
    .trim()
    .split('\n')
  const isWhole = line.length <= MAX_COMMAND_LENGTH && code(line) === `\`${line}\``
  if (isWhole) return code(rest.length > 0 ? `${line.replace(/ *<<.*/, '')} …` : line)
  return code(`${/^(?:[\w/-]+ ){0,4}/.exec(line)![0]}…`)
}

export function stepLabel(step: StepAction): Sentence {
  if ('fault' in step) return faultClause(step)
  if ('run' in step) return say(commandCode(step.run), commandCode(step.run))
  if ('wait' in step) {
    const { source } = step.wait.condition
    const claim = 'root' in source && claimPhrase(source.root)
    if (claim) return say(`Wait until ${claim.en}`, `等待，直到${zh(claim)}`)
    const condition = commandCode(step.wait.condition.text)
    return say(`Wait for ${condition}`, `等待${condition}`)
  }
  if ('traffic' in step) {
    const rate = amountText(step.rate)
    return say(
      `Traffic from ${code(step.traffic)} goes to ${rate} requests a second`,
      `来自${code(step.traffic)}的流量变为每秒${rate}个请求`,
    )
  }
  const image = code(step.image)
  if (step.request || step.paths) {
    const change = fullCode(imageChangeText(step))
    return say(`${image} changes to ${change}`, `${image}的行为变为${change}`)
  }
  const time = timeSpan(step.startup ?? 0)
  return say(`${image} takes ${time.en} to start`, `${image}启动需要${zh(time)}`)
}

export function stepSentence(step: StepAction): Sentence {
  const label = stepLabel(step)
  if ('run' in step) return say(`Someone runs ${label.en}.`, `有人运行了${zh(label)}。`)
  if ('traffic' in step && step.over > 0)
    return say(`${label.en}, over ${timeSpan(step.over).en}.`, `在${zh(timeSpan(step.over))}内，${zh(label)}。`)
  const lasts =
    'fault' in step && hasDuration(step.fault) && !['NodeDrain', 'NodeUpgrade', 'SpotReclaim'].includes(step.fault)
  if (!lasts || !step.duration) return say(`${label.en}.`, `${zh(label)}。`)
  return say(`${label.en} for ${timeSpan(step.duration).en}.`, `${zh(label)}，持续${zh(timeSpan(step.duration))}。`)
}
