/** The text of an embedded cluster. */

const EN = {
  loading: 'Loading the cluster…',
  failed: 'The cluster could not be started.',
  notEmbedded: 'This page runs inside a <kube-fold> element. To try a cluster, open the playground.',
  unknownPreset: (name: string): string =>
    `<kube-fold>: unknown preset "${name}". Use a preset such as one-node or three-nodes.`,
}

const ZH_CN: typeof EN = {
  loading: '正在加载集群…',
  failed: '无法启动集群。',
  notEmbedded: '此页面只能在 <kube-fold> 元素中运行。如需试用集群，请打开练习场。',
  unknownPreset: (name) => `<kube-fold>：预设“${name}”不存在。请使用 one-node、three-nodes 等预设。`,
}

export const EMBED_STRINGS = { en: EN, 'zh-cn': ZH_CN } as const
