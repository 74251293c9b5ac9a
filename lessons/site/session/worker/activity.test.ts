import { expect, test } from 'vitest'
import { cluster } from '#engine/index.ts'
import { activityOf } from './activity.ts'

test("every entry is in the reader's language, and an Event keeps its message", () => {
  const { run, advance, world } = cluster({ nodes: 1 })
  const from = world().server.store.revision
  for (const line of ['create deployment web --image=nginx', 'scale deployment web --replicas=0', 'cordon node-1']) {
    run(`kubectl ${line}`)
    advance('20s')
  }
  const chinese = activityOf(world(), from, 'zh-cn').map(({ change }) => change)
  expect(chinese.filter((text) => !/\p{sc=Han}/u.test(text))).toEqual([])
  expect(chinese).toContain('Deployment web 的副本数从 1 改为 0')
  expect(chinese).toContainEqual(expect.stringContaining('正在拉取镜像：Pulling image "nginx"'))
  expect(activityOf(world(), from).map(({ change }) => change)).toContain('Deployment web is scaled from 1 to 0')
})
