/** The prose of the home page, in English and Chinese. */

/** Counted when the site is built. */
export interface Counts {
  readonly lessons: number
  readonly figures: number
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
    `Kubernetes keeps your app running on a group of machines, called a cluster. Learn it in a weekend, on a simulated one that you can break, fix and rewind. There are ${lessons} lessons in all, if you want to go deeper.`,
  note: 'You need no account and install nothing.',
  start: 'Start learning',
  continue: 'Continue: ',
  placement: 'Take the placement test',
  skills: 'Practise',
  method: 'How you learn here',
  captions: [
    'You deploy a shop with kubectl, and see the page that its customers get.',
    'You stop its database. The web Pods still run, but the customers get an error.',
  ],
  steps: ({ figures }: Counts): readonly Section[] => [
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
      title: 'Practise what you have learned',
      text: 'One page proposes what to do next: a short review, a broken cluster to repair, a stage of a project or a practice exam.',
      links: { skills: 'Practise' },
    },
  ],
  challenge: 'Can you close the shop?',
  challengeText:
    'Some lessons end with a promise, such as this one. Try to break it: click a part of the picture, and choose what goes wrong. If you find no way, let the computer search for one. Then learn what prevents it.',
  repair: 'Learn to repair it',
  featured: 'Begin with a question',
  questions: {
    'bad-release': 'What if the new version never answers?',
    'lost-zone': 'Does your application survive the loss of a zone?',
    'vxlan-tunnel': 'How does a packet reach a Pod on another node?',
    'leader-election': 'How does etcd elect a leader?',
  } as Readonly<Record<FeaturedFigure, string>>,
  choosePath: 'Choose another path',
  solved: 'Your progress stays in this browser. Exercises and promises solved:',
  finished: 'You have finished the lessons of this path.',
  minutes: (count: number) => `${count} min`,
  atWork: 'The same cluster at work',
  tools: [
    {
      title: 'Check a change',
      text: 'Apply a change as Helm, Flux, Argo CD or kubectl would, and find rejected upgrades, outages and data loss before you merge it.',
      command: 'kubefold check . --base main',
      links: { 'docs/start-check': 'Start with a folder', 'docs/changes': 'Check a change' },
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
      links: { 'docs/teaching': 'Write an exercise' },
    },
  ] as readonly Tool[],
}

const ZH_CN: typeof EN = {
  title: '在浏览器里动手学 Kubernetes',
  lead: ({ lessons }) =>
    `Kubernetes 让你的应用在一组机器（称为集群）上持续运行。用一个周末，在模拟集群上学会它：你可以弄坏它、修好它，还能回退重来。想继续深入，全部课程共有 ${lessons} 课。`,
  note: '无需账号，无需安装。',
  start: '从第一课开始',
  continue: '继续学习：',
  placement: '参加分级测试',
  skills: '去练习',
  method: '在这里怎么学',
  captions: [
    '用 kubectl 部署一家网店，就能看到顾客打开的页面。',
    '停掉数据库后，web 的 Pod 仍在运行，顾客看到的却是错误页面。',
  ],
  steps: ({ figures }) => [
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
      title: '巩固所学',
      text: '同一个页面会建议你接下来做什么：简短的复习、修复出故障的集群、实战项目的一个阶段，或者一场模拟考试。',
      links: { skills: '去练习' },
    },
  ],
  challenge: '你能让茶店停业吗？',
  challengeText:
    '有些课以一项承诺结尾，比如这一项。尝试打破它：点击图中的某个部分，选择让它出什么问题。找不到办法，就让计算机去搜索。然后再学习如何防止。',
  repair: '学习如何修复',
  featured: '从一个问题开始',
  questions: {
    'bad-release': '如果新版本始终无法响应，会怎样？',
    'lost-zone': '一个可用区断电，应用还能继续服务吗？',
    'vxlan-tunnel': '数据包如何到达另一个节点上的 Pod？',
    'leader-election': 'etcd 如何选出领导者？',
  },
  choosePath: '选择另一条路线',
  solved: '进度只保存在当前浏览器中。已完成的练习和承诺：',
  finished: '你已经学完了这条路线的全部课程。',
  minutes: (count) => `${count} 分钟`,
  atWork: '把同一个集群用于工作',
  tools: [
    {
      title: '检查变更',
      text: '按 Helm、Flux、Argo CD 或 kubectl 的方式应用变更，在合并之前发现被拒绝的升级、服务中断和数据丢失。',
      command: 'kubefold check . --base main',
      links: { 'docs/start-check': '从一个目录开始（英文）', 'docs/changes': '检查变更（英文）' },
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
      links: { 'docs/teaching': '编写练习（英文）' },
    },
  ],
}

export const LANDING_TEXT = { en: EN, 'zh-cn': ZH_CN } as const
