apiVersion: kubefold/v1
kind: Figure
title: { en: Three mistakes in a Database, zh-cn: Database 里的三种错误 }
file: crd.yaml
cluster:
  nodes: 1
  setup:
    - |
      database() { echo "{\"apiVersion\":\"data.example.com/v1\",\"kind\":\"Database\",\"metadata\":{\"name\":\"orders\"},\"spec\":$2}" > $1; }
    - |
      database word.json '{"engine":"mysql","replicas":"two"}'
    - |
      database typo.json '{"engin":"mysql"}'
    - |
      database failover.json '{"engine":"mysql","replicas":1,"failover":true}'
warmUp: 2s
duration: 1s
readings:
  type:
    resource: customresourcedefinitions.apiextensions.k8s.io
    path: spec.versions[0].schema.openAPIV3Schema.properties.spec.properties.replicas.type
  rule:
    resource: customresourcedefinitions.apiextensions.k8s.io
    path: spec.versions[0].schema.openAPIV3Schema.properties.spec.x-kubernetes-validations[0].message
show:
  code: false
  picture:
    name: pipeline
    live: false
    pipeline:
      values:
        answer: kubectl create -f orders.json 2>&1 || true
        written: >-
          jq -r '.spec | to_entries[] | "`\(.key): \(.value)`"' orders.json
      gates:
        - label: { en: Field names, zh-cn: 字段名 }
          note: [{ when: { type: "*" }, text: "`engine`, `replicas`, `failover`" }, { en: The CRD lists none, zh-cn: CRD 没有列出 }]
          within: { en: The API server checks what the CRD describes, zh-cn: API 服务器按 CRD 的描述进行检查 }
        - label: { en: Types, zh-cn: 类型 }
          note: [{ when: { type: "*" }, text: "`replicas: {type}`" }, { en: The CRD gives none, zh-cn: CRD 没有规定 }]
          within: { en: The API server checks what the CRD describes, zh-cn: API 服务器按 CRD 的描述进行检查 }
        - label: { en: Rules across fields, zh-cn: 跨字段的规则 }
          note: [{ when: { rule: "*" }, text: { en: "{rule}", zh-cn: 故障转移至少需要 2 个副本 } }, { en: The CRD has none, zh-cn: CRD 没有规则 }]
          within: { en: The API server checks what the CRD describes, zh-cn: API 服务器按 CRD 的描述进行检查 }
      requests:
        - label: Database
          shape: record
          note: "{written}"
          at:
            - - { when: { answer: "*BadRequest*unknown field*" }, is: stop, text: { en: "There is no field `engin`", zh-cn: "没有 `engin` 这个字段" } }
              - { when: { type: "*" }, text: { en: All are known, zh-cn: 都是已知字段 } }
              - { is: skip, text: { en: Not checked, zh-cn: 不检查 } }
            - - { when: { answer: "*must be of type integer*" }, is: stop, text: { en: "`two` is not an integer", zh-cn: "`two` 不是整数" } }
              - { when: { type: "*" }, text: { en: Each value fits, zh-cn: 每个值都符合 } }
              - { is: skip, text: { en: Not checked, zh-cn: 不检查 } }
            - - { when: { answer: "*is invalid*failover needs*" }, is: stop, text: { en: It has only one replica, zh-cn: 它只有一个副本 } }
              - { when: { answer: "*created" }, is: skip, text: { en: Not checked, zh-cn: 不检查 } }
              - { is: wait }
          result:
            - { when: { answer: "*created" }, is: bad, text: { en: The mistake is stored, zh-cn: 错误被存了进去 } }
            - { when: { answer: "*BadRequest*unknown field*" }, is: good, text: { en: "Refused, and Jane is told why", zh-cn: 被拒绝，Jane 得知原因 } }
            - { when: { answer: "*must be of type integer*" }, is: good, text: { en: "Refused, and Jane is told why", zh-cn: 被拒绝，Jane 得知原因 } }
            - { when: { answer: "*is invalid*failover needs*" }, is: good, text: { en: "Refused, and Jane is told why", zh-cn: 被拒绝，Jane 得知原因 } }
settings:
  - name: mistake
    label: { en: Jane writes, zh-cn: Jane 写的是 }
    restart: true
    options:
      - { label: "replicas: two", steps: [cp word.json orders.json] }
      - { label: "engin: mysql", steps: [cp typo.json orders.json] }
      - { label: { en: Failover with 1 replica, zh-cn: 单副本故障转移 }, steps: [cp failover.json orders.json] }
  - name: checks
    label: { en: The CRD checks, zh-cn: CRD 检查的内容 }
    object: CustomResourceDefinition/databases.data.example.com
    field: spec.versions[0].schema.openAPIV3Schema.properties.spec
    restart: true
    options:
      - label: { en: Nothing, zh-cn: 不检查 }
        value: { type: object, x-kubernetes-preserve-unknown-fields: true }
      - label: { en: Each field, zh-cn: 各个字段 }
        value:
          type: object
          properties: { engine: { type: string }, replicas: { type: integer, default: 1 }, failover: { type: boolean, default: false } }
      - label: { en: Fields and a rule, zh-cn: 字段加规则 }
        value:
          type: object
          properties: { engine: { type: string }, replicas: { type: integer, default: 1 }, failover: { type: boolean, default: false } }
          x-kubernetes-validations: [{ rule: "!self.failover || self.replicas >= 2", message: failover needs at least 2 replicas }]
narration:
  - when: { checks: Nothing, picture.passed: 3 }
    text: { en: "The CRD accepts any `spec`, so the mistake is stored.", zh-cn: CRD 接受任何 `spec`，错误就这样存了进去。 }
  - when: { picture.passed: 3 }
    text: { en: "Each field is valid by itself, so the mistake is stored.", zh-cn: 每个字段单独看都合法，错误还是存了进去。 }
  - text: { en: "The API server refuses the Database, and says why.", zh-cn: API 服务器拒绝了这个 Database，并说明了原因。 }
claims:
  - says: all three are stored
    steps:
      - expect: { picture.passed: 3 }
      - choose: { mistake: "engin: mysql" }
      - expect: { picture.passed: 3 }
      - choose: { mistake: Failover with 1 replica }
      - expect: { picture.passed: 3 }
  - says: is refused because it is no integer
    steps:
      - choose: { checks: Each field }
      - expect: { picture.passed: 1 }
      - choose: { mistake: "engin: mysql" }
      - expect: { picture.passed: 0 }
  - says: The third mistake survives that
    steps:
      - choose: { checks: Each field, mistake: Failover with 1 replica }
      - expect: { picture.passed: 3 }
      - choose: { checks: Fields and a rule }
      - expect: { picture.passed: 2, picture.results: good }
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: databases.data.example.com }
spec:
  group: data.example.com
  scope: Namespaced
  names: { kind: Database, plural: databases }
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec: { type: object, x-kubernetes-preserve-unknown-fields: true }
