import { expect, test } from 'vitest'
import { summaryOf } from './fixtures.ts'

const summaryOfBlock = (type: string, ...lines: readonly string[]): string =>
  summaryOf({
    'main.tf': `# Deploys to Kubernetes.\nresource "${type}" "a" {\n${lines.map((line) => `  ${line}\n`).join('')}}\n`,
  })

test('a helm_release has its chart, its name, its namespace and the values files that it passes on unchanged', () =>
  expect(
    summaryOfBlock(
      'helm_release',
      'set { name = "other" }',
      'name = "api"',
      'chart = "${path.module}/charts/api"',
      'namespace = "shop"',
      'values = [file("charts/api/values-dev.yaml"), templatefile("charts/api/values-prod.yaml", {})]',
    ),
  ).toMatch(/^charts\/api as api -n shop -f charts\/api\/values-dev.yaml (?!-f charts)/))

test.each([
  [
    'kubernetes_config_map_v1',
    ['metadata {', 'name = "settings"', 'namespace = "shop"', '}'],
    'ConfigMap shop/settings',
  ],
  ['secret', ['name = "db"'], ''],
  ['kubectl_manifest', ['yaml_body = file("k8s/web.yaml")'], 'k8s/web.yaml'],
  ['kubectl_manifest', ['yaml_body = templatefile("k8s/web.yaml", {})'], 'k8s/web.yaml edited'],
  ['kubectl_manifest', ['# yaml_body = file("k8s/web.yaml")'], ''],
  ['local_file', ['content = file("k8s/web.yaml")'], ''],
  ['null_resource', ['command = "kubectl apply -f k8s"'], 'k8s'],
])('%s with %j', (type, lines, expected) => expect(summaryOfBlock(type, ...lines)).toBe(expected))
