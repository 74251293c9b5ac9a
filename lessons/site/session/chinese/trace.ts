/** The output of `trace` in Chinese. Routes and rules stay as `ip route` and `iptables` print them. */
import { type Patterns, phrasebook, type Translate } from './phrasebook.ts'

const SENTENCES: Patterns = {
  'usage: {}': '用法：{}',
  'Trace a TCP connection from a Pod. Prints each interface, route and packet filter rule that the request and the':
    '跟踪从 Pod 发起的 TCP 连接，列出请求和应答经过的每个网络接口、路由和包过滤规则，',
  'reply pass, then the result. Exits with 1 if the connection fails.': '最后给出结果。如果连接失败，退出码为 1。',
  'trace: Pod {} not found': 'trace：找不到 Pod {}',
  'trace: Pod {} is not scheduled to a node': 'trace：Pod {}还没有被调度到节点',
  'trace: Pod {} cannot resolve host {}': 'trace：Pod {}无法解析主机名{}',
  'reply:': '应答：',
  route: '路由',
  '{}, encapsulating {} in {}': '{1}，其中用{3}封装着{2}',
  '{}in user space: reads the packet from {} and sends it to {} over UDP':
    '{}在用户空间从{}读取数据包，再通过 UDP 发往{}',
  '{}in user space: receives the packet on UDP port {} and writes it to {}':
    '{}在用户空间从 UDP 端口{}接收数据包，再写入{}',
  'connected: {*}': '已连接：{}',
  'closed: {*}': '端口未打开：{}',
  'rejected: {*}': '被拒绝：{}',
  'dropped: {*}': '被丢弃：{}',
  'unreachable: {*}': '不可达：{}',
  'lost: {*}': '已丢失：{}',
  'misdirected: {*}': '应答地址不符：{}',
}

const PHRASES: Patterns = {
  '{} on {}': '{2}上的{1}',
  '{} of {}': '{2}的{1}',
  'the bridge of {}': '{}的网桥',
  "the machines' network": '机器之间的网络',
  'a machine outside the cluster': '集群外的一台机器',
  'the pod is gone': '这个 Pod 已经不存在',
  'the sender does not exist': '发送方不存在',
  '{*} accepted the connection': '{}接受了连接',
  'the reply was lost: {*}': '应答丢失了，因为{}',
  '{*} answered, but the reply came from an unexpected address, {}': '{}作出了应答，但应答来自意料之外的地址{}',
  'it reached {*}, but no process listens on port {} there': '数据包到达了{}，但那里没有进程监听端口{}',
  'no host on {*} has the address {}: ARP gets no reply and times out after three seconds':
    '{}上没有主机使用地址{}，ARP 得不到应答，三秒后超时',
  '{} lost its route to {} when its eth0 went down': '{}的 eth0 关闭时，通往{}的路由也随之消失',
  'the other end of its eth0, {*}, is down': '它的 eth0 的另一端（{}）已关闭',
  '{*} is down': '{}已关闭',
  '{} does not forward the packet: {} is 0': '{}不转发这个数据包，因为{}为 0',
  '{*} drops the packet: {*}': '{}丢弃了数据包：{}',
  'the link between {} and {} is cut: the packet is dropped silently': '{}与{}之间的链路已中断，数据包被静默丢弃',
  'no machine has the address {}, which {} advertises': '没有机器使用{2}通告的地址{1}',
  '{} has no route to {}, and its default gateway drops the packet': '{}没有通往{}的路由，它的默认网关丢弃了数据包',
  'no Service rule on {} matches the packet for {}, and the default gateway drops it':
    '{}上没有 Service 规则匹配发往{}的数据包，默认网关将它丢弃',
  '{} is not routable from outside the cluster': '从集群外无法路由到{}',
  'a packet of {} bytes exceeds the MTU of {*}, which is {n}': '{}字节的数据包超过了{}的 MTU（{}）',
  '{*}: it is dropped silently': '{}，因此被静默丢弃',
  '{} is not running, so the packet is not forwarded': '{}没有运行，因此数据包没有被转发',
  'its conntrack table is full ({})': '它的连接跟踪表已满（{}）',
  'the connection to {} was refused on {} by the {*} "{}"': '到{}的连接在{}上被{} "{}" 拒绝',
  'the packet to {} was dropped on {} by the {*} "{}"': '发往{}的数据包在{}上被{} "{}" 丢弃',
  'the packet to {} was dropped on {}: {*}': '发往{}的数据包在{}上被丢弃，因为{}',
  rule: '规则',
  policy: '默认策略',
  'into {}: no rule of {} allows it': '{2}中没有规则允许它进入{1}',
  'out of {}: no rule of {} allows it': '{2}中没有规则允许它离开{1}',
  'no VXLAN device has VNI {} and UDP port {}': '没有 VNI 为{}、UDP 端口为{}的 VXLAN 设备',
  'flanneld does not listen on UDP port {}': 'flanneld 没有监听 UDP 端口{}',
  'there is no IP-in-IP device': '没有 IP-in-IP 设备',
  'its destination MAC address {} does not match': '目的 MAC 地址{}不匹配',
}

export const translateTrace: Translate = phrasebook(SENTENCES, PHRASES)
