import { expect, test } from 'vitest'
import { cluster } from '../../index.ts'

const base = cluster({ nodes: 1 })

function redisWith(securityContext, args = []) {
  const it = base.fork()
  const spec = { containers: [{ name: 'redis', image: 'redis:7-alpine', args, securityContext }] }
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'redis' }, spec }
  it.run(`echo '${JSON.stringify(pod)}' | kubectl apply -f -; sleep 20`)
  return { it, send: (command) => it.run(`kubectl exec redis -- redis-cli ${command}`).out.trim() }
}

const OTHER_USER = { runAsUser: 1000 }

test('after a failed background save, Redis refuses writes and PING until it is told to go on', () => {
  const { send } = redisWith(OTHER_USER)
  expect(['save', 'set a b', 'bgsave'].map(send)).toEqual(['ERR', 'OK', 'Background saving started'])
  expect(send('set a c')).toMatch(/^MISCONF/)
  expect(send('ping')).toMatch(/^MISCONF/)
  expect(send('info persistence')).toContain('rdb_last_bgsave_status:err')
  expect(['get a', 'config set stop-writes-on-bgsave-error no', 'set a d'].map(send)).toEqual(['b', 'OK', 'OK'])
})

test.each([
  [OTHER_USER, /^MISCONF/],
  [{}, /^OK$/],
])('with %j, the write after a save point gets %s', (securityContext, reply) => {
  const { it, send } = redisWith(securityContext, ['--save', '30 1'])
  expect(send('set a b')).toBe('OK')
  it.advance('40s')
  expect(send('set a c')).toMatch(reply)
})

test('a client can neither move the files nor turn on an append-only file that cannot be written', () => {
  const { send } = redisWith(OTHER_USER)
  expect(send('config set dir /tmp')).toContain("can't set protected config")
  expect(send('config set appendonly yes')).toContain('Unable to turn on AOF')
  expect(send('config get appendonly')).toBe('appendonly\nno')
})

test('Redis does not exit at SIGTERM while it cannot save', () => {
  const { it } = redisWith(OTHER_USER)
  expect(it.run('kubectl delete pod redis --wait=false; sleep 10; kubectl logs redis').out).toContain("can't exit")
})

test("a replica writes its master's keys to its own append-only file", () => {
  const { it, send } = redisWith({})
  send('set tea sencha')
  const master = it.list('pods', 'default')[0].status.podIP
  it.run(`kubectl run replica --image=redis:7-alpine -- --appendonly yes --replicaof ${master} 6379; sleep 20`)
  expect(it.run('kubectl exec replica -- redis-cli get tea').out).toBe('sencha\n')
  expect(it.run('kubectl exec replica -- cat /data/appendonlydir/appendonly.aof.1.incr.aof').out).toContain('sencha')
})
