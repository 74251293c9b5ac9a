/** The lints for a command that is written as if a shell split it. */

import { execHook, execProbe, running, withContainer } from '../../../../../tests/helpers/container-cases.ts'
import { testRule } from '../../../../../tests/helpers/rule-cases.ts'

testRule('shell-syntax', [
  ['a command line as the program', running('npm start'), 'warning at npm'],
  ['the same in a probe', withContainer(execProbe('pg_isready -U shop')), 'warning at pg_isready'],
  ['a command line for the entrypoint', withContainer({ args: ['npm start'] })],
  ['a Windows path with a blank', running('C:\\Program Files\\shop.exe')],
  ['a script without -c', running('sh', 'migrate && shop'), 'warning at migrate'],
  ['-c and the script in one item', running('sh', '-c shop'), 'warning at c'],
  ['a file for the shell', running('sh', '-e', 'start.sh')],
  ['words after the script', running('sh', '-c', 'python', 'shop.py'), 'warning at shop.py'],
  ['two scripts in a hook', withContainer(execHook('sh', '-c', 'sleep 5', 'shop stop')), 'warning at shop'],
  ['a script that reads its parameters', running('sh', '-c', 'exec shop "$@"', 'shop', '--fast')],
  ['a name for the script', running('sh', '-c', 'shop', '--')],
  ['options around -c', running('bash', '-euo', 'pipefail', '-c', '--', 'shop | tee log')],
  ['an operator', running('migrate', '&&', 'shop'), 'warning at shop'],
  ['a pipe in a probe', withContainer(execProbe('ps', '|', 'grep', 'shop')), 'warning at grep'],
  ['an operator for the entrypoint', withContainer({ args: ['shop', '2>&1'] }), 'unconfirmed warning at 2'],
  ['the end of find -exec', running('find', '/tmp', '-exec', 'rm', '{}', ';')],
  ['a separator', running('import', '--delimiter', '|')],
])

testRule('unsplit-argument', [
  ['a flag and its value', running('shop', '--port 8080'), 'warning at port'],
  ['two flags', running('shop', '--port=8080 --debug'), 'warning at port'],
  ['arguments for the entrypoint', withContainer({ args: ['--port 8080'] }), 'unconfirmed warning at port'],
  ['a value with a blank', running('shop', '--title=My shop')],
  ['a short flag', running('memcached', '-m 64')],
  ['a server that splits its arguments', running('redis-server', '--appendonly yes')],
  ['the value of another flag', running('shop', '--extra-args', '--port 8080')],
  ['a block scalar', running('shop', '--url=http://db\n'), 'warning at url'],
  ['JSON in a block scalar', running('shop', '--labels={"a":1}\n')],
])
