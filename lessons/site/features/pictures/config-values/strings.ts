/** The text of the picture of configuration values. */
const EN = {
  title: 'Values from ConfigMaps and Secrets',
  columns: ['Source', 'Stored value', 'Passed by', 'In the container', 'Value there'],
  variable: 'Variable',
  file: 'File',
  notFound: 'not found',
  states: { current: 'up to date', outdated: 'outdated', absent: 'not set' },
  updates: {
    env: 'The kubelet copies it once, when the container starts.',
    volume: 'The kubelet mounts it before the start, and rewrites it at intervals.',
    subPath: 'The kubelet mounts this one file at the start, and never updates it.',
  },
}

const ZH_CN: typeof EN = {
  title: '来自 ConfigMap 和 Secret 的值',
  columns: ['来源', '存储的值', '传递方式', '容器中的位置', '容器中的值'],
  variable: '环境变量',
  file: '文件',
  notFound: '不存在',
  states: { current: '最新', outdated: '已过时', absent: '未设置' },
  updates: {
    env: 'kubelet 只在容器启动时复制一次。',
    volume: 'kubelet 在启动前挂载它，之后定期重写。',
    subPath: 'kubelet 在启动时挂载这一个文件，之后不再更新。',
  },
}

export type ConfigStrings = typeof EN

export const STRINGS = { en: EN, 'zh-cn': ZH_CN } as const
