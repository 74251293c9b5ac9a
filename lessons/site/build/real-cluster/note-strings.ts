/** The sentences of the note that says where a lesson runs. */
import type { Need } from './needs.ts'

type Requirements = Readonly<Partial<Record<Need['kind'], (name: string) => string>>>

const EN = {
  locale: 'en-GB',
  space: ' ',
  title: 'Where this lesson runs',
  link: 'How to follow a lesson on your own cluster',
  anyCluster: 'This lesson runs on an ordinary cluster, such as one made with kind.',
  otherOutput:
    'You can try this lesson on an ordinary cluster, such as one made with kind, but expect some different output.',
  otherCodes: (count: number) => `The exit code differed for ${count} of the replayed commands.`,
  interrupted: 'The replay broke off, because a step did not succeed in time on the real cluster.',
  unconfirmed: 'This lesson uses no add-on, but we have not confirmed that all of it runs on a real cluster.',
  onlyHere: (names: string) => `As written, this lesson runs only here, because it uses kubefold’s own ${names}.`,
  needs: (requirements: string) => `Outside this page, this lesson needs ${requirements}.`,
  requirement: {
    checker: () => 'the `kubefold` command',
    kubeadm: () => 'a cluster that you set up with kubeadm',
    version: (name) => `Kubernetes ${name} to start from`,
    ssh: () => 'a root login on the nodes',
    'add-on': (name) => `the add-on \`${name}\``,
    registry: () => 'Podman with a registry that you can push to',
    internet: (name) => `access to \`${name}\``,
  } as Requirements,
  nodes: (count: number) => `It is written for ${count} worker ${count === 1 ? 'node' : 'nodes'}.`,
  setup: (commands: string) => `On your own cluster, begin with ${commands}.`,
  hiddenSetup: 'It starts from a state that kubefold has prepared, which you would have to reproduce.',
  leaveOut: (names: string) => `Leave out ${names}, which only kubefold has.`,
  untested: 'We have not replayed its commands on a real cluster.',
  tested: (all: number, ran: number, agreed: number) =>
    `We replayed ${ran} of its ${all} commands on a real cluster, and ${agreed} gave the same result as here.`,
}

const ZH_CN: typeof EN = {
  locale: 'zh-CN',
  space: '',
  title: '本课可以在哪里运行',
  link: '如何在自己的集群上跟着课程操作',
  anyCluster: '本课可以在普通集群上运行，例如用 kind 创建的集群。',
  otherOutput: '你可以在普通集群（例如用 kind 创建的集群）上尝试本课，但部分输出会有所不同。',
  otherCodes: (count) => `另有 ${count} 条命令的退出码不同。`,
  interrupted: '有一个步骤在真实集群上未能按时成功，重放因此中断。',
  unconfirmed: '本课不使用任何插件，但我们尚未确认它能在真实集群上完整运行。',
  onlyHere: (names) => `本课用到了 kubefold 特有的 ${names}，因此只有在这里才能原样运行。`,
  needs: (requirements) => `在本页面之外，本课需要${requirements}。`,
  requirement: {
    checker: () => '命令行工具 `kubefold`',
    kubeadm: () => '用 kubeadm 搭建的集群',
    version: (name) => `初始版本为 ${name} 的环境`,
    ssh: () => '节点的 root 登录权限',
    'add-on': (name) => `插件 \`${name}\``,
    registry: () => '可以用 Podman 推送镜像的仓库',
    internet: (name) => `能访问 \`${name}\` 的网络`,
  },
  nodes: (count) => `课文按 ${count} 个工作节点编写。`,
  setup: (commands) => `在自己的集群上，请先运行 ${commands}。`,
  hiddenSetup: '本课从 kubefold 预先准备的状态开始，你需要自己重现这个状态。',
  leaveOut: (names) => `请跳过只有 kubefold 才有的 ${names}。`,
  untested: '我们尚未在真实集群上重放本课的命令。',
  tested: (all, ran, agreed) =>
    `本课共有 ${all} 条命令，我们在真实集群上重放了 ${ran} 条，其中 ${agreed} 条的结果与这里相同。`,
}

export const NOTE_STRINGS = { en: EN, 'zh-cn': ZH_CN } as const
