/** Tools either agree with the real programs or say what is not modelled. */
import { expect, test } from 'vitest'
import { cluster } from '../../engine/index.ts'

const CLUSTER = cluster({ nodes: 1 })
CLUSTER.run('kubectl run box --image=busybox -- sleep 9999; kubectl wait --for=condition=Ready pod/box')

const run = (line: string) => CLUSTER.fork().run(line)

const inPod = (script: string): string => `kubectl exec box -- sh -c '${script}'`

test.each([
  ['timeout -s KILL 1 sleep 5; echo $?; timeout -s INT -k 1 1 sleep 5; echo $?', '137\n124\n'],
  ['trap : TERM; timeout 1 sleep 5; echo $?', '124\n'],
  ['echo a | gzip > a.gz; echo b | gzip > b.gz; cat a.gz b.gz | gunzip', 'a\nb\n'],
  ['(echo a | gzip; echo) | gunzip', 'a\n'],
  ['seq 30000 | gzip > a.gz; cat a.gz a.gz a.gz | gunzip | wc -l', '90000\n'],
  [inPod('dd if=/dev/urandom of=/k bs=32 count=1 status=none; cat /k | wc -c'), '32\n'],
  [inPod('dd if=/dev/zero of=/k bs=1kB count=1K status=none; stat -c %s /k'), '1024000\n'],
  [inPod('echo éé > /a; dd if=/a of=/b bs=2 count=1 status=none; cat /b'), 'é'],
  [
    `kubectl create job big --image=busybox; kubectl patch job big -p '{"spec":{"activeDeadlineSeconds":9007199254740993}}'; kubectl get job big -o json | jq .spec.activeDeadlineSeconds`,
    'job.batch/big created\njob.batch/big patched\n9007199254740993\n',
  ],
])('%s', (line, out) => expect(run(line)).toEqual({ out, err: '', code: 0 }))

test.each([
  ['timeout -s STOP 1 sleep 5', "does not model the signal 'STOP'", 125],
  ['timeout -k soon 1 sleep 5', "invalid time interval 'soon'", 125],
  [`timeout -k 1 1 sh -c 'trap "" TERM; sleep 5'`, "does not model the command's TERM trap", 124],
  ['find . -exec false \\; -o -print', "does not model -exec as a condition for `-o'", 125],
  ['find . \\( -exec false \\; \\) -print', "does not model -exec as a condition for `-print'", 125],
  ['echo H4sIAAAAAAAAA0vkAgAAAAAAAgAAAA== | base64 -d | gunzip', 'crc error', 1],
  [inPod('dd if=/dev/zero of=/k bs=1M count=many'), "invalid number 'many'", 1],
  [inPod('dd if=/dev/zero of=/k bs=0'), "invalid number '0'", 1],
  ['echo )', 'syntax error', 2],
])('%s fails', (line, message, code) =>
  expect(run(line)).toMatchObject({ err: expect.stringContaining(message), code }),
)

test('a command line above the length limit fails', () => {
  expect(run(`: ${'a'.repeat(4_000_000)}`)).toMatchObject({ err: expect.stringContaining('limit of'), code: 2 })
})
