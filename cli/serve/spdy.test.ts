import { duplexPair } from 'node:stream'
import { expect, test } from 'vitest'
import { number, synStream } from '../../tests/helpers/spdy-frames.ts'
import { CHANNEL, endStream } from './channels.ts'
import { createSpdySession } from './spdy.ts'
import { acceptSpdyChannels } from './spdy-channels.ts'

test('a stream is opened, bytes go both ways, and each side ends its half', async () => {
  const sent: Buffer[] = []
  let received = ''
  const feed = createSpdySession(
    (bytes) => sent.push(bytes),
    ({ headers, duplex }) => {
      duplex.on('data', (piece: Buffer) => {
        received += piece.toString()
      })
      duplex.on('end', () => duplex.end(`${headers.get('streamtype')} ${headers.get('port')}: ${received}`))
    },
  )
  const whole = Buffer.concat([
    synStream(1, { streamType: 'data', port: '80' }),
    number(1),
    number(5),
    Buffer.from('hello'),
    number(1),
    number(0x01000000),
  ])
  // Message boundaries do not align with frames.
  for (let at = 0; at < whole.length; at += 7) feed(whole.subarray(at, at + 7))
  await expect.poll(() => Buffer.concat(sent).toString('latin1')).toContain('data 80: hello')
  expect(sent[0]!.subarray(0, 4)).toEqual(Buffer.from([0x80, 3, 0, 2]))
  await expect.poll(() => sent.at(-1)).toEqual(Buffer.concat([number(1), number(0x01000000)]))
})

test('exec starts when its streams are open, and reports its exit code before the connection ends', async () => {
  const [client, server] = duplexPair()
  acceptSpdyChannels(server, 'v4.channel.k8s.io', { stdin: 'true', stdout: 'true' }, (channels) =>
    channels.onData((channel, bytes) =>
      channel === CHANNEL.stdin ? channels.send(CHANNEL.stdout, bytes) : endStream(channels, 3),
    ),
  )
  for (const [at, streamType] of ['error', 'stdin', 'stdout'].entries())
    client.write(synStream(2 * at + 1, { streamType }))
  client.write(Buffer.concat([number(3), number(0x01000002), Buffer.from('hi')]))
  const received = Buffer.concat(await client.toArray())
  expect(received.includes(Buffer.concat([number(5), number(2), Buffer.from('hi')]))).toBe(true)
  expect(received.toString()).toContain('{"reason":"ExitCode","message":"3"}')
})
