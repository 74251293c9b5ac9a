/** The prose of the home page, in English and Chinese. */

/** Counted when the site is built. */
export interface Counts {
  readonly lessons: number
  readonly figures: number
  readonly stages: number
  readonly causes: number
  readonly reviewTasks: number
}

interface Section {
  readonly title: string
  readonly text: string
  /** Labels by page id. */
  readonly links: Readonly<Record<string, string>>
}

interface Tool extends Section {
  readonly command: string
}

/** The names of the figures that the page invites to. */
export const FEATURED_FIGURES = ['bad-release', 'lost-zone', 'vxlan-tunnel', 'leader-election'] as const

export type FeaturedFigure = (typeof FEATURED_FIGURES)[number]

const EN = {
  title: 'Learn Kubernetes on a cluster in your browser',
  lead: ({ lessons }: Counts) =>
    `${lessons} lessons take you from your first Pod to operating etcd, on a simulated cluster that you can break, fix and rewind.`,
  note: 'You need no account and install nothing.',
  start: 'Start learning',
  continue: 'Continue: ',
  placement: 'Take the placement test',
  skills: 'See your skills',
  method: 'How you learn here',
  captions: [
    'You deploy a shop with kubectl, and see the page that its customers get.',
    'You stop its database. The web Pods still run, but the customers get an error.',
  ],
  steps: ({ figures, stages, causes, reviewTasks }: Counts): readonly Section[] => [
    {
      title: 'See it happen',
      text: `Each of the ${figures} figures runs a cluster. Change one setting, and watch what happens to the Pods and the requests.`,
      links: { 'workloads/rollouts': 'Watch a rollout' },
    },
    {
      title: 'Type it yourself',
      text: 'Run kubectl in a terminal beside the text. An exercise grades the state of your cluster, and tells you what is still missing.',
      links: { playground: 'Open an empty cluster' },
    },
    {
      title: 'Take a shop to production',
      text: `In ${stages} stages, you move a small shop to Kubernetes and make it survive a broken release, a drained node and a lost zone.`,
      links: { project: 'See the project', checks: 'Test a promise of your own' },
    },
    {
      title: 'Find the fault',
      text: `A drill generates an incident from ${causes} possible causes. You get the alert and a terminal, and afterwards a post-mortem.`,
      links: { drills: 'Try a drill' },
    },
    {
      title: 'Remember it',
      text: `A five-minute review brings back what you have studied when it is due, from ${reviewTasks} small tasks.`,
      links: { review: 'Review', skills: 'Your skills' },
    },
    {
      title: 'Prepare for an exam',
      text: 'Follow a study path for the CKA, CKAD or CKS, and finish with a timed practice exam.',
      links: { 'study-paths': 'Choose a study path' },
    },
  ],
  repair: 'Learn to repair it',
  featured: 'Begin with a question',
  questions: {
    'bad-release': 'What if the new version never answers?',
    'lost-zone': 'Does your application survive the loss of a zone?',
    'vxlan-tunnel': 'How does a packet reach a Pod on another node?',
    'leader-election': 'How does etcd elect a leader?',
  } as Readonly<Record<FeaturedFigure, string>>,
  course: 'The course',
  solved: (total: number) =>
    ` of ${total} exercises, promises and exams completed. Your progress stays in this browser.`,
  minutes: (count: number) => `${count} min`,
  atWork: 'The same cluster at work',
  tools: [
    {
      title: 'Check a change',
      text: 'Apply a change as Helm, Flux, Argo CD or kubectl would, and find rejected upgrades, outages and data loss before you merge it.',
      command: 'kubefold check . --base main',
      links: { 'docs/tutorial-application': 'Start with a folder', 'docs/changes': 'Check a change' },
    },
    {
      title: 'Test against a cluster',
      text: 'Point kubectl, Helm or your operator at a simulated cluster, or control its clock and inject faults from a TypeScript test.',
      command: 'kubefold serve',
      links: { 'docs/serve': 'Serve a cluster', 'docs/library': 'Use the library' },
    },
    {
      title: 'Teach with it',
      text: 'Put a live cluster with a graded exercise into your own pages, and grade a class.',
      command: 'kubefold exercise new scale',
      links: { 'docs/tutorial-teaching': 'Write an exercise' },
    },
  ] as readonly Tool[],
}

const ZH_CN: typeof EN = {
  title: '在浏览器里动手学 Kubernetes',
  lead: ({ lessons }) =>
    `${lessons} 节课，从第一个 Pod 讲到 etcd 运维。你可以在模拟集群上制造故障、动手修复，还能回退重来。`,
  note: '无需账号，无需安装。',
  start: '从第一课开始',
  continue: '继续学习：',
  placement: '参加分级测试',
  skills: '查看技能图谱',
  method: '在这里怎么学',
  captions: [
    '用 kubectl 部署一家网店，就能看到顾客打开的页面。',
    '停掉数据库后，web 的 Pod 仍在运行，顾客看到的却是错误页面。',
  ],
  steps: ({ figures, stages, causes, reviewTasks }) => [
    {
      title: '亲眼观察',
      text: `${figures} 张图示，每一张都运行着一个集群。改动一项设置，看看 Pod 和请求会怎样。`,
      links: { 'workloads/rollouts': '观察一次滚动更新' },
    },
    {
      title: '亲手输入',
      text: '在课文旁边的终端里运行 kubectl。练习按集群的状态评分，并告诉你还差什么。',
      links: { playground: '打开一个空集群' },
    },
    {
      title: '让网店上线',
      text: `分 ${stages} 个阶段把一家小网店迁移到 Kubernetes，让它经受住发布失败、节点腾空和可用区故障。`,
      links: { project: '查看实战项目', checks: '检验你自己的承诺' },
    },
    {
      title: '排查故障',
      text: `故障演练从 ${causes} 种可能的原因中生成一起故障。你会得到一条告警和一个终端，结束后还有复盘。`,
      links: { drills: '试一次故障演练' },
    },
    {
      title: '记住所学',
      text: `学过的内容到期后，会出现在五分钟的复习里。复习题共有 ${reviewTasks} 道。`,
      links: { review: '复习', skills: '技能图谱' },
    },
    {
      title: '准备考试',
      text: '按 CKA、CKAD 或 CKS 的备考路线学习，最后参加一次限时模拟考试。',
      links: { 'study-paths': '选择备考路线' },
    },
  ],
  repair: '学习如何修复',
  featured: '从一个问题开始',
  questions: {
    'bad-release': '如果新版本始终无法响应，会怎样？',
    'lost-zone': '一个可用区断电，应用还能继续服务吗？',
    'vxlan-tunnel': '数据包如何到达另一个节点上的 Pod？',
    'leader-election': 'etcd 如何选出领导者？',
  },
  course: '课程目录',
  solved: (total) => ` / ${total} 项练习、承诺和考试已完成。进度只保存在当前浏览器中。`,
  minutes: (count) => `${count} 分钟`,
  atWork: '把同一个集群用于工作',
  tools: [
    {
      title: '检查变更',
      text: '按 Helm、Flux、Argo CD 或 kubectl 的方式应用变更，在合并之前发现被拒绝的升级、服务中断和数据丢失。',
      command: 'kubefold check . --base main',
      links: { 'docs/tutorial-application': '从一个目录开始（英文）', 'docs/changes': '检查变更（英文）' },
    },
    {
      title: '在集群上测试',
      text: '让 kubectl、Helm 或你的 Operator 连接模拟集群，或者在 TypeScript 测试中控制时钟、注入故障。',
      command: 'kubefold serve',
      links: { 'docs/serve': '启动集群（英文）', 'docs/library': '使用库（英文）' },
    },
    {
      title: '用于教学',
      text: '把集群和自动评分的练习嵌入你自己的页面，还可以为全班评分。',
      command: 'kubefold exercise new scale',
      links: { 'docs/tutorial-teaching': '编写练习（英文）' },
    },
  ],
}

export const LANDING_TEXT = { en: EN, 'zh-cn': ZH_CN } as const
