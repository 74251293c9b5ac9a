/** The text of the picture of configuration values. */
const EN = {
  title: 'Values from ConfigMaps and Secrets',
  columns: ['Source', 'Stored value', 'Passed by', 'In the container', 'Value there'],
  notFound: 'not found',
  encoded: (key: string) => `${key} (in base64, not encrypted)`,
  notRunning: 'no container runs',
  states: { current: 'up to date', outdated: 'outdated', absent: 'not set' },
  updates: { env: 'copied at the start', volume: 'rewritten at each sync', subPath: 'mounted at the start' },
  places: { env: 'Variable', volume: 'File in a volume', subPath: 'File by subPath' },
  starts: (kind: string) => `reads the ${kind}, and starts the container with its value`,
  jobs: { variables: 'sets variables only when it starts a container', files: 'syncs the volumes from time to time' },
}

const ZH_CN: typeof EN = {
  title: '来自 ConfigMap 和 Secret 的值',
  columns: ['来源', '存储的值', '传递方式', '容器中的位置', '容器中的值'],
  notFound: '不存在',
  encoded: (key) => `${key}（base64 编码，未加密）`,
  notRunning: '没有容器在运行',
  states: { current: '最新', outdated: '已过时', absent: '未设置' },
  updates: { env: '启动时复制', volume: '每次同步时重写', subPath: '启动时挂载' },
  places: { env: '环境变量', volume: '卷中的文件', subPath: 'subPath 文件' },
  starts: (kind) => `读取 ${kind}，用其中的值启动容器`,
  jobs: { variables: '只在启动容器时设置环境变量', files: '每隔一段时间同步各个卷' },
}

export const STRINGS = { en: EN, 'zh-cn': ZH_CN } as const
