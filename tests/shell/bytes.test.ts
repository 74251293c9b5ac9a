/** Escapes that name bytes. The expected values are those of bash, mawk, GNU sed and GNU tr in a UTF-8 locale. */
import { expect, test } from 'vitest'
import { runScript } from './run-script.ts'

const BYTES = String.raw`
c3a9 printf '\xc3\xa9'
c3a9 printf '\303\251'
c3a9 printf '\u00e9'
c3a9 printf %b '\0303\xa9'
c3a9 echo -ne '\xc3\0251'
c3a9 echo -n $'\xc3\251'
c3a9 printf '\xc3'; printf '\xa9'
ff0080e9 printf '\xff\0\200\xe9'
c3 printf %c é
61c3 printf %.2s aé
2020c3a9 printf %4s é
c3a9ff awk 'BEGIN { printf "\303\251\xff" }'
c3a9 awk 'BEGIN { printf "%c%c", 195, 169 }'
c3a9ff printf a | sed 's/a/\xc3\xa9\o377/'
61 printf '\xef\xbb\xbfa' | sed 's/\xef\xbb\xbf//'
ffff printf '\0\0' | tr '\0' '\377'
6162 printf aéb | tr -d '\200-\377'
78a9 printf é | tr '\303' x
61ff620a printf 'a\nb\n' | paste -sd $'\xff'`

test.each(BYTES.trim().split('\n'))('%s', (line) => {
  const [, hex, script] = /^(\w+) (.*)$/.exec(line)!
  const stdout = `${Buffer.from(hex!, 'hex').toString('base64')}\n`
  expect(runScript(`{ ${script}; } | base64`)).toEqual({ stdout, stderr: '', code: 0 })
})

test.each([
  String.raw`printf '\xc3\xa9'`,
  String.raw`printf '\xc3%b' '\xa9'`,
  String.raw`printf '\xc3'; printf '\xa9'`,
  String.raw`printf '\xc3' > f; printf '\xa9' >> f; grep -o é f | tr -d '\n'`,
  String.raw`[ "$(printf '\xc3'; printf '\xa9')" = é ] && printf é`,
])('bytes that form a character are that character: %s', (script) => {
  expect(runScript(script).stdout).toBe('é')
})
