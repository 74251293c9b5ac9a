import { expect, test } from 'vitest'
import { RELEASES } from '../images/registry/releases.ts'
import { KUBERNETES_VERSION } from './kubernetes-version.ts'

test('the simulated version is a release that kubeadm can install', () =>
  expect(RELEASES).toContain(KUBERNETES_VERSION))
