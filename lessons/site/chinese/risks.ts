/** The report of `kubefold risks` about the Tea Shop, in Chinese. */
import { type Patterns, phrasebook, type Translate } from './phrasebook.ts'

const SENTENCES: Patterns = {
  'Requests: clients → {}': '请求路径：客户端 → {}',
  'Keeps data: {,}.': '保存数据的工作负载：{}。',
  'Tried {n} operations and faults on {n} workload(s), in {n} simulated run(s). Found {*}.':
    '对{2}个工作负载尝试了{1}种操作和故障，共模拟运行{3}次，发现{4}。',
  '{n}. {*} when {*}: {*}.': '{1}. {3}时，{2}：{4}。',
  '{n}. If the program can deadlock, {*} when {*}: {*}.': '{1}. 如果程序可能死锁，那么{3}时，{2}：{4}。',
  '{n}. Common safeguards are missing: {*}.': '{}. 缺少常见的保护措施：{}。',
  '- {*} when {*}: {*}.': '- {2}时，{1}：{3}。',
  'At worst, {*} when {*}.': '最坏的情况是{2}时，{1}。',
  'The same kind of cause: {,}.': '{}也有同类问题。',
  'Fix (tried): {.}': '修复（已试验）：{}',
  'Suggestion (not tried): {.}': '建议（未试验）：{}',
  'Patch for {} (tried as a whole):': '{}的补丁（已整体试验）：',
  '# A new object': '# 新的对象',
  'Show {n} more risk(s):{}': '显示其余{}项风险：{}',
  Rollout: '滚动更新',
  'Bad release': '有问题的发布',
  Scaling: '扩缩容',
  Drain: '腾空节点',
  'Node loss': '节点故障',
  'Zone loss': '可用区故障',
  Restart: '重启',
  Stall: '卡死',
  Load: '负载',
  'Cluster services': '集群服务',
  'Harmed: {*}.': '受损：{}。',
  'Survived: {*}.': '经受住了：{}。',
  'Not tested: {*}.': '未测试：{}。',
  '"Survived" allows for what a fault does by definition, such as failing the requests to a Pod that has just crashed.':
    '“经受住了”不计故障必然造成的后果，例如发往刚崩溃的 Pod 的请求失败。',
  'Your programs did not run: each container was a stand-in that behaves as the model says.':
    '你的程序并没有运行：每个容器都是按模型行事的替身程序（stand-in）。',
  'To accept a risk, add an annotation such as {} on {}.': '要接受某项风险，请在{2}上添加{1}这样的注解。',
}

const PHRASES: Patterns = {
  '{n} risk(s)': '{}项风险',
  '{n} risk(s), {n} of which depend(s) on a condition': '{}项风险，其中{}项取决于特定条件',
  'The data of {} is lost': '{}的数据会丢失',
  'The requests to a starting Pod of {} fail for {*}': '发往{}正在启动的 Pod 的请求会失败，持续{}',
  'the requests to a stopped Pod of {} may fail for {*}': '发往{}已停止的 Pod 的请求可能失败，持续{}',
  'the requests to a hung Pod of {} fail (until the hang ends)': '发往{}卡死的 Pod 的请求会一直失败，直到它恢复',
  'the hung Pod of {} is not restarted within {}': '{}卡死的 Pod 在{}内不会重启',
  'Some requests to {} fail for {*}': '发往{}的部分请求会失败，持续{}',
  'Some requests to {} may fail for {*}': '发往{}的部分请求可能失败，持续{}',
  '{*} is down for {*}': '{}会中断{}',
  '{}, which {} needs,': '{2}依赖的{1}',
  '{n} main risk(s) and {n} other(s)': '{}项主要风险和{}项其他风险',
  '{} or longer': '{}或更久',
  'a release with a wrong image is rolled back after a minute': '发布一个镜像有误的版本，并在一分钟后回滚',
  'with the strategy Recreate, it stops its only Pod before the new one is ready':
    '它使用 Recreate 策略，在新 Pod 就绪之前就停止了唯一的 Pod',
  'It cannot simply get a second replica: its {} is ReadWriteOnce.': '不能简单地增加副本：它的{}是 ReadWriteOnce。',
  'a moment': '片刻',
  'the Pod of {} is replaced': '{}的 Pod 被替换',
  'a release that never listens is rolled back after a minute': '发布一个始终不监听端口的版本，并在一分钟后回滚',
  'a node fails': '节点发生故障',
  'a node is drained': '腾空节点',
  'a Pod hangs': 'Pod 卡死',
  'the scheduler has put all replicas on one node, and it fails': '所有副本都被调度到同一个节点，而该节点发生故障',
  'several nodes are drained at once': '多个节点一起被腾空',
  'the nodes are upgraded': '升级节点',
  '{} is rolled out': '{}更新',
  'it has no volume for its data': '它没有保存数据的卷',
  'it has no readinessProbe, so a Pod that does not answer still gets requests':
    '它没有 readinessProbe，因此不应答的 Pod 仍会收到请求',
  'it has no rule that keeps its replicas spread over nodes': '它没有让副本分散到不同节点的规则',
  'it has no PodDisruptionBudget that keeps a replica running': '它没有能保住一个副本的 PodDisruptionBudget',
  '{} has no preStop hook, so it stops while requests still arrive':
    '{}没有 preStop 钩子，因此在仍有请求到达时就停止了',
  'no probe of {} notices that the container {} hangs': '{}没有探针能发现容器{}卡死',
  'the cause is unknown': '原因不明',
  '{,} has {,}': '{}{}',
  '{,} have {,}': '{}{}',
  '{,} has {,}; {*}': '{}{}；{}',
  '{,} have {,}; {*}': '{}{}；{}',
  it: '它',
  'a single replica': '只有一个副本',
  'no {}Probe': '没有{}Probe',
  'no effective spreading over nodes': '没有有效地分散到不同节点',
  'no effective PodDisruptionBudget': '没有有效的 PodDisruptionBudget',
  'no sufficient preStop hook': '没有足够长的 preStop 钩子',
  'Put {} on a PersistentVolumeClaim.': '把{}放到 PersistentVolumeClaim 上。',
  'Check the directory, and choose a size and a StorageClass.': '请核对目录，并选择容量和 StorageClass。',
  'The change restarts the Pods with an empty directory, so back up their data first.':
    '这项改动会让 Pod 以空目录重启，因此请先备份数据。',
  'It needs your decision, so --fix does not write it.': '这需要由你决定，因此 --fix 不会写入。',
  'Give container {} a readinessProbe on port {n}.': '给容器{}添加检查端口{}的 readinessProbe。',
  'A probe that only connects does not notice a program that hangs, so give it an HTTP path of the program if there is one.':
    '只建立连接的探针发现不了程序卡死，因此如果程序有 HTTP 路径，请让探针请求它。',
  'Give {} a standby that can take over, or let its clients work without it.':
    '给{}配备能够接管的备用实例，或者让客户端在没有它时也能工作。',
  'It cannot simply get a second replica: container {} keeps data in {}, which replicas would not share.':
    '不能简单地增加副本：容器{}把数据保存在{}，副本之间不会共享这些数据。',
  'Prefer different nodes for its replicas.': '让它的副本优先使用不同的节点。',
  "The trial trusts this preference, but the scheduler's other preferences can outweigh it.":
    '试验假定这项偏好会生效，但调度器的其他偏好可能压过它。',
  'Only DoNotSchedule enforces it.': '只有 DoNotSchedule 才会强制执行。',
  'Add a PodDisruptionBudget with {}.': '添加一个设置了{}的 PodDisruptionBudget。',
  'Give container {} a preStop sleep of {}.': '让容器{}在 preStop 中休眠{}。',
  'The sleep action needs Kubernetes 1.30 or later.': 'sleep 动作需要 Kubernetes 1.30 或更高版本。',
  'To see what happens to {}, add {} and play the experiment.': '要查看{}发生了什么，请加上{}并回放实验。',
  'Let a probe of {} send a request, with httpGet or grpc.': '让{}的探针用 httpGet 或 grpc 发送请求。',
  'Give {} a livenessProbe that sends a request to a path that calls nothing.':
    '给{}添加 livenessProbe，让它请求一个不调用其他服务的路径。',
  '{*}. Not tested: {*}': '{}。未测试：{}',
  '{*}. Survived: {*}': '{}。经受住了：{}',
  '{*} (it has one replica, and may not be able to run two)': '{}（它只有一个副本，而且未必能运行两个）',
  '{*} (neither the manifests nor kubefold.yaml mention zones)': '{}（清单和 kubefold.yaml 都没有提到可用区）',
  '{*} (it is not known whether the program can deadlock)': '{}（不知道程序是否可能死锁）',
  '{*} (assuming that {} usually uses {} of CPU; memory use was not tested)':
    '{}（假定{}通常使用{}的 CPU，没有测试内存用量）',
  '{*} (requests cost nothing in the model of its program)': '{}（在它的程序模型中，请求没有开销）',
  '{*} (a Pod loses its data, and it is not known whether the program can get it back)':
    '{}（Pod 会丢失数据，不知道程序能否找回）',
}

export const translateRisks: Translate = phrasebook(SENTENCES, PHRASES)
