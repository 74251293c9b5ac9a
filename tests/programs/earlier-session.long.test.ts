/** The corrections of programs do not apply while a session from before version 9 replays. */
import { expect, test } from 'vitest'
import { POD_NAME, type ProgramCase, type ProgramName, readCases, runStep, START } from '../../scripts/programs/case.ts'
import { REPLAY_TIME, sessionCluster } from './session-cluster.ts'
import { simulatedContainer } from './simulated-container.ts'

/** The last step's exit code and output, or `still runs`. */
async function lastOutcome(image: string, programCase: ProgramCase, isEarlier: boolean): Promise<string> {
  const container = simulatedContainer(sessionCluster(isEarlier), image, programCase)
  let outcome = await runStep(container, START)
  for (const step of programCase.steps ?? []) outcome = await runStep(container, step)
  return outcome.code === undefined ? 'still runs' : `exit ${outcome.code}: ${outcome.out ?? ''}`
}

async function expectOnlyEarlier(image: string, programCase: ProgramCase, former: string): Promise<void> {
  expect(await lastOutcome(image, programCase, true)).toContain(former)
  expect(await lastOutcome(image, programCase, false)).not.toContain(former)
}

test.each<[ProgramName, string, string]>([
  ['nginx', 'daemon', 'still runs'],
  ['nginx', 'daemon-twice', 'still runs'],
  ['nginx', 'rewrite', 'exit 1'],
  ['nginx', 'template', 'exit 7'],
  ['nginx', 'other-main-file', 'exit 7'],
  ['nginx', 'stub-status', '404'],
  ['nginx', 'log-format', 'exit 1'],
  ['redis', 'misspelt-setting', 'still runs'],
  ['redis', 'daemonize', 'still runs'],
  ['redis', 'protected-mode', 'PONG'],
  ['redis', 'append-only', 'exit 0: \n'],
  ['redis', 'replica', 'role:master'],
  ['postgres', 'failing-init-script', 'still runs'],
  ['postgres', 'empty-password', 'still runs'],
  ['postgres', 'command-as-root', 'still runs'],
  ['mysql', 'root-as-user', 'still runs'],
  ['mariadb', 'random-password', 'exit 0'],
])('the case %s/%s ends with %j', async (program, name, former) => {
  const { image, cases } = readCases(program)
  await expectOnlyEarlier(image, cases[name]!, former)
})

const runScript = (firstLine: string): string => `printf '${firstLine}\\nfalse\\necho ran' > /a; chmod +x /a; /a`

test.each<[ProgramName, string, string, string]>([
  ['nginx', 'configuration-test', "/try 'server { return 200 $POD_NAME; }'", 'exit 0'],
  ['nginx', 'configuration-test', "/try 'server { root /a; root /b c; }'", 'exit 0'],
  ['nginx', 'proxy', 'curl -s 127.0.0.1/headers', '127.0.0.1:8081'],
  ['nginx', 'proxy', 'curl -sf localhost/dynamic', 'exit 0'],
  ['nginx', 'default', 'curl -sf -X POST localhost', 'exit 0'],
  ['nginx', 'static-site', 'curl -si localhost/soft', '404'],
  ['redis', 'password', 'redis-cli ping', 'PONG'],
  ['postgres', 'other-port', 'pg_isready', 'exit 0'],
  ['postgres', 'statements', "psql -c 'create table t (a int unique); insert into t values (1), (1)'", 'exit 0'],
  ['mysql', 'client', "mysql -uapp -papppw -e 'create database other'", 'exit 0'],
  ['python', 'scripts', `python -c 'import time; print("ran"); time.sleep(2)' > /a & sleep 1; cat /a`, 'ran'],
  ['python', 'file-server', 'curl -sf localhost:8080/www/a.txt', 'exit 0'],
  ['busybox', 'shell', 'echo $$', 'exit 0: 100'],
  ['busybox', 'shell', 'echo {1..3}', '1 2 3'],
  ['busybox', 'shell', runScript('#!/bin/sh\\r'), 'ran'],
  ['busybox', 'shell', runScript('#!/bin/sh -e'), 'ran'],
  ['busybox', 'shell', runScript('#!/bin/bash'), 'ran'],
])('in the case %s/%s, `%s` gives %j', async (program, name, line, former) => {
  const { image, cases } = readCases(program)
  await expectOnlyEarlier(image, { ...cases[name], steps: [line] }, former)
})

test.each(['#!/bin/sh\r', '#!/bin/bash'])(
  'a script that begins with %j starts as the command of a container',
  (firstLine) =>
    expectOnlyEarlier(
      'alpine',
      { command: ['/start'], files: { '/start': `${firstLine}\nsleep 999\n` } },
      'still runs',
    ),
)

test('apk has no package git', () => expectOnlyEarlier('alpine', { command: ['apk', 'add', 'git'] }, 'exit 1'))

const site = (text: string): ProgramCase => ({ files: { '/etc/nginx/conf.d/default.conf': text } })

test('nginx picks the first matching server_name', () => {
  const servers = site(
    'server { server_name *.test; return 200 first; } server { server_name a.test; return 200 exact; }',
  )
  return expectOnlyEarlier('nginx', { ...servers, steps: ["curl -s -H 'Host: a.test' localhost"] }, 'first')
})

test('a word of nginx ends at a brace', () => expectOnlyEarlier('nginx', site('server { return 200 a}b; }'), 'exit 1'))

test.each([true, false])(
  "the workstation's wget follows a redirect unless the session is earlier (%s)",
  async (isEarlier) => {
    const subject = sessionCluster(isEarlier)
    const redirect = site(
      'server { absolute_redirect off; location = / { return 302 /a; } location /a { return 200 arrived; } }',
    )
    await simulatedContainer(subject, 'nginx', redirect).start()
    subject.run(`kubectl port-forward ${POD_NAME} 80:80 & sleep 5`)
    expect(subject.run('wget -qO- localhost:80').out).toContain(isEarlier ? '302 Found' : 'arrived')
  },
)

test.each([
  `podman run alpine sh -c "${runScript('#!/bin/sh -e')}"`,
  `cat > Dockerfile <<'EOF'\nFROM alpine\nRUN ${runScript('#!/bin/sh -e')}\nEOF\npodman build .`,
])('%j ignores the #! line', (line) => {
  expect([true, false].map((isEarlier) => sessionCluster(isEarlier).run(line).code)).toEqual([0, 1])
})

test.each([
  ['postgres:17', 'POSTGRES_PASSWORD', 'psql -U postgres -c'],
  ['mysql:8.4', 'MYSQL_RANDOM_ROOT_PASSWORD', 'mysql -pany sys -e'],
])('the data of %s stays usable after the replay and a restart', async (image, variable, client) => {
  const subject = sessionCluster(true)
  const volume = image.startsWith('mysql') ? '/var/lib/mysql' : '/var/lib/postgresql/data'
  const container = simulatedContainer(subject, image, { env: { [variable]: 'x' }, volume })
  await container.start()
  container.exec(`${client} 'create database Shop; create table Pets (Id int); insert into Pets values (42)'`)
  subject.advance(REPLAY_TIME)
  await container.stop()
  await container.start()
  expect(container.exec(`${client} 'drop database Shop; SELECT Id FROM Pets'`).out).toContain('42')
})
