/** The questions that the workbench's examples answer. Each names two files of docs/examples/cookbook or tests/checks. */
import { type Bilingual, bilingual } from '#engine/std/bilingual.ts'

type Question = readonly [wrong: string, right: string, text: Bilingual]

export const TOPICS: readonly { readonly title: Bilingual; readonly questions: readonly Question[] }[] = [
  {
    title: bilingual('Availability', '可用性'),
    questions: [
      [
        'all-on-one-node',
        'one-on-each-node',
        bilingual('Does the application survive the crash of a node?', '节点崩溃时，应用还能运行吗？'),
      ],
      [
        'zones-wrong',
        'zones',
        bilingual('Does it survive the loss of any zone?', '任一可用区故障时，应用还能运行吗？'),
      ],
      ['drain-without-end', 'drain-with-room', bilingual('Can a node be drained?', '节点能被腾空吗？')],
      [
        'many-services-wrong',
        'many-services',
        bilingual('Does every service have two replicas and a probe?', '每个服务都有两个副本和就绪探针吗？'),
      ],
    ],
  },
  {
    title: bilingual('Rollouts', '滚动更新'),
    questions: [
      ['rollout-without-room', 'rollout-with-room', bilingual('Can a rollout finish?', '滚动更新能完成吗？')],
      [
        'quota-without-room',
        'quota-with-room',
        bilingual('Does the quota leave room for a rollout?', '配额为滚动更新留出余量了吗？'),
      ],
      ['rollouts-wrong', 'rollouts', bilingual('Does a rollout lose requests?', '滚动更新会丢失请求吗？')],
      [
        'requests-lost-in-rollout',
        'no-request-lost-in-rollout',
        bilingual('Does the Service answer throughout a rollout?', '滚动更新期间，Service 始终有响应吗？'),
      ],
      [
        'skew-after-rollout',
        'even-after-rollout',
        bilingual('Are the Pods still spread after a rollout?', '滚动更新之后，Pod 仍然分布均匀吗？'),
      ],
    ],
  },
  {
    title: bilingual('Security', '安全'),
    questions: [
      [
        'isolation-wrong',
        'isolation',
        bilingual('Can only the web server reach the database?', '只有 Web 服务器能连接数据库吗？'),
      ],
      [
        'names-behind-a-wall',
        'names-through-a-wall',
        bilingual('Does DNS still work under a NetworkPolicy?', '有了 NetworkPolicy，DNS 还能用吗？'),
      ],
      ['permissions-wrong', 'permissions', bilingual('Can the pipeline read Secrets?', '流水线能读取 Secret 吗？')],
      [
        'admission-wrong',
        'admission',
        bilingual('Can a privileged Pod get past the policy?', '特权 Pod 能绕过准入策略吗？'),
      ],
    ],
  },
  {
    title: bilingual('Jobs and data', 'Job 与数据'),
    questions: [
      [
        'migration-wrong',
        'migration',
        bilingual('Does the application wait for its migration?', '应用会等待数据迁移完成吗？'),
      ],
      [
        'failed-migration-wrong',
        'failed-migration',
        bilingual('Does it stay unready if the migration fails?', '迁移失败时，应用会保持未就绪吗？'),
      ],
      ['one-writer-wrong', 'one-writer', bilingual('Can two writers ever run at once?', '两个写入者可能同时运行吗？')],
      ['jobs-pile-up', 'jobs-in-turn', bilingual('Do the Jobs of a CronJob pile up?', 'CronJob 的 Job 会堆积吗？')],
      ['cronjobs-wrong', 'cronjobs', bilingual('Do slow Jobs get to finish?', '耗时较长的 Job 能运行完吗？')],
      [
        'controller-sends-twice',
        'controller-sends-once',
        bilingual('Does a controller repeat its work after a crash?', '控制器崩溃后会重复执行吗？'),
      ],
    ],
  },
]
