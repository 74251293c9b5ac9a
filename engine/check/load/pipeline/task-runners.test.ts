import { expect, test } from 'vitest'
import { pipelineOf, summaryOf } from './fixtures.ts'

test.each([
  ['dir := "overlays" / "dev"\na:\n  kubectl apply -f k8s -n {{"sh" + "op"}}', 'k8s -n shop'],
  ['a:\n  @kubectl apply -f {{justfile_directory()}}/k8s', 'k8s'],
  ['a:\n  NS=shop\n  kubectl apply -f k8s -n $NS', 'k8s'],
  ['a:\n  #!/bin/sh\n  NS=shop\n  kubectl apply -f k8s -n $NS', 'k8s -n shop'],
  ['a ns:\n  kubectl apply -f k8s -n {{ns}}', 'k8s'],
  ['a:\n  kubectl apply -f k8s -n {{if x { "a" } else { "b" } }}', 'k8s'],
])('the justfile %j', (justfile, expected) => expect(summaryOf({ justfile })).toBe(expected))

test.each([
  ['a: greet', false],
  ['a: generate', true],
  ['a: greet && generate', false],
  ['a: elsewhere', true],
])('whether the dependencies of `%s` put its command in doubt', (header, expected) => {
  const justfile = `greet:\n  echo hello\ngenerate:\n  go run .\n${header}\n  kubectl apply -f k8s`
  expect(pipelineOf({ justfile }).commands.map(({ doubts, place }) => [doubts !== undefined, place.line])).toEqual([
    [expected, 6],
  ])
})

test.each([
  ["sh 'kubectl apply -f k8s'", 'k8s'],
  ["// sh 'kubectl apply -f k8s'", ''],
  ['NS = \'shop\'\nsh "kubectl apply -f k8s -n ${env.NS}"', 'k8s -n shop'],
  ['A = \'sh\'\nenv.NS = "${A}op"\nsh(script: "kubectl apply -f k8s -n $NS")', 'k8s -n shop'],
  ["NS = 'one'\nNS = 'two'\nsh 'kubectl apply -f k8s -n $NS'", 'k8s'],
  ['sh "kubectl apply -f k8s -n ${stage.name()}"', 'k8s'],
  ["sh 'kubectl apply -f k8s -n shop' + suffix", 'k8s'],
  ["dir('overlays/dev') {\n  sh '''\n    kubectl apply -k .\n  '''\n}", 'overlays/dev'],
])('the Jenkinsfile %j', (Jenkinsfile, expected) => expect(summaryOf({ Jenkinsfile })).toBe(expected))

test.each([
  ['Jenkinsfile', "node {\n  sh 'echo'\n  sh 'kubectl apply -f k8s'\n}"],
  ['deploy.bat', '@echo off\nrem kubectl apply -k overlays/dev\nkubectl apply -f .\\k8s'],
  ['deploy.ps1', '$ns = "shop"\nexit\n& kubectl apply -f $PSScriptRoot/k8s -n $ns'],
  ['package.json', '{"scripts": {\n  "test": "jest",\n  "deploy": "kubectl apply -f k8s"\n}}'],
  ['deploy.py', 'import os\n\nos.system("kubectl apply -f k8s")'],
  ['Tiltfile', '# k8s_yaml("other")\n\nk8s_yaml("k8s")'],
  ['main.tf', 'locals {\n}\nresource "null_resource" "a" {\n  command = "kubectl apply -f k8s"\n}'],
])('the command in %s has its line', (file, text) =>
  expect(pipelineOf({ [file]: text }).commands).toMatchObject([{ paths: ['k8s'], place: { file, line: 3 } }]),
)

test('npm runs the script "predeploy" before "deploy"', () => {
  const scripts = { predeploy: 'node render.js', deploy: 'kubectl apply -f k8s' }
  expect(pipelineOf({ 'package.json': JSON.stringify({ scripts }) }).commands[0]!.doubts).toHaveLength(1)
})
