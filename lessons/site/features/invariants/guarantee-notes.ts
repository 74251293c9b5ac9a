/** What the course adds to each guarantee of engine/properties, by its name. A test finds a missing entry. */

interface GuaranteeNote {
  /** The lessons that teach it, by the last part of their URL. */
  readonly lessons: readonly string[]
  readonly chinese: readonly [description: string, because: string]
}

export const GUARANTEE_NOTES: Readonly<Record<string, GuaranteeNote>> = {
  'every running node is Ready': {
    lessons: ['broken-nodes', 'kubeadm', 'upgrades'],
    chinese: ['每个运行中的节点都处于 Ready 状态', 'kubelet 会重新续租，污点随之移除'],
  },
  'no namespace stays Terminating': {
    lessons: ['names-and-labels', 'owners-and-finalizers'],
    chinese: ['没有命名空间停留在 Terminating 状态', '其中的对象删除后，Finalizer 就会被移除'],
  },
  'a machine never runs two containers of one name for a Pod': {
    lessons: ['life-and-death', 'several-containers', 'interfaces'],
    chinese: ['一台机器不会为同一个 Pod 运行两个同名容器', '第二个容器会发现端口和文件已被占用'],
  },
  'no containers keep running for a deleted Pod': {
    lessons: ['life-and-death', 'interfaces'],
    chinese: ['已删除的 Pod 不会留下运行中的容器', '遗留的容器将永远不会被停止'],
  },
  'a kubelet allocates resources only for its active Pods': {
    lessons: ['resources'],
    chinese: ['kubelet 只为活动的 Pod 分配资源', '泄漏的资源会阻碍后来的 Pod'],
  },
  'a Service with ready Pods is reachable from every node': {
    lessons: ['services', 'kube-proxy', 'flannel', 'broken-paths'],
    chinese: ['有就绪 Pod 的 Service 可以从每个节点访问', 'EndpointSlice、kube-proxy 规则和路由必须收敛'],
  },
  'CPU requests on a node never exceed its allocatable CPU': {
    lessons: ['resources', 'inside-the-scheduler'],
    chinese: ['节点上的 CPU 请求总量不超过其可分配量', '请求是有保障的，所以调度器不能超额分配'],
  },
  'no node runs more Pods than it allows': {
    lessons: ['inside-the-scheduler'],
    chinese: ['节点运行的 Pod 不超过其上限', '每个 Pod 都需要一个 IP 地址和 kubelet 的一个 maxPods 名额'],
  },
  'a Pod with a running container has a node and an address': {
    lessons: ['your-first-pod', 'pod-network'],
    chinese: ['有容器在运行的 Pod 一定有节点和地址', '容器总要在某处运行，而且其他 Pod 必须能访问它'],
  },
  'a Pod is ready only while it runs': {
    lessons: ['probes', 'broken-workloads'],
    chinese: ['Pod 只有在运行时才会就绪', '就绪意味着现在可以向它发送流量'],
  },
  'a Pod is in one of its four phases': {
    lessons: ['your-first-pod', 'life-and-death'],
    chinese: ['Pod 处于四个阶段之一', 'kubelet 多年前就不再报告 Unknown'],
  },
  'no two Pods on the Pod network have the same IP address': {
    lessons: ['pod-network', 'flannel', 'calico'],
    chinese: ['Pod 网络中没有两个 Pod 的 IP 地址相同', 'IPAM 先释放地址，然后才会重用'],
  },
  'no Pod stays Terminating': {
    lessons: ['life-and-death', 'owners-and-finalizers'],
    chinese: ['没有 Pod 停留在 Terminating 状态', '宽限期过后，kubelet 会移除没有 Finalizer 的 Pod'],
  },
  'no two Services have the same cluster IP': {
    lessons: ['services', 'kube-proxy'],
    chinese: ['没有两个 Service 的集群 IP 相同', 'kube-proxy 只能把一个集群 IP 路由到一个 Service'],
  },
  'no two Services have the same node port': {
    lessons: ['services', 'kube-proxy'],
    chinese: ['没有两个 Service 的节点端口相同', 'kube-proxy 只能把一个节点端口路由到一个 Service'],
  },
  'in a cloud every Service of type LoadBalancer has an address': {
    lessons: ['cloud-controller-manager'],
    chinese: ['在云上，每个 LoadBalancer 类型的 Service 都有地址', '没有地址，外部客户端就无法连接'],
  },
  'no load balancer outlives its Service': {
    lessons: ['cloud-controller-manager'],
    chinese: ['Service 删除后不会留下负载均衡器', '遗留的负载均衡器会产生费用'],
  },
  'no two PVCs are bound to the same PersistentVolume': {
    lessons: ['volumes-and-claims'],
    chinese: ['没有两个 PVC 绑定到同一个 PersistentVolume', '两个互不协调的写入者会损坏卷'],
  },
  'a ReadWriteOnce volume is attached to at most one node': {
    lessons: ['volumes-and-claims', 'classes-and-recovery'],
    chinese: ['ReadWriteOnce 卷最多挂接到一个节点', '在两个节点上挂载同一个文件系统会损坏它'],
  },
  'no PersistentVolume with reclaim policy Delete outlives its claim': {
    lessons: ['classes-and-recovery'],
    chinese: ['回收策略为 Delete 的 PersistentVolume 会随其申领一起删除', '遗留的磁盘会产生费用'],
  },
  'readyReplicas of a ReplicaSet never exceeds replicas': {
    lessons: ['deployments', 'rollouts'],
    chinese: ['ReplicaSet 的 readyReplicas 不超过 replicas', '否则滚动更新会缩减仍在处理流量的 Pod'],
  },
  'a ReplicaSet has not observed a generation that does not exist yet': {
    lessons: ['reconcile-loop'],
    chinese: ['ReplicaSet 不会观察到尚不存在的 generation', 'observedGeneration 指明状态描述的是哪一版规约'],
  },
  'every ReplicaSet has its desired number of Pods, as far as its quota allows': {
    lessons: ['what-is-kubernetes', 'reconcile-loop', 'deployments', 'life-of-an-apply', 'always-never-eventually'],
    chinese: ['只要配额允许，每个 ReplicaSet 都有期望数量的 Pod', '故障停止后，集群必须收敛到期望状态'],
  },
  'every DaemonSet has one Pod on each eligible node, and none elsewhere': {
    lessons: ['daemonsets-and-static-pods'],
    chinese: [
      '每个 DaemonSet 在每个符合条件的节点上各有一个 Pod，在其他节点上没有',
      '每个节点都需要守护进程，例如日志收集器或网络插件',
    ],
  },
  'every StatefulSet whose Pods are available has exactly its desired ordinals': {
    lessons: ['statefulsets'],
    chinese: ['Pod 可用的 StatefulSet 恰好拥有期望的序号', '成员缺失或多余都可能让集群化应用失去法定人数'],
  },
  'every StatefulSet completes its rollout: all Pods are updated and available': {
    lessons: ['statefulsets'],
    chinese: [
      '每个 StatefulSet 都会完成滚动更新：所有 Pod 已更新且可用',
      '无论在哪个节点上运行，每个 Pod 都必须取回自己的卷',
    ],
  },
  'status.succeeded of a Job never exceeds spec.completions': {
    lessons: ['jobs-and-cronjobs', 'always-never-eventually'],
    chinese: ['Job 的 status.succeeded 不超过 spec.completions', '即使控制器崩溃，每个 Pod 也只计数一次'],
  },
  'every Job finishes, unless it is suspended': {
    lessons: ['jobs-and-cronjobs', 'always-never-eventually'],
    chinese: ['每个未挂起的 Job 都会结束', '丢失的 Pod 会被替换，直到 Job 完成或达到 backoffLimit'],
  },
  'no terminated Pod keeps the finalizer of its Job': {
    lessons: ['jobs-and-cronjobs'],
    chinese: ['已终止的 Pod 不会保留其 Job 的 Finalizer', '否则该 Pod 及其命名空间永远无法删除'],
  },
  'disruptionsAllowed of a PodDisruptionBudget never exceeds currentHealthy minus desiredHealthy': {
    lessons: ['priority-and-disruption', 'upgrades'],
    chinese: [
      'PodDisruptionBudget 的 disruptionsAllowed 不超过 currentHealthy 减去 desiredHealthy',
      '腾空节点时会驱逐这么多 Pod',
    ],
  },
  'every PodDisruptionBudget counts exactly its healthy Pods': {
    lessons: ['priority-and-disruption'],
    chinese: ['每个 PodDisruptionBudget 都准确统计其健康的 Pod', '计数过低会阻塞腾空，过高则会让腾空造成服务中断'],
  },
  'availableReplicas of a Deployment never exceeds replicas': {
    lessons: ['deployments'],
    chinese: ['Deployment 的 availableReplicas 不超过 replicas', '可用的 Pod 是全部 Pod 的子集'],
  },
  'a Deployment has not observed a generation that does not exist yet': {
    lessons: ['rollouts', 'apply'],
    chinese: ['Deployment 不会观察到尚不存在的 generation', 'kubectl rollout status 依赖这个值'],
  },
  'every Deployment completes its rollout: all Pods are updated and available': {
    lessons: ['deployments', 'rollouts', 'canary', 'broken-workloads', 'write-the-grader'],
    chinese: ['每个 Deployment 都会完成滚动更新：所有 Pod 已更新且可用', '故障停止后，集群必须收敛到期望状态'],
  },
  'an EndpointSlice has at most 100 endpoints and no duplicates': {
    lessons: ['services'],
    chinese: ['一个 EndpointSlice 最多有 100 个端点，且没有重复', '切片较小，分发更新的开销才低'],
  },
  'the ready endpoints of every Service with a selector are exactly its ready Pods': {
    lessons: ['services', 'probes', 'canary', 'broken-paths'],
    chinese: ['每个带选择算符的 Service，其就绪端点恰好是它就绪的 Pod', '流量只能到达就绪的 Pod'],
  },
  'no EndpointSlice outlives its Service': {
    lessons: ['services'],
    chinese: ['Service 删除后不会留下 EndpointSlice', '过时的端点会把流量引向错误的地方'],
  },
  'every CronJob starts the Job that is due, unless it is suspended or its concurrencyPolicy forbids it': {
    lessons: ['jobs-and-cronjobs'],
    chinese: [
      '每个 CronJob 都会启动到期的 Job，除非它已挂起或 concurrencyPolicy 不允许',
      '控制器会补上最近一次错过的调度',
    ],
  },
  'a CronJob lists only running Jobs as active, and keeps to its history limit': {
    lessons: ['jobs-and-cronjobs'],
    chinese: [
      'CronJob 只把运行中的 Job 列为活动，并遵守历史记录上限',
      'concurrencyPolicy 为 Forbid 时，过时的条目会阻塞之后所有的 Job',
    ],
  },
  'an autoscaled Deployment has between minReplicas and maxReplicas, unless it is scaled to zero': {
    lessons: ['autoscaling'],
    chinese: [
      '自动扩缩的 Deployment 的副本数介于 minReplicas 和 maxReplicas 之间，除非已缩容到零',
      '即使没有指标，自动扩缩器也会执行上下限',
    ],
  },
  'every ResourceQuota reports the number of Pods that exist': {
    lessons: ['quotas'],
    chinese: ['每个 ResourceQuota 都报告实际存在的 Pod 数', '永不释放的用量会阻碍新的 Pod'],
  },
  'Pods can connect to each other exactly as their NetworkPolicies allow': {
    lessons: ['network-policies', 'calico'],
    chinese: [
      'Pod 之间的连通性与 NetworkPolicy 所允许的完全一致',
      '每个节点上的代理必须跟上策略、标签和 Pod 地址的变化',
    ],
  },
  'no Pod stays Pending while a node has room for it, or runs Pods of lower priority in its place': {
    lessons: ['inside-the-scheduler', 'where-pods-may-go', 'priority-and-disruption'],
    chinese: [
      '只要有节点容得下，或其位置被优先级更低的 Pod 占用，Pod 就不会停留在 Pending 状态',
      '调度器会重试无法调度的 Pod，并为它们抢占',
    ],
  },
  'no object outlives its owners, and every cascading deletion completes': {
    lessons: ['owners-and-finalizers', 'write-an-operator', 'test-a-controller'],
    chinese: ['属主删除后不会留下依赖对象，每次级联删除都会完成', '遗留的依赖对象会继续占用资源'],
  },
}
