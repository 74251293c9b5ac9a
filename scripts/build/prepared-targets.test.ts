import { expect, test } from 'vitest'
import { whatToPrepare } from './prepared-targets.ts'

const NPM_CI = { npm_lifecycle_event: 'prepare', npm_command: 'ci', npm_config_local_prefix: process.cwd() }

test.each(['ci', 'install'])('npm %s in a clone builds nothing', (command) => {
  expect(whatToPrepare({ ...NPM_CI, npm_command: command })).toBe('nothing')
})

test.each(['install', 'pack'])('npm %s for a hook of pre-commit builds only the command', (command) => {
  const NODE_VIRTUAL_ENV = '/home/user/.cache/pre-commit/repo1/node_env-system'
  expect(whatToPrepare({ ...NPM_CI, npm_command: command, NODE_VIRTUAL_ENV })).toBe('command')
})

test.each([
  ["npm pack in a user's own nodeenv", { npm_command: 'pack', NODE_VIRTUAL_ENV: '/home/user/env' }],
  ['npm pack', { npm_command: 'pack' }],
  ['npm run prepare', { npm_command: 'run-script' }],
  ['npm ci in a project that depends on the git URL', { npm_config_local_prefix: '/home/user/shop' }],
  ['npm install --global . in a clone', { npm_command: 'install', npm_config_global: 'true' }],
  ['npm install --location=global .', { npm_command: 'install', npm_config_location: 'global' }],
  ['prepack, during an installation', { npm_lifecycle_event: 'prepack' }],
  ['another package manager', { npm_command: undefined, npm_config_local_prefix: undefined }],
])('%s builds everything', (_, env) => {
  expect(whatToPrepare({ ...NPM_CI, ...env })).toBe('everything')
})
