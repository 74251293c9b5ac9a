/** The notices of simulated programs, in Chinese. A leading `{}` keeps the program's own prefix, such as `curl: `. */
import { LIMITS } from './limits.ts'
import { SUBJECTS } from './notice-subjects.ts'
import { type Patterns, phrasebook, type Translate } from './phrasebook.ts'

const SENTENCES: Patterns = {
  '{}kubefold does not model {*}': '{}kubefold 没有模拟{}',
  '{}kubefold does not model {*}; ignored': '{}kubefold 没有模拟{}，已将其忽略',
  '{}kubefold does not model {*}, so it has no effect': '{}kubefold 没有模拟{}，因此它不起作用',
  '{}kubefold does not model {*}; it has no effect': '{}kubefold 没有模拟{}，因此它不起作用',
  '{}kubefold does not model {*}: it has no effect': '{}kubefold 没有模拟{}，因此它不起作用',
  '{}kubefold does not model {*}, and assumes that it succeeds': '{}kubefold 没有模拟{}，因此假定它执行成功',
  '{}kubefold does not model {*}. Give it a result under "commands" in an image rule.':
    '{}kubefold 没有模拟{}。请在镜像规则的 "commands" 中指定它的结果。',
  '{}kubefold does not model what is in this image: {*}': '{}kubefold 没有模拟这个镜像的内容：{}',
  '{}kubefold models {*}': '{}kubefold 模拟了{}',
  '{}kubefold models only {*}': '{}kubefold 只模拟了{}',
  '{}kubefold supports only {*}': '{}kubefold 只支持{}',
  "{}kubefold's limit of {} {*} was exceeded": '{1}超出了 kubefold 的限制：{3}最多为{2}',
  "{} asks for {} Pods, and kubefold's limit is {} {*}. Scale it down.":
    '{1}需要{2}个 Pod，但在 kubefold 中，{4}最多为{3}。请将它缩容。',
  '{*} is not modelled': 'kubefold 没有模拟{}',
  '{*} are not modelled': 'kubefold 没有模拟{}',
  '{}: {*} are not modelled': '{}: kubefold 没有模拟{}',
  '{} is not modelled: {*}': 'kubefold 没有模拟{}：{}',
  '{} is not modelled, so it does not run': 'kubefold 没有模拟{}，因此它不会运行',
  '{} runs too, because the three CertificateSigningRequest controllers are modelled as one':
    '{}也会运行，因为三个 CertificateSigningRequest 控制器是合在一起模拟的',
  'jq: error: {*} is not modelled by kubefold': 'jq: error: kubefold 没有模拟{}',
  'stat: the format {} is not modelled by kubefold': 'stat: kubefold 没有模拟格式{}',
  '{} is a gawk extension that kubefold does not model': '{}是 gawk 的扩展功能，kubefold 没有模拟',
  'the third argument of match is a gawk extension that kubefold does not model':
    'match 的第三个参数是 gawk 的扩展功能，kubefold 没有模拟',
  "accumulating resources from '{}': git repositories over SSH are not modelled":
    "无法从 '{}' 读取资源：kubefold 没有模拟通过 SSH 访问的 Git 仓库",
  'the patch of webhook "{}" was not applied: kubefold does not model changes to a {}':
    'Webhook "{}" 的补丁没有生效：kubefold 没有模拟对{}的修改',
  'The kubelet allows this request, but kubefold does not model {}': 'kubelet 允许这个请求，但 kubefold 没有模拟{}',
  'kubefold calls webhooks outside the cluster only for the clients of kubefold serve':
    'kubefold 只为 "kubefold serve" 的客户端调用集群外的 Webhook',
  'kubefold models members of etcd only on control planes, not at {}':
    'kubefold 只模拟了控制平面上的 etcd 成员，不包括{}',
  '{}kubefold does not support interactive mode; pass the name as an argument':
    '{}kubefold 不支持交互模式，请把域名作为参数传入',
  '{}kubefold has only the packages {} and cri-o, not {}': '{}kubefold 只有软件包{}和 cri-o，没有{}',
  '{}in kubefold, "{}" takes no options or arguments': '{}在 kubefold 中，"{}" 不接受选项或参数',
  'kubefold can renew certificates only on a node with the cluster CA key: {} not found':
    'kubefold 只能在有集群 CA 私钥的节点上续期证书：找不到{}',
  'kubefold models a control plane only at {}, not at {*}': 'kubefold 只模拟了位于{}的控制平面，不支持{}',
  'kubefold models a control plane only at {}, and this machine has {}: {} selects the load balancer at that address':
    'kubefold 只模拟了位于{}的控制平面，而本机的地址是{}。可以用{}选择位于前一个地址的负载均衡器',
  'kubefold does not prompt for confirmation; run {}': 'kubefold 不会提示确认，请运行 "{}"',
  'kubefold saves into one file: {}': 'kubefold 只能保存为单个文件，请使用{}',
  'kubefold saves one image at a time': 'kubefold 一次只能保存一个镜像',
  'kubefold has no registry {}': 'kubefold 中没有镜像仓库{}',
  '{}kubefold\'s agnhost does not support the command "{}"': '{}kubefold 的 agnhost 不支持命令 "{}"',
  'kubefold does not wait for this command': 'kubefold 不会等待这条命令结束',
  "kubefold's model of sample-apiserver does not support {*}": 'kubefold 模拟的 sample-apiserver 不支持{}',
  'kubefold: this model of sample-apiserver keeps its objects in memory, not in etcd':
    'kubefold 模拟的 sample-apiserver 把对象保存在内存里，而不是 etcd 中',
  'The request came to port {}, but the real program probably listens only on {}.':
    '请求发到了端口{}，但真实的程序很可能只监听{}。',
  'kubefold shows the rules of {} only with -S': 'kubefold 只在使用 -S 时显示{}的规则',
  'kubefold models unloading only {}': 'kubefold 只模拟了卸载{}',
  'kubefold stores {}, but does not model its effect': 'kubefold 会保存{}，但没有模拟它的效果',
  "kubefold cannot prompt to overwrite '{}': omit -i": "kubefold 无法询问是否覆盖 '{}'，请去掉 -i",
  '{}kubefold does not prompt for a subject: pass {} or a -config file':
    '{}kubefold 不会提示输入主体，请传入{}，或用 -config 指定文件',
  'kubefold: the routes of this device return when flanneld starts. This node has no Flannel Pod to restart, so reboot it.':
    '这个设备的路由会在 flanneld 启动时恢复。这个节点上没有可以重启的 Flannel Pod，因此请重启节点。',
  'kubefold: only the name and the size of this file were imported, because it is binary or too large.':
    '这个文件是二进制文件或者太大，因此只导入了它的名称和大小。',
  'Flags that kubefold models:': 'kubefold 模拟了以下参数：',
  'kubefold runs a stand-in here, because it does not model this image':
    'kubefold 没有模拟这个镜像，因此这里运行的是替身程序（stand-in）',
  'This is a stand-in for {} in {}. kubefold does not run the real program.':
    '这是{2}中{1}的替身程序（stand-in）。kubefold 不会运行真实的程序。',
  'Write a file with "{}" and Ctrl-D at its end; change it with "sed -i".':
    '可以用 "{}" 写文件，按 Ctrl-D 结束；用 "sed -i" 修改文件。',
  'With these flags and no data, etcd would found a second cluster, which kubefold does not model. To join the existing one, list all members in --initial-cluster and set --initial-cluster-state=existing.':
    '在没有数据时使用这些参数，etcd 会另建一个集群，kubefold 没有模拟这种情况。要加入现有集群，请在 --initial-cluster 中列出所有成员，并设置 --initial-cluster-state=existing。',
  'With this data, etcd would form a cluster apart from the other members, which kubefold does not model. Stop all members, and restore each from the same snapshot, with the same --bump-revision and with all members in --initial-cluster.':
    '使用这份数据，etcd 会脱离其他成员自成集群，kubefold 没有模拟这种情况。请停止所有成员，用同一份快照和相同的 --bump-revision 逐个恢复，并在 --initial-cluster 中列出所有成员。',
}

export const translateNotice: Translate = phrasebook(SENTENCES, { ...SUBJECTS, ...LIMITS })
