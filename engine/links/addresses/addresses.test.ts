import { expect, test } from 'vitest'
import { addressesAmong } from './addresses.ts'
import { keyValuePairsIn } from './fields.ts'

const addressesIn = (text) => addressesAmong(keyValuePairsIn(text, ''))

test.each([
  ['url=db:65535', 'db:65535'],
  ['url=db:79', 'db:79'],
  ['x=db:80', 'db:80?'],
  ['x=db.shop.svc:79', 'db.shop.svc:79'],
  ['x=tcp(db:33)/shop', 'db:33'],
  ['endpoint=db', 'db?'],
  ['endpoint=db.shop', 'db.shop'],
  ['peers=db-0.db,db-1.db', 'db-0.db db-1.db'],
  ['addr=db', 'db'],
  ['RESTIC_REPOSITORY=/backup/restic pg_dump --host db', 'db'],
  ['pg_dump -U restic $OPTIONS --host db', 'db'],
  ['pg_dump --host db | restic backup --host web --stdin', 'db'],
  ['restic -r rest:http://vault:8000 backup --host web && mysql --host db', 'vault:8000 db'],
  ['restic backup --host web --stdin-from-command -- pg_dump --host db', 'db'],
  ['server=db.shop', 'db.shop'],
  ['server=db:81', 'db:81'],
  ['server=grpc://db:$PORT', 'db'],
  ['redis_server=db', 'db?'],
  ['url=redis+sentinel://db', 'db'],
  ['url=http://a,http://b:81', 'a:80 b:81'],
  ['url=http://a\nport=81', 'a:80'],
  ['db_host=a:82\ndb_port=81', 'a:82'],
  ['host=db\nport=81x', 'db'],
  ['host=db\nport=0', 'db'],
  ['host=db\n\n\nport=81', 'db:81'],
  ['host=db\n\n\n\nport=81', 'db'],
  ['port=81\nhost=db\nport=82', 'db:82'],
  ['port=81\nhost=db\n\nport=82', 'db:81'],
  ['db_host=db\ndb_enabled=true', 'db'],
])('%j names %s, where ? marks a guess', (text, expected) => {
  const found = addressesIn(text).map(
    ({ host, port, isGuess }) => host + (port === undefined ? '' : `:${port}`) + (isGuess ? '?' : ''),
  )
  expect(found.join(' ')).toBe(expected)
})

test.each([
  'url=db:65536',
  'x=db:79',
  'x=db',
  'peers=peers.json',
  'host:\n- db',
  'url=http:///db',
  'url=redis://me:12/3@db',
  'listen=db:80',
  'server=puma',
  'restic backup --host web /data',
  '/usr/bin/restic forget \\\n  --host=web \\\n  --keep-last 3',
  'RESTIC_PASSWORD=$(cat /password) restic backup --host web /data',
  'sudo restic --repo /backup forget --host web',
  'flock /tmp/lock restic backup --host web /data',
  'timeout -s KILL 1h restic backup --host web /data',
  'exec restic "$@" --host web',
  'exec restic $ARGS --host web',
  'nice restic "$COMMAND" --host web',
  'sudo zabbix_sender --host web',
  'RESTIC_HOST=web',
  'db_host=db\nenable_db=off',
])('%j names no destination', (text) => {
  expect(addressesIn(text)).toEqual([])
})

test.each([
  ['udp://db:81', 'UDP'],
  ['HTTP://db', 'TCP'],
  ['dns:///db:81', undefined],
])('the protocol of %s is %s', (url, protocol) => {
  expect(addressesIn(url)[0].protocol).toBe(protocol)
})
