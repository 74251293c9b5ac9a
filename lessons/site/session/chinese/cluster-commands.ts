/** The output of `traffic`, `explain-scheduling`, `cloud`, `answer` and the commands for faults, in Chinese. */

import type { TrafficReason } from '#engine/traffic/graph.ts'
import { type Patterns, phrasebook, type Translate } from './phrasebook.ts'

const TRAFFIC_REASONS: Readonly<Record<TrafficReason, string>> = {
  'unknown-host': '域名没有对应的地址',
  'dns-unavailable': 'DNS 不可用',
  'no-backend-nodes': '没有可用的后端节点',
  'no-endpoints': '没有就绪的端点',
  'no-route': '没有通往后端的路由',
  refused: '连接被拒绝',
  unreachable: '端点不可达',
  denied: '被 NetworkPolicy 拦截',
  'proxy-down': '网格代理没有运行',
  'call-cycle': '循环调用',
  status: '返回了错误状态码',
  aborted: '容器在处理请求时停止',
  'too-many-connections': '连接数已用尽',
  hung: '容器卡死',
  'cpu-saturated': 'CPU 已饱和',
  'workers-busy': '工作线程全部繁忙',
  'slow-network': '网络缓慢',
  'slow-server': '服务器应答缓慢',
}

const SENTENCES: Patterns = {
  'usage: {}': '用法：{}',
  'Nodes: {}': '节点：{}',
  '{} powered {*}': '{}已{}',
  '{} is already powered {*}': '{}已经处于{}状态',
  '{} disconnected from {,}': '{}与{}的连接已断开',
  '{} reconnected to {,}': '{}与{}的连接已恢复',
  'answer to task {} saved': '任务{}的答案已保存',
  'With arguments, send requests to a Service, an Ingress or a Gateway in the background: {}':
    '带参数时，在后台向 Service、Ingress 或 Gateway 发送请求：{}',
  'They arrive at random, and time out after {} seconds. The rate 0/s stops them.':
    '请求随机到达，{}秒后超时。把速率设为 0/s 即可停止。',
  'Without arguments, describe the requests of the last {} seconds: the median (P50) and the 99th percentile (P99)':
    '不带参数时，统计最近{}秒的请求：延迟的中位数（P50）和第 99 百分位数（P99）、',
  'of their latency, the share that failed, and the most frequent cause.': '失败的比例，以及最常见的失败原因。',
  'No traffic is running. Start some: {}': '目前没有流量。可以这样开始发送：{}',
  'traffic: {} is not an HTTP URL. Write one such as http://web.':
    'traffic：{}不是 HTTP URL。请写成 http://web 这样的形式。',
  'traffic: {} is not a rate from 0/s to {}.': 'traffic：{}不是 0/s 到{}之间的速率。',
  'traffic: at most {} URLs can have traffic. Use one that "traffic" lists.':
    'traffic：最多只能向{}个 URL 发送流量。请使用 "traffic" 列出的 URL。',
  'traffic to {} set to {}': '发往{}的流量已设为{}',
  RATE: '速率',
  ERRORS: '错误率',
  '{}% ({}: {*})': '{}%（{}：{}）',
  "Run the scheduler's filter and score plugins for a Pod, as if it were scheduled now. Prints the reason for each":
    '假设现在调度这个 Pod，为它运行调度器的过滤插件和打分插件。先列出每个节点被过滤掉的原因，',
  'node that is filtered out, then the weighted score of each plugin for the feasible nodes. The highest total wins.':
    '再列出各插件给可行节点的加权得分。总分最高的节点胜出。',
  'explain-scheduling: Pod {} not found': 'explain-scheduling：找不到 Pod {}',
  'explain-scheduling: Pod {}: {} matches no scheduler profile': 'explain-scheduling：Pod {}的{}不匹配任何调度方案',
  'all nodes: {}': '所有节点：{}',
  Total: '总分',
  "Manage this cluster's simulated cloud provider. With a real provider, you would use its console or a":
    '管理这个集群的模拟云平台。在真实的云平台上，你会使用它的控制台，',
  'command like aws, az or gcloud.': '或者 aws、az、gcloud 之类的命令。',
  'list instances, load balancers and routes': '列出实例、负载均衡器和路由',
  'create an instance, which joins the cluster': '创建一个实例，它会加入集群',
  'stop an instance': '停止实例',
  'start a stopped instance': '启动已停止的实例',
  'delete an instance and its data': '删除实例及其数据',
  'instance created': '实例已创建',
  'instance "{}" {*}': '实例 "{}" 已{}',
  'cloud: {*} is already {*}': 'cloud：{}已经处于{}状态',
  'cloud: instance {} not found': 'cloud：找不到实例{}',
}

const PHRASES: Patterns = {
  'instance {}': '实例{}',
  on: '开机',
  off: '关机',
  started: '启动',
  stopped: '停止',
  deleted: '删除',
}

export const translateClusterCommand: Translate = phrasebook(SENTENCES, { ...PHRASES, ...TRAFFIC_REASONS })
