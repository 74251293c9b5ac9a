/** The lint for a memory limit with which a container cannot start. */
import { manifests, testRule } from '../../../../tests/helpers/rule-cases.ts'
import { deployment } from '../fixtures.ts'

const limit = (memory) => ({ resources: { limits: { memory } } })
const limited = (memory, main = {}) => manifests(deployment({ main: { ...limit(memory), ...main } }))
const MONGO = { image: 'mongo:8' }

testRule('memory-limit-too-low', [
  ['no limit', manifests(deployment({ main: MONGO }))],
  ['a limit of 0, which is none', limited('0', MONGO)],
  ['less than the runtime needs', limited('512'), 'warning at memory'],
  ['a limit of the Pod', manifests(deployment({ podSpec: limit('512') })), 'warning at name'],
  ['less than the server needs', limited('32Mi', MONGO), 'warning at memory'],
  ['as much as the server needs', limited('33Mi', MONGO)],
  ['the server by its name', limited('32Mi', { ...MONGO, command: ['mongod'] }), 'warning at memory'],
  ['the server with an option', limited('32Mi', { ...MONGO, args: ['--quiet'] }), 'warning at memory'],
  ['a client in the image of the server', limited('32Mi', { ...MONGO, command: ['mongosh'] })],
  ['a digest beside a tag', limited('32Mi', { image: `mongo:8@sha256:${'a'.repeat(64)}` }), 'warning at memory'],
  ['an invalid image', limited('32Mi', { image: 'Mongo' }), 'also not-ready'],
])
