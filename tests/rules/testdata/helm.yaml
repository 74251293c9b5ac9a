# Each case is a command of Helm 4.2.0 for the chart `c`, with what it printed (standard output, then standard error) and its exit code.
- rule: a partial version in a constraint is a range
  files:
    templates/t.yaml: |
      {{- range $c := list "1" "1.2" "1.2.x" "*" "=1.2.3" "!=1.2.3" ">1.2" ">1" ">1.2.3" "<1.2" "<=1.2" "<=1.2.3" ">=1.2.3" "=>1.2" "=<1" }}
      "{{ $c }}": "{{ range splitList " " "0.0.3 0.0.4 0.2.0 0.2.5 0.3.0 1.0.0 1.1.9 1.2.0 1.2.3-rc.1 1.2.3 1.2.4 1.3.0-rc.1 1.3.0 2.0.0" }}{{ if semverCompare $c . }} {{ . }}{{ end }}{{ end }}"
      {{- end }}
  line: helm template r ./c
  output: |-
    ---
    # Source: c/templates/t.yaml
    "1": " 1.0.0 1.1.9 1.2.0 1.2.3 1.2.4 1.3.0"
    "1.2": " 1.2.0 1.2.3 1.2.4"
    "1.2.x": " 1.2.0 1.2.3 1.2.4"
    "*": " 0.0.3 0.0.4 0.2.0 0.2.5 0.3.0 1.0.0 1.1.9 1.2.0 1.2.3 1.2.4 1.3.0 2.0.0"
    "=1.2.3": " 1.2.3"
    "!=1.2.3": " 0.0.3 0.0.4 0.2.0 0.2.5 0.3.0 1.0.0 1.1.9 1.2.0 1.2.4 1.3.0 2.0.0"
    ">1.2": " 1.3.0 2.0.0"
    ">1": " 2.0.0"
    ">1.2.3": " 1.2.4 1.3.0 2.0.0"
    "<1.2": " 0.0.3 0.0.4 0.2.0 0.2.5 0.3.0 1.0.0 1.1.9"
    "<=1.2": " 0.0.3 0.0.4 0.2.0 0.2.5 0.3.0 1.0.0 1.1.9 1.2.0 1.2.3 1.2.4"
    "<=1.2.3": " 0.0.3 0.0.4 0.2.0 0.2.5 0.3.0 1.0.0 1.1.9 1.2.0 1.2.3"
    ">=1.2.3": " 1.2.3 1.2.4 1.3.0 2.0.0"
    "=>1.2": " 1.2.0 1.2.3 1.2.4 1.3.0 2.0.0"
    "=<1": " 0.0.3 0.0.4 0.2.0 0.2.5 0.3.0 1.0.0 1.1.9 1.2.0 1.2.3 1.2.4 1.3.0"
  code: 0
- rule: a caret fixes the first component that is not zero
  files:
    templates/t.yaml: |
      {{- range $c := list "^1.2.3" "^1.2" "^1" "^0.2.0" "^0.2" "^0.0.3" "^0.0" "^0" }}
      "{{ $c }}": "{{ range splitList " " "0.0.3 0.0.4 0.2.0 0.2.5 0.3.0 1.0.0 1.1.9 1.2.0 1.2.3-rc.1 1.2.3 1.2.4 1.3.0-rc.1 1.3.0 2.0.0" }}{{ if semverCompare $c . }} {{ . }}{{ end }}{{ end }}"
      {{- end }}
  line: helm template r ./c
  output: |-
    ---
    # Source: c/templates/t.yaml
    "^1.2.3": " 1.2.3 1.2.4 1.3.0"
    "^1.2": " 1.2.0 1.2.3 1.2.4 1.3.0"
    "^1": " 1.0.0 1.1.9 1.2.0 1.2.3 1.2.4 1.3.0"
    "^0.2.0": " 0.2.0 0.2.5"
    "^0.2": " 0.2.0 0.2.5"
    "^0.0.3": " 0.0.3"
    "^0.0": " 0.0.3 0.0.4"
    "^0": " 0.0.3 0.0.4 0.2.0 0.2.5 0.3.0"
  code: 0
- rule: a tilde fixes the minor version, if there is one
  files:
    templates/t.yaml: |
      {{- range $c := list "~1.2.3" "~1.2" "~1" "~0.2.0" "~0.0.3" "~0.0.0" "~>1.2" "~*" }}
      "{{ $c }}": "{{ range splitList " " "0.0.3 0.0.4 0.2.0 0.2.5 0.3.0 1.0.0 1.1.9 1.2.0 1.2.3-rc.1 1.2.3 1.2.4 1.3.0-rc.1 1.3.0 2.0.0" }}{{ if semverCompare $c . }} {{ . }}{{ end }}{{ end }}"
      {{- end }}
  line: helm template r ./c
  output: |-
    ---
    # Source: c/templates/t.yaml
    "~1.2.3": " 1.2.3 1.2.4"
    "~1.2": " 1.2.0 1.2.3 1.2.4"
    "~1": " 1.0.0 1.1.9 1.2.0 1.2.3 1.2.4 1.3.0"
    "~0.2.0": " 0.2.0 0.2.5"
    "~0.0.3": " 0.0.3 0.0.4"
    "~0.0.0": " 0.0.3 0.0.4 0.2.0 0.2.5 0.3.0 1.0.0 1.1.9 1.2.0 1.2.3 1.2.4 1.3.0 2.0.0"
    "~>1.2": " 1.2.0 1.2.3 1.2.4"
    "~*": " 0.0.3 0.0.4 0.2.0 0.2.5 0.3.0 1.0.0 1.1.9 1.2.0 1.2.3 1.2.4 1.3.0 2.0.0"
  code: 0
- rule: a prerelease matches only a constraint with one
  files:
    templates/t.yaml: |
      {{- range $c := list ">=1.2.0-0" "^1.2.3-0" "~1.2.3-0" "<1.3.0-rc.2" "=1.2.3-rc.1" }}
      "{{ $c }}": "{{ range splitList " " "0.0.3 0.0.4 0.2.0 0.2.5 0.3.0 1.0.0 1.1.9 1.2.0 1.2.3-rc.1 1.2.3 1.2.4 1.3.0-rc.1 1.3.0 2.0.0" }}{{ if semverCompare $c . }} {{ . }}{{ end }}{{ end }}"
      {{- end }}
  line: helm template r ./c
  output: |-
    ---
    # Source: c/templates/t.yaml
    ">=1.2.0-0": " 1.2.0 1.2.3-rc.1 1.2.3 1.2.4 1.3.0-rc.1 1.3.0 2.0.0"
    "^1.2.3-0": " 1.2.3-rc.1 1.2.3 1.2.4 1.3.0-rc.1 1.3.0"
    "~1.2.3-0": " 1.2.3-rc.1 1.2.3 1.2.4"
    "<1.3.0-rc.2": " 0.0.3 0.0.4 0.2.0 0.2.5 0.3.0 1.0.0 1.1.9 1.2.0 1.2.3-rc.1 1.2.3 1.2.4 1.3.0-rc.1"
    "=1.2.3-rc.1": " 1.2.3-rc.1"
  code: 0
- rule: constraints combine with commas, bars and hyphens
  files:
    templates/t.yaml: |
      {{- range $c := list ">=1.2, <1.3" "<0.2 || >=2" "1.1 - 1.2" }}
      "{{ $c }}": "{{ range splitList " " "0.0.3 0.0.4 0.2.0 0.2.5 0.3.0 1.0.0 1.1.9 1.2.0 1.2.3-rc.1 1.2.3 1.2.4 1.3.0-rc.1 1.3.0 2.0.0" }}{{ if semverCompare $c . }} {{ . }}{{ end }}{{ end }}"
      {{- end }}
  line: helm template r ./c
  output: |-
    ---
    # Source: c/templates/t.yaml
    ">=1.2, <1.3": " 1.2.0 1.2.3 1.2.4"
    "<0.2 || >=2": " 0.0.3 0.0.4 2.0.0"
    "1.1 - 1.2": " 1.1.9 1.2.0 1.2.3 1.2.4"
  code: 0
- rule: prereleases are ordered part by part, numbers before words
  files:
    templates/t.yaml: |
      k0: {{ (semver "1.0.0-a").Compare (semver "1.0.0-a.1") | toJson | quote }}
      k1: {{ (semver "1.0.0-a.1").Compare (semver "1.0.0-a") | toJson | quote }}
      k2: {{ (semver "1.0.0-2").Compare (semver "1.0.0-10") | toJson | quote }}
      k3: {{ (semver "1.0.0-10").Compare (semver "1.0.0-a") | toJson | quote }}
      k4: {{ (semver "1.0.0-a").Compare (semver "1.0.0-10") | toJson | quote }}
      k5: {{ (semver "1.0.0-a").Compare (semver "1.0.0-b") | toJson | quote }}
      k6: {{ (semver "1.0.0-b").Compare (semver "1.0.0-a") | toJson | quote }}
      k7: {{ (semver "1.0.0-a.1").Compare (semver "1.0.0-a.2") | toJson | quote }}
      k8: {{ (semver "1.0.0-a").Compare (semver "1.0.0-a") | toJson | quote }}
  line: helm template r ./c
  output: |-
    ---
    # Source: c/templates/t.yaml
    k0: "-1"
    k1: "1"
    k2: "-1"
    k3: "-1"
    k4: "1"
    k5: "-1"
    k6: "1"
    k7: "-1"
    k8: "0"
  code: 0
- rule: versions compare and increment
  files:
    templates/t.yaml: |
      k0: {{ (semver "1.2.3").LessThan (semver "1.2.2") | toJson | quote }}
      k1: {{ (semver "1.2.3").LessThan (semver "1.2.3") | toJson | quote }}
      k2: {{ (semver "1.2.3").LessThan (semver "1.2.4") | toJson | quote }}
      k3: {{ (semver "1.2.3").LessThanEqual (semver "1.2.2") | toJson | quote }}
      k4: {{ (semver "1.2.3").LessThanEqual (semver "1.2.3") | toJson | quote }}
      k5: {{ (semver "1.2.3").LessThanEqual (semver "1.2.4") | toJson | quote }}
      k6: {{ (semver "1.2.3").Equal (semver "1.2.2") | toJson | quote }}
      k7: {{ (semver "1.2.3").Equal (semver "1.2.3") | toJson | quote }}
      k8: {{ (semver "1.2.3").Equal (semver "1.2.4") | toJson | quote }}
      k9: {{ (semver "1.2.3").GreaterThan (semver "1.2.2") | toJson | quote }}
      k10: {{ (semver "1.2.3").GreaterThan (semver "1.2.3") | toJson | quote }}
      k11: {{ (semver "1.2.3").GreaterThan (semver "1.2.4") | toJson | quote }}
      k12: {{ (semver "1.2.3").IncPatch.String | toJson | quote }}
      k13: {{ (semver "1.2.3-a").IncPatch.String | toJson | quote }}
      k14: {{ (semver "1.2.3").IncMinor.String | toJson | quote }}
      k15: {{ (semver "1.2.3").IncMajor.String | toJson | quote }}
  line: helm template r ./c
  output: |-
    ---
    # Source: c/templates/t.yaml
    k0: "false"
    k1: "false"
    k2: "true"
    k3: "false"
    k4: "true"
    k5: "true"
    k6: "false"
    k7: "true"
    k8: "false"
    k9: "true"
    k10: "false"
    k11: "false"
    k12: "\"1.2.4\""
    k13: "\"1.2.3\""
    k14: "\"1.3.0\""
    k15: "\"2.0.0\""
  code: 0
- rule: paths are cleaned lexically
  files:
    templates/t.yaml: |
      k0: {{ clean "a/../b" | toJson | quote }}
      k1: {{ base "a/../b" | toJson | quote }}
      k2: {{ dir "a/../b" | toJson | quote }}
      k3: {{ clean "../../a" | toJson | quote }}
      k4: {{ base "../../a" | toJson | quote }}
      k5: {{ dir "../../a" | toJson | quote }}
      k6: {{ clean "/../a" | toJson | quote }}
      k7: {{ base "/../a" | toJson | quote }}
      k8: {{ dir "/../a" | toJson | quote }}
      k9: {{ clean "a/./b//" | toJson | quote }}
      k10: {{ base "a/./b//" | toJson | quote }}
      k11: {{ dir "a/./b//" | toJson | quote }}
      k12: {{ clean "" | toJson | quote }}
      k13: {{ base "" | toJson | quote }}
      k14: {{ dir "" | toJson | quote }}
      k15: {{ clean "a/.." | toJson | quote }}
      k16: {{ base "a/.." | toJson | quote }}
      k17: {{ dir "a/.." | toJson | quote }}
      k18: {{ clean "/" | toJson | quote }}
      k19: {{ base "/" | toJson | quote }}
      k20: {{ dir "/" | toJson | quote }}
  line: helm template r ./c
  output: |-
    ---
    # Source: c/templates/t.yaml
    k0: "\"b\""
    k1: "\"b\""
    k2: "\".\""
    k3: "\"../../a\""
    k4: "\"a\""
    k5: "\"../..\""
    k6: "\"/a\""
    k7: "\"a\""
    k8: "\"/\""
    k9: "\"a/b\""
    k10: "\"b\""
    k11: "\"a/b\""
    k12: "\".\""
    k13: "\".\""
    k14: "\".\""
    k15: "\".\""
    k16: "\"..\""
    k17: "\"a\""
    k18: "\"/\""
    k19: "\"/\""
    k20: "\"/\""
  code: 0
- rule: URLs are split and joined
  files:
    templates/t.yaml: |
      k0: {{ urlParse "mailto:a@b" | toJson | quote }}
      k1: {{ urlParse "https://u:p@h:1/a%20b?q=1#f" | toJson | quote }}
      k2: {{ urlParse "/a" | toJson | quote }}
      k3: {{ urlParse "a/b" | toJson | quote }}
      k4: {{ urlParse "file:///a" | toJson | quote }}
      k5: {{ urlParse "http://h" | toJson | quote }}
      k6: {{ urlJoin (dict "scheme" "http" "host" "h" "path" "a") | toJson | quote }}
      k7: {{ urlJoin (dict "scheme" "mailto" "opaque" "a@b") | toJson | quote }}
      k8: {{ urlJoin (dict "path" "a" "query" "q" "fragment" "f") | toJson | quote }}
      k9: {{ urlJoin (dict "host" "h" "userinfo" "u") | toJson | quote }}
      k10: {{ urlJoin (dict "host" "h" "path" "/a") | toJson | quote }}
  line: helm template r ./c
  output: |-
    ---
    # Source: c/templates/t.yaml
    k0: "{\"fragment\":\"\",\"host\":\"\",\"hostname\":\"\",\"opaque\":\"a@b\",\"path\":\"\",\"query\":\"\",\"scheme\":\"mailto\",\"userinfo\":\"\"}"
    k1: "{\"fragment\":\"f\",\"host\":\"h:1\",\"hostname\":\"h\",\"opaque\":\"\",\"path\":\"/a b\",\"query\":\"q=1\",\"scheme\":\"https\",\"userinfo\":\"u:p\"}"
    k2: "{\"fragment\":\"\",\"host\":\"\",\"hostname\":\"\",\"opaque\":\"\",\"path\":\"/a\",\"query\":\"\",\"scheme\":\"\",\"userinfo\":\"\"}"
    k3: "{\"fragment\":\"\",\"host\":\"\",\"hostname\":\"\",\"opaque\":\"\",\"path\":\"a/b\",\"query\":\"\",\"scheme\":\"\",\"userinfo\":\"\"}"
    k4: "{\"fragment\":\"\",\"host\":\"\",\"hostname\":\"\",\"opaque\":\"\",\"path\":\"/a\",\"query\":\"\",\"scheme\":\"file\",\"userinfo\":\"\"}"
    k5: "{\"fragment\":\"\",\"host\":\"h\",\"hostname\":\"h\",\"opaque\":\"\",\"path\":\"\",\"query\":\"\",\"scheme\":\"http\",\"userinfo\":\"\"}"
    k6: "\"http://h/a\""
    k7: "\"mailto:a@b\""
    k8: "\"a?q#f\""
    k9: "\"//u@h\""
    k10: "\"//h/a\""
  code: 0
- rule: dates follow Go layouts
  files:
    templates/t.yaml: |
      k0: {{ dateInZone "3PM 03pm 15:04:05.000 05.999" 0 "UTC" | toJson | quote }}
      k1: {{ dateInZone "3PM 03pm 15:04:05.000 05.999" 43200 "UTC" | toJson | quote }}
      k2: {{ dateInZone "3PM 03pm 15:04:05.000 05.999" 43199 "UTC" | toJson | quote }}
      k3: {{ toDate "2006-01-02" "2020-02-28" | dateModify "48h" | date "2006-01-02" | toJson | quote }}
      k4: {{ toDate "2006-01-02" "2020-02-28" | dateModify "x" | unixEpoch | toJson | quote }}
      k5: {{ mustToDate "2006-01-02" "2020-02-28" | mustDateModify "-1s" | unixEpoch | toJson | quote }}
  line: helm template r ./c
  output: |-
    ---
    # Source: c/templates/t.yaml
    k0: "\"12AM 12am 00:00:00.000 00\""
    k1: "\"12PM 12pm 12:00:00.000 00\""
    k2: "\"11AM 11am 11:59:59.000 59\""
    k3: "\"2020-03-01\""
    k4: "\"1582848000\""
    k5: "\"1582847999\""
  code: 0
- rule: durations are rounded down to their largest unit
  files:
    templates/t.yaml: |
      k0: {{ durationRound "1s" | toJson | quote }}
      k1: {{ durationRound "61s" | toJson | quote }}
      k2: {{ durationRound "60s" | toJson | quote }}
      k3: {{ durationRound "2h10m" | toJson | quote }}
      k4: {{ durationRound "49h" | toJson | quote }}
      k5: {{ durationRound "-90m" | toJson | quote }}
      k6: {{ durationRound "x" | toJson | quote }}
      k7: {{ durationRound (int64 7300000000000) | toJson | quote }}
      k8: {{ durationRound 1.5 | toJson | quote }}
      k9: {{ duration "95" | toJson | quote }}
      k10: {{ duration (int64 95) | toJson | quote }}
      k11: {{ duration "x" | toJson | quote }}
  line: helm template r ./c
  output: |-
    ---
    # Source: c/templates/t.yaml
    k0: "\"0s\""
    k1: "\"1m\""
    k2: "\"60s\""
    k3: "\"2h\""
    k4: "\"2d\""
    k5: "\"1h\""
    k6: "\"0s\""
    k7: "\"2h\""
    k8: "\"0s\""
    k9: "\"1m35s\""
    k10: "\"1m35s\""
    k11: "\"0s\""
  code: 0
- rule: strings are cut by bytes and at words
  files:
    templates/t.yaml: |
      k0: {{ trunc -2 "hello" | toJson | quote }}
      k1: {{ trunc -5 "hello" | toJson | quote }}
      k2: {{ trunc -9 "hello" | toJson | quote }}
      k3: {{ trunc 5 "hello" | toJson | quote }}
      k4: {{ trunc 9 "hello" | toJson | quote }}
      k5: {{ substr 1 -1 "hello" | toJson | quote }}
      k6: {{ substr 1 9 "hello" | toJson | quote }}
      k7: {{ substr -1 2 "hello" | toJson | quote }}
      k8: {{ substr 2 2 "hello" | toJson | quote }}
      k9: {{ substr 0 0 "hello" | toJson | quote }}
      k10: {{ abbrev 4 "hello" | toJson | quote }}
      k11: {{ abbrev 5 "hello" | toJson | quote }}
      k12: {{ abbrev 3 "hello" | toJson | quote }}
      k13: {{ abbrevboth 5 10 "1234 5678 9123" | toJson | quote }}
      k14: {{ abbrevboth 1 6 "1234 5678 9123" | toJson | quote }}
      k15: {{ abbrevboth 0 3 "hello" | toJson | quote }}
      k16: {{ wrap 5 "ab cd ef g" | toJson | quote }}
      k17: {{ wrap 4 "ab cd e f" | toJson | quote }}
      k18: {{ trimAll "a" "aaa" | toJson | quote }}
      k19: {{ trimAll "a" "aba" | toJson | quote }}
      k20: {{ trimSuffix "" "a" | toJson | quote }}
      k21: {{ trimSuffix "b" "a" | toJson | quote }}
      k22: {{ trimPrefix "b" "ab" | toJson | quote }}
      k23: {{ replace "" "-" "ab" | toJson | quote }}
      k24: {{ splitn "," 0 "a,b" | toJson | quote }}
      k25: {{ splitn "," -1 "a,b" | toJson | quote }}
      k26: {{ splitn "," 2 "a,b" | toJson | quote }}
      k27: {{ splitn "," 2 "a,b,c" | toJson | quote }}
      k28: {{ cat "a" nil "b" | toJson | quote }}
  line: helm template r ./c
  output: |-
    ---
    # Source: c/templates/t.yaml
    k0: "\"lo\""
    k1: "\"hello\""
    k2: "\"hello\""
    k3: "\"hello\""
    k4: "\"hello\""
    k5: "\"ello\""
    k6: "\"ello\""
    k7: "\"he\""
    k8: "\"\""
    k9: "\"\""
    k10: "\"h...\""
    k11: "\"hello\""
    k12: "\"hello\""
    k13: "\"...5678...\""
    k14: "\"1234 5678 9123\""
    k15: "\"hello\""
    k16: "\"ab cd\\nef g\""
    k17: "\"ab\\ncd e\\nf\""
    k18: "\"\""
    k19: "\"b\""
    k20: "\"a\""
    k21: "\"a\""
    k22: "\"ab\""
    k23: "\"-a-b-\""
    k24: "{}"
    k25: "{\"_0\":\"a\",\"_1\":\"b\"}"
    k26: "{\"_0\":\"a\",\"_1\":\"b\"}"
    k27: "{\"_0\":\"a\",\"_1\":\"b,c\"}"
    k28: "\"a b\""
  code: 0
- rule: booleans and strings convert to numbers
  files:
    templates/t.yaml: |
      k0: {{ int true | toJson | quote }}
      k1: {{ int false | toJson | quote }}
      k2: {{ float64 true | toJson | quote }}
      k3: {{ float64 false | toJson | quote }}
      k4: {{ float64 "-1.5" | toJson | quote }}
      k5: {{ float64 "x" | toJson | quote }}
      k6: {{ float64 (list) | toJson | quote }}
      k7: {{ float64 "NaN" | toString | toJson | quote }}
      k8: {{ float64 "-inf" | toString | toJson | quote }}
      k9: {{ float64 "Inf" | toString | toJson | quote }}
      k10: {{ int -1.9 | toJson | quote }}
      k11: {{ toDecimal "17" | toJson | quote }}
      k12: {{ toDecimal "9" | toJson | quote }}
      k13: {{ max 1 3 2 | toJson | quote }}
      k14: {{ min 2 1 3 | toJson | quote }}
      k15: {{ addf 0.1 0.2 | toJson | quote }}
  line: helm template r ./c
  output: |-
    ---
    # Source: c/templates/t.yaml
    k0: "1"
    k1: "0"
    k2: "1"
    k3: "0"
    k4: "-1.5"
    k5: "0"
    k6: "0"
    k7: "\"NaN\""
    k8: "\"-Inf\""
    k9: "\"+Inf\""
    k10: "-1"
    k11: "15"
    k12: "0"
    k13: "3"
    k14: "1"
    k15: "0.3"
  code: 0
- rule: sequences count towards their end
  files:
    templates/t.yaml: |
      k0: {{ seq  | toJson | quote }}
      k1: {{ seq 3 | toJson | quote }}
      k2: {{ seq 0 | toJson | quote }}
      k3: {{ seq -1 | toJson | quote }}
      k4: {{ seq 3 1 | toJson | quote }}
      k5: {{ seq 1 3 | toJson | quote }}
      k6: {{ seq 1 2 5 | toJson | quote }}
      k7: {{ seq 5 -2 1 | toJson | quote }}
      k8: {{ seq 5 2 1 | toJson | quote }}
      k9: {{ seq 1 -1 3 | toJson | quote }}
      k10: {{ seq 2 2 | toJson | quote }}
      k11: {{ seq 1 2 3 4 | toJson | quote }}
      k12: {{ untilStep 0 3 0 | toJson | quote }}
      k13: {{ untilStep 3 0 1 | toJson | quote }}
      k14: {{ untilStep 3 0 -2 | toJson | quote }}
      k15: {{ untilStep 0 3 -1 | toJson | quote }}
      k16: {{ untilStep 1 1 1 | toJson | quote }}
  line: helm template r ./c
  output: |-
    ---
    # Source: c/templates/t.yaml
    k0: "\"\""
    k1: "\"1 2 3\""
    k2: "\"1 0\""
    k3: "\"1 0 -1\""
    k4: "\"3 2 1\""
    k5: "\"1 2 3\""
    k6: "\"1 3 5\""
    k7: "\"5 3 1\""
    k8: "\"\""
    k9: "\"\""
    k10: "\"2\""
    k11: "\"\""
    k12: "[]"
    k13: "[]"
    k14: "[3,1]"
    k15: "[]"
    k16: "[]"
  code: 0
- rule: lists and maps are compared deeply
  files:
    templates/t.yaml: |
      k0: {{ deepEqual (list 1) (list 1 2) | toJson | quote }}
      k1: {{ deepEqual (list 1) 1 | toJson | quote }}
      k2: {{ deepEqual (list 1) (list 2) | toJson | quote }}
      k3: {{ deepEqual (dict "a" nil) (dict "b" nil) | toJson | quote }}
      k4: {{ deepEqual (dict "a" 1) (dict "a" 2) | toJson | quote }}
      k5: {{ deepEqual (dict "a" 1) (dict "a" 1 "b" 2) | toJson | quote }}
      k6: {{ deepEqual (dict) 1 | toJson | quote }}
      k7: {{ uniq (list (list 1) (list 1) (dict "a" 1) (dict "a" 1) (list 2)) | toJson | quote }}
      k8: {{ slice (list) 0 | toJson | quote }}
      k9: {{ slice (list 1 2) 0 2 | toJson | quote }}
      k10: {{ slice (list 1 2) 1 1 | toJson | quote }}
      k11: {{ chunk 2 (list 1 2 3) | toJson | quote }}
      k12: {{ kindOf nil | toJson | quote }}
      k13: {{ kindOf (semver "1.0.0") | toJson | quote }}
      k14: {{ kindOf now | toJson | quote }}
      k15: {{ typeIsLike "semver.Version" (semver "1.0.0") | toJson | quote }}
      k16: {{ typeIsLike "string" 1 | toJson | quote }}
      k17: {{ regexSplit "a" "" -1 | toJson | quote }}
      k18: {{ regexFindAll "a" "aa" 0 | toJson | quote }}
  line: helm template r ./c
  output: |-
    ---
    # Source: c/templates/t.yaml
    k0: "false"
    k1: "false"
    k2: "false"
    k3: "false"
    k4: "false"
    k5: "false"
    k6: "false"
    k7: "[[1],{\"a\":1},[2]]"
    k8: "null"
    k9: "[1,2]"
    k10: "[]"
    k11: "[[1,2],[3]]"
    k12: "\"invalid\""
    k13: "\"ptr\""
    k14: "\"struct\""
    k15: "true"
    k16: "false"
    k17: "[\"\"]"
    k18: "null"
  code: 0
- rule: TOML leaves out null
  files:
    templates/t.yaml: |
      k0: {{ toToml (dict "a" nil "b" 1 "c" (dict "d" (list 1 2))) | toJson | quote }}
  line: helm template r ./c
  output: |-
    ---
    # Source: c/templates/t.yaml
    k0: "\"b = 1\\n\\n[c]\\n  d = [1, 2]\\n\""
  code: 0
- rule: a slice must not end after its list
  files:
    templates/t.yaml: |
      k: {{ slice (list 1) 0 2 }}
  line: helm template r ./c
  output: |-
    Error: template: c/templates/t.yaml:1:6: executing "c/templates/t.yaml" at <slice (list 1) 0 2>: error calling slice: reflect.Value.Slice: slice index out of bounds

    Use --debug flag to render out invalid YAML
  code: 1
- rule: a slice must not end before it begins
  files:
    templates/t.yaml: |
      k: {{ slice (list 1 2) 2 1 }}
  line: helm template r ./c
  output: |-
    Error: template: c/templates/t.yaml:1:6: executing "c/templates/t.yaml" at <slice (list 1 2) 2 1>: error calling slice: reflect.Value.Slice: slice index out of bounds

    Use --debug flag to render out invalid YAML
  code: 1
- rule: a substring must not end before it begins
  files:
    templates/t.yaml: |
      k: {{ substr 3 1 "hello" }}
  line: helm template r ./c
  output: |-
    Error: template: c/templates/t.yaml:1:6: executing "c/templates/t.yaml" at <substr 3 1 "hello">: error calling substr: runtime error: slice bounds out of range [3:1]

    Use --debug flag to render out invalid YAML
  code: 1
- rule: concat needs lists
  files:
    templates/t.yaml: |
      k: {{ concat (list) 1 }}
  line: helm template r ./c
  output: |-
    Error: template: c/templates/t.yaml:1:6: executing "c/templates/t.yaml" at <concat (list) 1>: error calling concat: Cannot concat type int as list

    Use --debug flag to render out invalid YAML
  code: 1
- rule: chunk needs a list
  files:
    templates/t.yaml: |
      k: {{ chunk 1 1 }}
  line: helm template r ./c
  output: |-
    Error: template: c/templates/t.yaml:1:6: executing "c/templates/t.yaml" at <chunk 1 1>: error calling chunk: Cannot chunk type int

    Use --debug flag to render out invalid YAML
  code: 1
- rule: dig needs a key and a default
  files:
    templates/t.yaml: |
      k: {{ dig "a" (dict) }}
  line: helm template r ./c
  output: |-
    Error: template: c/templates/t.yaml:1:6: executing "c/templates/t.yaml" at <dig "a" (dict)>: error calling dig: dig needs at least three arguments

    Use --debug flag to render out invalid YAML
  code: 1
- rule: dig needs maps
  files:
    templates/t.yaml: |
      k: {{ dig "a" "b" 0 (dict "a" 1) }}
  line: helm template r ./c
  output: |-
    Error: template: c/templates/t.yaml:1:6: executing "c/templates/t.yaml" at <dig "a" "b" 0 (dict "a" 1)>: error calling dig: interface conversion: interface {} is int, not map[string]interface {}

    Use --debug flag to render out invalid YAML
  code: 1
- rule: division by zero fails
  files:
    templates/t.yaml: |
      k: {{ divf 1 0 }}
  line: helm template r ./c
  output: |-
    Error: template: c/templates/t.yaml:1:6: executing "c/templates/t.yaml" at <divf 1 0>: error calling divf: decimal division by 0

    Use --debug flag to render out invalid YAML
  code: 1
- rule: randInt needs a range
  files:
    templates/t.yaml: |
      k: {{ randInt 1 1 }}
  line: helm template r ./c
  output: |-
    Error: template: c/templates/t.yaml:1:6: executing "c/templates/t.yaml" at <randInt 1 1>: error calling randInt: invalid argument to Intn

    Use --debug flag to render out invalid YAML
  code: 1
- rule: a list function rejects nil
  files:
    templates/t.yaml: |
      k: {{ first nil }}
  line: helm template r ./c
  output: |-
    Error: template: c/templates/t.yaml:1:6: executing "c/templates/t.yaml" at <first nil>: error calling first: runtime error: invalid memory address or nil pointer dereference

    Use --debug flag to render out invalid YAML
  code: 1
- rule: required rejects an empty string
  files:
    templates/t.yaml: |
      k: {{ required "needed" "" }}
  line: helm template r ./c
  output: |-
    Error: execution error at (c/templates/t.yaml:1:6): needed

    Use --debug flag to render out invalid YAML
  code: 1
- rule: mustDateModify reports its duration
  files:
    templates/t.yaml: |
      k: {{ now | mustDateModify "x" }}
  line: helm template r ./c
  output: |-
    Error: template: c/templates/t.yaml:1:12: executing "c/templates/t.yaml" at <mustDateModify "x">: error calling mustDateModify: time: invalid duration "x"

    Use --debug flag to render out invalid YAML
  code: 1
- rule: --set infers integers only without leading zeros and within 64 bits
  files:
    templates/t.yaml: |
      values: {{ toJson .Values }}
  line: helm template r ./c --set 'a=0,b=01,c=-1,d=9223372036854775807,e=9223372036854775808,f=-9223372036854775808,g=TRUE'
  output: |-
    ---
    # Source: c/templates/t.yaml
    values: {"a":0,"b":"01","c":-1,"d":9223372036854775807,"e":"9223372036854775808","f":-9223372036854775808,"g":true}
  code: 0
- rule: --set has escapes and lists
  files:
    templates/t.yaml: |
      values: {{ toJson .Values }}
  line: helm template r ./c --set 'a\.b=c\,d,l={1,2},m=3,n='
  output: |-
    ---
    # Source: c/templates/t.yaml
    values: {"a.b":"c,d","l":[1,2],"m":3,"n":""}
  code: 0
- rule: --set fills lists by index
  files:
    templates/t.yaml: |
      values: {{ toJson .Values }}
  line: helm template r ./c --set 'a[1]=x,a[0].b=y,c[0][1]=z,c[0][0]=w'
  output: |-
    ---
    # Source: c/templates/t.yaml
    values: {"a":[{"b":"y"},"x"],"c":[["w","z"]]}
  code: 0
- rule: --set-json reads several values
  files:
    templates/t.yaml: |
      values: {{ toJson .Values }}
  line: helm template r ./c --set-json 'a=[1,2],b={"c":1,"d":2},e=,f=1'
  output: |-
    ---
    # Source: c/templates/t.yaml
    values: {"a":[1,2],"b":{"c":1,"d":2},"e":null,"f":1}
  code: 0
- rule: --set-literal takes the rest as it is
  files:
    templates/t.yaml: |
      values: {{ toJson .Values }}
  line: helm template r ./c --set-literal 'a.b=c,d=e'
  output: |-
    ---
    # Source: c/templates/t.yaml
    values: {"a":{"b":"c,d=e"}}
  code: 0
- rule: "--set: a key needs a value"
  files:
    templates/t.yaml: |
      values: {{ toJson .Values }}
  line: helm template r ./c --set a
  output: 'Error: failed parsing --set data: key "a" has no value'
  code: 1
- rule: "--set: a key must not end with a comma"
  files:
    templates/t.yaml: |
      values: {{ toJson .Values }}
  line: helm template r ./c --set 'a,'
  output: 'Error: failed parsing --set data: key "a" has no value (cannot end with ,)'
  code: 1
- rule: "--set: a nested key needs a name"
  files:
    templates/t.yaml: |
      values: {{ toJson .Values }}
  line: helm template r ./c --set a.=1
  output: 'Error: failed parsing --set data: key map "a" has no value'
  code: 1
- rule: "--set: an index must be a number"
  files:
    templates/t.yaml: |
      values: {{ toJson .Values }}
  line: helm template r ./c --set 'a[x]=1'
  output: 'Error: failed parsing --set data: error parsing index: strconv.Atoi: parsing "x": invalid syntax'
  code: 1
- rule: "--set: an index must not be negative"
  files:
    templates/t.yaml: |
      values: {{ toJson .Values }}
  line: helm template r ./c --set 'a[-1]=1'
  output: "Error: failed parsing --set data: negative -1 index not allowed"
  code: 1
- rule: "--set: a list must be closed"
  files:
    templates/t.yaml: |
      values: {{ toJson .Values }}
  line: helm template r ./c --set 'a={1,2'
  output: "Error: failed parsing --set data: list must terminate with '}'"
  code: 1
- rule: "--set: a scalar is not a map"
  files:
    templates/t.yaml: |
      values: {{ toJson .Values }}
  line: helm template r ./c --set 'a=1,a.b=2'
  output: "Error: failed parsing --set data: unable to parse key: interface conversion: interface {} is int64, not map[string]interface {}"
  code: 1
- rule: "--set: a scalar is not a list"
  files:
    templates/t.yaml: |
      values: {{ toJson .Values }}
  line: helm template r ./c --set 'a=x,a[0]=2'
  output: "Error: failed parsing --set data: unable to parse key: interface conversion: interface {} is string, not []interface {}"
  code: 1
- rule: "--set: a list is not a map"
  files:
    templates/t.yaml: |
      values: {{ toJson .Values }}
  line: helm template r ./c --set 'a={1},a.b=2'
  output: "Error: failed parsing --set data: unable to parse key: interface conversion: interface {} is []interface {}, not map[string]interface {}"
  code: 1
- rule: Chart.yaml needs a name
  files:
    Chart.yaml: |
      apiVersion: v2
      version: 1.0.0
  line: helm template r ./c
  output: "Error: validation: chart.metadata.name is required"
  code: 1
- rule: Chart.yaml needs a name without a slash
  files:
    Chart.yaml: |
      apiVersion: v2
      name: a/b
      version: 1.0.0
  line: helm template r ./c
  output: 'Error: validation: chart.metadata.name "a/b" is invalid'
  code: 1
- rule: Chart.yaml needs a version
  files:
    Chart.yaml: |
      apiVersion: v2
      name: c
  line: helm template r ./c
  output: "Error: validation: chart.metadata.version is required"
  code: 1
- rule: Chart.yaml needs a semantic version
  files:
    Chart.yaml: |
      apiVersion: v2
      name: c
      version: x
  line: helm template r ./c
  output: 'Error: validation: chart.metadata.version "x" is invalid'
  code: 1
- rule: Chart.yaml needs a known type
  files:
    Chart.yaml: |
      apiVersion: v2
      name: c
      version: 1.0.0
      type: other
  line: helm template r ./c
  output: "Error: validation: chart.metadata.type must be application or library"
  code: 1
- rule: Chart.yaml needs a string as its description
  files:
    Chart.yaml: |
      apiVersion: v2
      name: c
      version: 1.0.0
      description: [a]
  line: helm template r ./c
  output: "Error: cannot load Chart.yaml: error unmarshaling JSON: while decoding JSON: json: cannot unmarshal array into Go struct field Metadata.description of type string"
  code: 1
- rule: Chart.yaml needs a list of dependencies
  files:
    Chart.yaml: |
      apiVersion: v2
      name: c
      version: 1.0.0
      dependencies: a
  line: helm template r ./c
  output: "Error: cannot load Chart.yaml: error unmarshaling JSON: while decoding JSON: json: cannot unmarshal string into Go struct field Metadata.dependencies of type []*v2.Dependency"
  code: 1
- rule: Chart.yaml rejects a null dependency
  files:
    Chart.yaml: |
      apiVersion: v2
      name: c
      version: 1.0.0
      dependencies: [null]
  line: helm template r ./c
  output: "Error: validation: dependencies must not contain empty or null nodes"
  code: 1
- rule: Chart.yaml rejects a scalar dependency
  files:
    Chart.yaml: |
      apiVersion: v2
      name: c
      version: 1.0.0
      dependencies: [a]
  line: helm template r ./c
  output: "Error: cannot load Chart.yaml: error unmarshaling JSON: while decoding JSON: json: cannot unmarshal string into Go struct field Metadata.dependencies of type v2.Dependency"
  code: 1
- rule: Chart.yaml rejects a duplicate dependency
  files:
    Chart.yaml: |
      apiVersion: v2
      name: c
      version: 1.0.0
      dependencies: [{name: a}, {name: a}]
  line: helm template r ./c
  output: 'Error: validation: more than one dependency with name or alias "a"'
  code: 1
- rule: Chart.yaml of a library is not installable
  files:
    Chart.yaml: |
      apiVersion: v2
      name: c
      version: 1.0.0
      type: library
  line: helm template r ./c
  output: "Error: library charts are not installable"
  code: 1
- rule: Chart.yaml may require a Kubernetes version
  files:
    Chart.yaml: |
      apiVersion: v2
      name: c
      version: 1.0.0
      kubeVersion: "<1.0.0"
  line: helm template r ./c
  output: |-
    Error: chart requires kubeVersion: <1.0.0 which is incompatible with Kubernetes v1.36.0

    Use --debug flag to render out invalid YAML
  code: 1
- rule: .helmignore has comments, globs and folders
  files:
    .helmignore: |
      # a.txt

      *.bak
      d/
      e/
    a.txt: a
    b.bak: b
    d/x: x
    e: e
    templates/t.yaml: |
      files: {{ range $p, $_ := .Files }} {{ $p }}{{ end }}
  line: helm template r ./c
  output: |-
    ---
    # Source: c/templates/t.yaml
    files:  .helmignore a.txt e
  code: 0
- rule: "values.schema.json accepts: inclusive bounds"
  files:
    values.schema.json: '{"properties":{"v":{"items":{"minimum":1,"maximum":3}}}}'
    values.yaml: |
      v: [1,3,"9"]
    templates/t.yaml: |
      ok: true
  line: helm template r ./c
  output: |-
    ---
    # Source: c/templates/t.yaml
    ok: true
  code: 0
- rule: "values.schema.json rejects: inclusive bounds"
  files:
    values.schema.json: '{"properties":{"v":{"items":{"minimum":1,"maximum":3}}}}'
    values.yaml: |
      v: [0,4]
    templates/t.yaml: |
      ok: true
  line: helm template r ./c
  output: |-
    Error: values don't meet the specifications of the schema(s) in the following chart(s):
    c:
    - at '/v/0': minimum: got 0, want 1
    - at '/v/1': maximum: got 4, want 3
  code: 1
- rule: "values.schema.json accepts: exclusive bounds"
  files:
    values.schema.json: '{"properties":{"v":{"items":{"exclusiveMinimum":1,"exclusiveMaximum":3}}}}'
    values.yaml: |
      v: [2,"0","9"]
    templates/t.yaml: |
      ok: true
  line: helm template r ./c
  output: |-
    ---
    # Source: c/templates/t.yaml
    ok: true
  code: 0
- rule: "values.schema.json rejects: exclusive bounds"
  files:
    values.schema.json: '{"properties":{"v":{"items":{"exclusiveMinimum":1,"exclusiveMaximum":3}}}}'
    values.yaml: |
      v: [1,3]
    templates/t.yaml: |
      ok: true
  line: helm template r ./c
  output: |-
    Error: values don't meet the specifications of the schema(s) in the following chart(s):
    c:
    - at '/v/0': exclusiveMinimum: got 1, want 1
    - at '/v/1': exclusiveMaximum: got 3, want 3
  code: 1
- rule: "values.schema.json accepts: multipleOf"
  files:
    values.schema.json: '{"properties":{"v":{"items":{"multipleOf":2}}}}'
    values.yaml: |
      v: [4,"3"]
    templates/t.yaml: |
      ok: true
  line: helm template r ./c
  output: |-
    ---
    # Source: c/templates/t.yaml
    ok: true
  code: 0
- rule: "values.schema.json rejects: multipleOf"
  files:
    values.schema.json: '{"properties":{"v":{"items":{"multipleOf":2}}}}'
    values.yaml: |
      v: [3]
    templates/t.yaml: |
      ok: true
  line: helm template r ./c
  output: |-
    Error: values don't meet the specifications of the schema(s) in the following chart(s):
    c:
    - at '/v/0': multipleOf: got 3, want 2
  code: 1
- rule: "values.schema.json accepts: string lengths"
  files:
    values.schema.json: '{"properties":{"v":{"items":{"minLength":2,"maxLength":3}}}}'
    values.yaml: |
      v: ["ab","abc",[1],[1,2,3,4]]
    templates/t.yaml: |
      ok: true
  line: helm template r ./c
  output: |-
    ---
    # Source: c/templates/t.yaml
    ok: true
  code: 0
- rule: "values.schema.json rejects: string lengths"
  files:
    values.schema.json: '{"properties":{"v":{"items":{"minLength":2,"maxLength":3}}}}'
    values.yaml: |
      v: ["a","abcd"]
    templates/t.yaml: |
      ok: true
  line: helm template r ./c
  output: |-
    Error: values don't meet the specifications of the schema(s) in the following chart(s):
    c:
    - at '/v/0': minLength: got 1, want 2
    - at '/v/1': maxLength: got 4, want 3
  code: 1
- rule: "values.schema.json accepts: pattern"
  files:
    values.schema.json: '{"properties":{"v":{"items":{"pattern":"^a"}}}}'
    values.yaml: |
      v: ["ab",1]
    templates/t.yaml: |
      ok: true
  line: helm template r ./c
  output: |-
    ---
    # Source: c/templates/t.yaml
    ok: true
  code: 0
- rule: "values.schema.json rejects: pattern"
  files:
    values.schema.json: '{"properties":{"v":{"items":{"pattern":"^a"}}}}'
    values.yaml: |
      v: ["b"]
    templates/t.yaml: |
      ok: true
  line: helm template r ./c
  output: |-
    Error: values don't meet the specifications of the schema(s) in the following chart(s):
    c:
    - at '/v/0': 'b' does not match pattern '^a'
  code: 1
- rule: "values.schema.json accepts: list lengths"
  files:
    values.schema.json: '{"properties":{"v":{"items":{"minItems":2,"maxItems":3}}}}'
    values.yaml: |
      v: [[1,2],[1,2,3],"a","abcd"]
    templates/t.yaml: |
      ok: true
  line: helm template r ./c
  output: |-
    ---
    # Source: c/templates/t.yaml
    ok: true
  code: 0
- rule: "values.schema.json rejects: list lengths"
  files:
    values.schema.json: '{"properties":{"v":{"items":{"minItems":2,"maxItems":3}}}}'
    values.yaml: |
      v: [[1],[1,2,3,4]]
    templates/t.yaml: |
      ok: true
  line: helm template r ./c
  output: |-
    Error: values don't meet the specifications of the schema(s) in the following chart(s):
    c:
    - at '/v/0': minItems: got 1, want 2
    - at '/v/1': maxItems: got 4, want 3
  code: 1
- rule: "values.schema.json accepts: map sizes"
  files:
    values.schema.json: '{"properties":{"v":{"items":{"minProperties":1,"maxProperties":2}}}}'
    values.yaml: |
      v: [{"a":1},{"a":1,"b":1},[],"abc"]
    templates/t.yaml: |
      ok: true
  line: helm template r ./c
  output: |-
    ---
    # Source: c/templates/t.yaml
    ok: true
  code: 0
- rule: "values.schema.json rejects: map sizes"
  files:
    values.schema.json: '{"properties":{"v":{"items":{"minProperties":1,"maxProperties":2}}}}'
    values.yaml: |
      v: [{},{"a":1,"b":1,"c":1}]
    templates/t.yaml: |
      ok: true
  line: helm template r ./c
  output: |-
    Error: values don't meet the specifications of the schema(s) in the following chart(s):
    c:
    - at '/v/0': minProperties: got 0, want 1
    - at '/v/1': maxProperties: got 3, want 2
  code: 1
- rule: "values.schema.json accepts: uniqueItems"
  files:
    values.schema.json: '{"properties":{"v":{"items":{"uniqueItems":true}}}}'
    values.yaml: |
      v: [[1,2],"aa"]
    templates/t.yaml: |
      ok: true
  line: helm template r ./c
  output: |-
    ---
    # Source: c/templates/t.yaml
    ok: true
  code: 0
- rule: "values.schema.json rejects: uniqueItems"
  files:
    values.schema.json: '{"properties":{"v":{"items":{"uniqueItems":true}}}}'
    values.yaml: |
      v: [[1,2,1]]
    templates/t.yaml: |
      ok: true
  line: helm template r ./c
  output: |-
    Error: values don't meet the specifications of the schema(s) in the following chart(s):
    c:
    - at '/v/0': items at 0 and 2 are equal
  code: 1
- rule: "values.schema.json accepts: enum"
  files:
    values.schema.json: '{"properties":{"v":{"items":{"enum":["a",1]}}}}'
    values.yaml: |
      v: ["a",1]
    templates/t.yaml: |
      ok: true
  line: helm template r ./c
  output: |-
    ---
    # Source: c/templates/t.yaml
    ok: true
  code: 0
- rule: "values.schema.json rejects: enum"
  files:
    values.schema.json: '{"properties":{"v":{"items":{"enum":["a",1]}}}}'
    values.yaml: |
      v: ["b"]
    templates/t.yaml: |
      ok: true
  line: helm template r ./c
  output: |-
    Error: values don't meet the specifications of the schema(s) in the following chart(s):
    c:
    - at '/v/0': value must be one of 'a', 1
  code: 1
- rule: "values.schema.json accepts: const"
  files:
    values.schema.json: '{"properties":{"v":{"items":{"const":false}}}}'
    values.yaml: |
      v: [false]
    templates/t.yaml: |
      ok: true
  line: helm template r ./c
  output: |-
    ---
    # Source: c/templates/t.yaml
    ok: true
  code: 0
- rule: "values.schema.json rejects: const"
  files:
    values.schema.json: '{"properties":{"v":{"items":{"const":false}}}}'
    values.yaml: |
      v: [true]
    templates/t.yaml: |
      ok: true
  line: helm template r ./c
  output: |-
    Error: values don't meet the specifications of the schema(s) in the following chart(s):
    c:
    - at '/v/0': value must be false
  code: 1
- rule: "values.schema.json accepts: types"
  files:
    values.schema.json: '{"properties":{"v":{"items":{"type":["null","integer"]}}}}'
    values.yaml: |
      v: [1,null]
    templates/t.yaml: |
      ok: true
  line: helm template r ./c
  output: |-
    ---
    # Source: c/templates/t.yaml
    ok: true
  code: 0
- rule: "values.schema.json rejects: types"
  files:
    values.schema.json: '{"properties":{"v":{"items":{"type":["null","integer"]}}}}'
    values.yaml: |
      v: [1.5,"1",[],{},true]
    templates/t.yaml: |
      ok: true
  line: helm template r ./c
  output: |-
    Error: values don't meet the specifications of the schema(s) in the following chart(s):
    c:
    - at '/v/0': got number, want null or integer
    - at '/v/1': got string, want null or integer
    - at '/v/2': got array, want null or integer
    - at '/v/3': got object, want null or integer
    - at '/v/4': got boolean, want null or integer
  code: 1
- rule: "values.schema.json accepts: required"
  files:
    values.schema.json: '{"properties":{"v":{"items":{"required":["a","b"]}}}}'
    values.yaml: |
      v: [{"a":1,"b":1},1]
    templates/t.yaml: |
      ok: true
  line: helm template r ./c
  output: |-
    ---
    # Source: c/templates/t.yaml
    ok: true
  code: 0
- rule: "values.schema.json rejects: required"
  files:
    values.schema.json: '{"properties":{"v":{"items":{"required":["a","b"]}}}}'
    values.yaml: |
      v: [{"a":1},{}]
    templates/t.yaml: |
      ok: true
  line: helm template r ./c
  output: |-
    Error: values don't meet the specifications of the schema(s) in the following chart(s):
    c:
    - at '/v/0': missing property 'b'
    - at '/v/1': missing properties 'a', 'b'
  code: 1
- rule: "values.schema.json accepts: additionalProperties"
  files:
    values.schema.json: '{"properties":{"v":{"items":{"properties":{"a":{}},"patternProperties":{"^x":{"type":"string"}},"additionalProperties":false}}}}'
    values.yaml: |
      v: [{"a":1,"x1":"s"},"s"]
    templates/t.yaml: |
      ok: true
  line: helm template r ./c
  output: |-
    ---
    # Source: c/templates/t.yaml
    ok: true
  code: 0
- rule: "values.schema.json rejects: additionalProperties"
  files:
    values.schema.json: '{"properties":{"v":{"items":{"properties":{"a":{}},"patternProperties":{"^x":{"type":"string"}},"additionalProperties":false}}}}'
    values.yaml: |
      v: [{"b":1},{"x1":1}]
    templates/t.yaml: |
      ok: true
  line: helm template r ./c
  output: |-
    Error: values don't meet the specifications of the schema(s) in the following chart(s):
    c:
    - at '/v/0': additional properties 'b' not allowed
    - at '/v/1/x1': got number, want string
  code: 1
- rule: "values.schema.json accepts: a schema for additional properties"
  files:
    values.schema.json: '{"properties":{"v":{"items":{"properties":{"a":{}},"additionalProperties":{"type":"string"}}}}}'
    values.yaml: |
      v: [{"a":1,"b":"s"}]
    templates/t.yaml: |
      ok: true
  line: helm template r ./c
  output: |-
    ---
    # Source: c/templates/t.yaml
    ok: true
  code: 0
- rule: "values.schema.json rejects: a schema for additional properties"
  files:
    values.schema.json: '{"properties":{"v":{"items":{"properties":{"a":{}},"additionalProperties":{"type":"string"}}}}}'
    values.yaml: |
      v: [{"b":1}]
    templates/t.yaml: |
      ok: true
  line: helm template r ./c
  output: |-
    Error: values don't meet the specifications of the schema(s) in the following chart(s):
    c:
    - at '/v/0/b': got number, want string
  code: 1
- rule: "values.schema.json accepts: prefixItems"
  files:
    values.schema.json: '{"properties":{"v":{"items":{"prefixItems":[{"type":"string"}],"items":{"type":"number"}}}}}'
    values.yaml: |
      v: [["a",1]]
    templates/t.yaml: |
      ok: true
  line: helm template r ./c
  output: |-
    ---
    # Source: c/templates/t.yaml
    ok: true
  code: 0
- rule: "values.schema.json accepts: contains"
  files:
    values.schema.json: '{"properties":{"v":{"items":{"contains":{"const":1}}}}}'
    values.yaml: |
      v: [[2,1]]
    templates/t.yaml: |
      ok: true
  line: helm template r ./c
  output: |-
    ---
    # Source: c/templates/t.yaml
    ok: true
  code: 0
- rule: "values.schema.json rejects: contains"
  files:
    values.schema.json: '{"properties":{"v":{"items":{"contains":{"const":1}}}}}'
    values.yaml: |
      v: [[]]
    templates/t.yaml: |
      ok: true
  line: helm template r ./c
  output: |-
    Error: values don't meet the specifications of the schema(s) in the following chart(s):
    c:
    - at '/v/0': no items match contains schema
  code: 1
- rule: "values.schema.json accepts: dependentRequired"
  files:
    values.schema.json: '{"properties":{"v":{"items":{"dependentRequired":{"a":["b"]}}}}}'
    values.yaml: |
      v: [{"a":1,"b":1},{"c":1}]
    templates/t.yaml: |
      ok: true
  line: helm template r ./c
  output: |-
    ---
    # Source: c/templates/t.yaml
    ok: true
  code: 0
- rule: "values.schema.json rejects: dependentRequired"
  files:
    values.schema.json: '{"properties":{"v":{"items":{"dependentRequired":{"a":["b"]}}}}}'
    values.yaml: |
      v: [{"a":1}]
    templates/t.yaml: |
      ok: true
  line: helm template r ./c
  output: |-
    Error: values don't meet the specifications of the schema(s) in the following chart(s):
    c:
    - at '/v/0': properties 'b' required, if 'a' exists
  code: 1
- rule: "values.schema.json accepts: dependentSchemas"
  files:
    values.schema.json: '{"properties":{"v":{"items":{"dependentSchemas":{"a":{"required":["b"]}}}}}}'
    values.yaml: |
      v: [{"a":1,"b":1}]
    templates/t.yaml: |
      ok: true
  line: helm template r ./c
  output: |-
    ---
    # Source: c/templates/t.yaml
    ok: true
  code: 0
- rule: "values.schema.json rejects: dependentSchemas"
  files:
    values.schema.json: '{"properties":{"v":{"items":{"dependentSchemas":{"a":{"required":["b"]}}}}}}'
    values.yaml: |
      v: [{"a":1}]
    templates/t.yaml: |
      ok: true
  line: helm template r ./c
  output: |-
    Error: values don't meet the specifications of the schema(s) in the following chart(s):
    c:
    - at '/v/0': missing property 'b'
  code: 1
- rule: "values.schema.json accepts: anyOf"
  files:
    values.schema.json: '{"properties":{"v":{"items":{"anyOf":[{"minimum":5},{"multipleOf":2}]}}}}'
    values.yaml: |
      v: [6,2,5]
    templates/t.yaml: |
      ok: true
  line: helm template r ./c
  output: |-
    ---
    # Source: c/templates/t.yaml
    ok: true
  code: 0
- rule: "values.schema.json rejects: anyOf"
  files:
    values.schema.json: '{"properties":{"v":{"items":{"anyOf":[{"minimum":5},{"multipleOf":2}]}}}}'
    values.yaml: |
      v: [1]
    templates/t.yaml: |
      ok: true
  line: helm template r ./c
  output: |-
    Error: values don't meet the specifications of the schema(s) in the following chart(s):
    c:
    - at '/v/0': 'anyOf' failed
      - at '/v/0': minimum: got 1, want 5
      - at '/v/0': multipleOf: got 1, want 2
  code: 1
- rule: "values.schema.json accepts: oneOf"
  files:
    values.schema.json: '{"properties":{"v":{"items":{"oneOf":[{"minimum":5},{"multipleOf":2}]}}}}'
    values.yaml: |
      v: [2,5]
    templates/t.yaml: |
      ok: true
  line: helm template r ./c
  output: |-
    ---
    # Source: c/templates/t.yaml
    ok: true
  code: 0
- rule: "values.schema.json rejects: oneOf"
  files:
    values.schema.json: '{"properties":{"v":{"items":{"oneOf":[{"minimum":5},{"multipleOf":2}]}}}}'
    values.yaml: |
      v: [1,6]
    templates/t.yaml: |
      ok: true
  line: helm template r ./c
  output: |-
    Error: values don't meet the specifications of the schema(s) in the following chart(s):
    c:
    - at '/v/0': 'oneOf' failed, none matched
      - at '/v/0': minimum: got 1, want 5
      - at '/v/0': multipleOf: got 1, want 2
    - at '/v/1': 'oneOf' failed, subschemas 0, 1 matched
  code: 1
- rule: "values.schema.json accepts: allOf"
  files:
    values.schema.json: '{"properties":{"v":{"items":{"allOf":[{"minimum":5},{"multipleOf":2}]}}}}'
    values.yaml: |
      v: [6]
    templates/t.yaml: |
      ok: true
  line: helm template r ./c
  output: |-
    ---
    # Source: c/templates/t.yaml
    ok: true
  code: 0
- rule: "values.schema.json rejects: allOf"
  files:
    values.schema.json: '{"properties":{"v":{"items":{"allOf":[{"minimum":5},{"multipleOf":2}]}}}}'
    values.yaml: |
      v: [5]
    templates/t.yaml: |
      ok: true
  line: helm template r ./c
  output: |-
    Error: values don't meet the specifications of the schema(s) in the following chart(s):
    c:
    - at '/v/0': 'allOf' failed
      - at '/v/0': multipleOf: got 5, want 2
  code: 1
- rule: "values.schema.json accepts: not"
  files:
    values.schema.json: '{"properties":{"v":{"items":{"not":{"const":1}}}}}'
    values.yaml: |
      v: [2]
    templates/t.yaml: |
      ok: true
  line: helm template r ./c
  output: |-
    ---
    # Source: c/templates/t.yaml
    ok: true
  code: 0
- rule: "values.schema.json rejects: not"
  files:
    values.schema.json: '{"properties":{"v":{"items":{"not":{"const":1}}}}}'
    values.yaml: |
      v: [1]
    templates/t.yaml: |
      ok: true
  line: helm template r ./c
  output: |-
    Error: values don't meet the specifications of the schema(s) in the following chart(s):
    c:
    - at '/v/0': 'not' failed
  code: 1
- rule: "values.schema.json accepts: if, then and else"
  files:
    values.schema.json: '{"properties":{"v":{"items":{"if":{"type":"string"},"then":{"minLength":2},"else":{"minimum":2}}}}}'
    values.yaml: |
      v: ["ab",2]
    templates/t.yaml: |
      ok: true
  line: helm template r ./c
  output: |-
    ---
    # Source: c/templates/t.yaml
    ok: true
  code: 0
- rule: "values.schema.json rejects: if, then and else"
  files:
    values.schema.json: '{"properties":{"v":{"items":{"if":{"type":"string"},"then":{"minLength":2},"else":{"minimum":2}}}}}'
    values.yaml: |
      v: ["a",1]
    templates/t.yaml: |
      ok: true
  line: helm template r ./c
  output: |-
    Error: values don't meet the specifications of the schema(s) in the following chart(s):
    c:
    - at '/v/0': minLength: got 1, want 2
    - at '/v/1': minimum: got 1, want 2
  code: 1
- rule: "values.schema.json accepts: a false schema"
  files:
    values.schema.json: '{"properties":{"v":{"items":{"properties":{"a":false,"b":true}}}}}'
    values.yaml: |
      v: [{"b":1}]
    templates/t.yaml: |
      ok: true
  line: helm template r ./c
  output: |-
    ---
    # Source: c/templates/t.yaml
    ok: true
  code: 0
- rule: "values.schema.json rejects: a false schema"
  files:
    values.schema.json: '{"properties":{"v":{"items":{"properties":{"a":false,"b":true}}}}}'
    values.yaml: |
      v: [{"a":1}]
    templates/t.yaml: |
      ok: true
  line: helm template r ./c
  output: |-
    Error: values don't meet the specifications of the schema(s) in the following chart(s):
    c:
    - at '/v/0/a': false schema
  code: 1
- rule: --show-only selects templates
  files:
    templates/a.yaml: |
      a: 1
    templates/b.yaml: |
      b: 1
    templates/hook.yaml: |
      metadata: {annotations: {helm.sh/hook: pre-install}}
    templates/test.yaml: |
      metadata: {annotations: {helm.sh/hook: test}}
    crds/crd.yaml: |
      crd: 1
  line: helm template r ./c -s templates/b.yaml
  output: |-
    ---
    # Source: c/templates/b.yaml
    b: 1
  code: 0
- rule: --show-only needs an existing template
  files:
    templates/a.yaml: |
      a: 1
    templates/b.yaml: |
      b: 1
    templates/hook.yaml: |
      metadata: {annotations: {helm.sh/hook: pre-install}}
    templates/test.yaml: |
      metadata: {annotations: {helm.sh/hook: test}}
    crds/crd.yaml: |
      crd: 1
  line: helm template r ./c -s templates/x.yaml
  output: "Error: could not find template templates/x.yaml in chart"
  code: 1
- rule: --include-crds prints CRDs
  files:
    templates/a.yaml: |
      a: 1
    templates/b.yaml: |
      b: 1
    templates/hook.yaml: |
      metadata: {annotations: {helm.sh/hook: pre-install}}
    templates/test.yaml: |
      metadata: {annotations: {helm.sh/hook: test}}
    crds/crd.yaml: |
      crd: 1
  line: helm template r ./c --include-crds
  output: |-
    ---
    # Source: c/crds/crd.yaml
    crd: 1

    ---
    # Source: c/templates/a.yaml
    a: 1

    ---
    # Source: c/templates/b.yaml
    b: 1
    ---
    # Source: c/templates/hook.yaml
    metadata: {annotations: {helm.sh/hook: pre-install}}

    ---
    # Source: c/templates/test.yaml
    metadata: {annotations: {helm.sh/hook: test}}
  code: 0
- rule: --no-hooks leaves out hooks
  files:
    templates/a.yaml: |
      a: 1
    templates/b.yaml: |
      b: 1
    templates/hook.yaml: |
      metadata: {annotations: {helm.sh/hook: pre-install}}
    templates/test.yaml: |
      metadata: {annotations: {helm.sh/hook: test}}
    crds/crd.yaml: |
      crd: 1
  line: helm template r ./c --no-hooks
  output: |-
    ---
    # Source: c/templates/a.yaml
    a: 1

    ---
    # Source: c/templates/b.yaml
    b: 1
  code: 0
- rule: --skip-tests leaves out test hooks
  files:
    templates/a.yaml: |
      a: 1
    templates/b.yaml: |
      b: 1
    templates/hook.yaml: |
      metadata: {annotations: {helm.sh/hook: pre-install}}
    templates/test.yaml: |
      metadata: {annotations: {helm.sh/hook: test}}
    crds/crd.yaml: |
      crd: 1
  line: helm template r ./c --skip-tests
  output: |-
    ---
    # Source: c/templates/a.yaml
    a: 1

    ---
    # Source: c/templates/b.yaml
    b: 1
    ---
    # Source: c/templates/hook.yaml
    metadata: {annotations: {helm.sh/hook: pre-install}}
  code: 0
- rule: flags set the release and the capabilities
  files:
    templates/t.yaml: |
      k: {{ .Release.IsUpgrade }} {{ .Release.IsInstall }} {{ .Release.Namespace }} {{ .Capabilities.KubeVersion.Minor }} {{ .Capabilities.APIVersions.Has "a/v1" }}
  line: helm template r ./c --is-upgrade -n x --kube-version 1.30 -a a/v1
  output: |-
    ---
    # Source: c/templates/t.yaml
    k: true false x 30 true
  code: 0
- rule: lint recommends an icon
  files:
    values.yaml: |
      a: 1
    templates/t.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: a}
  line: helm lint ./c
  output: |-
    ==> Linting ./c
    [INFO] Chart.yaml: icon is recommended

    1 chart(s) linted, 0 chart(s) failed
  code: 0
- rule: lint accepts a complete chart
  files:
    values.yaml: |
      a: 1
    templates/t.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: a}
    Chart.yaml: |
      apiVersion: v2
      name: c
      version: 1.0.0
      icon: https://example.com/a.png
  line: helm lint ./c
  output: |-
    ==> Linting ./c

    1 chart(s) linted, 0 chart(s) failed
  code: 0
- rule: lint --quiet hides a chart without warnings
  files:
    values.yaml: |
      a: 1
    templates/t.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: a}
  line: helm lint ./c --quiet
  output: ""
  code: 0
- rule: lint reports invalid YAML
  files:
    values.yaml: |
      a: 1
    templates/t.yaml: |
      a: [
  line: helm lint ./c
  output: |-
    ==> Linting ./c
    [INFO] Chart.yaml: icon is recommended
    [ERROR] templates/t.yaml: unable to parse YAML: error converting YAML to JSON: yaml: line 1: did not find expected node content

    Error: 1 chart(s) linted, 1 chart(s) failed
  code: 1
- rule: lint reports a template error
  files:
    values.yaml: |
      a: 1
    templates/t.yaml: |
      {{ .Values.a.b }}
  line: helm lint ./c
  output: |-
    ==> Linting ./c
    [INFO] Chart.yaml: icon is recommended
    [ERROR] templates/: c/templates/t.yaml:1:10
      executing "c/templates/t.yaml" at <.Values.a.b>:
        can't evaluate field b in type interface {}

    Error: 1 chart(s) linted, 1 chart(s) failed
  code: 1
- rule: lint reports a wrong file extension
  files:
    values.yaml: |
      a: 1
    templates/t.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: a}
    templates/a.json: "{}"
  line: helm lint ./c
  output: |-
    ==> Linting ./c
    [INFO] Chart.yaml: icon is recommended
    [ERROR] templates/a.json: file extension '.json' not valid. Valid extensions are .yaml, .yml, .tpl, or .txt

    Error: 1 chart(s) linted, 1 chart(s) failed
  code: 1
- rule: show chart prints that part of a chart
  files:
    values.yaml: |
      # A comment.
      a: 1
    README.md: |
      Read me.
    crds/crd.yaml: |
      crd: 1
  line: helm show chart ./c
  output: |-
    apiVersion: v2
    name: c
    version: 1.0.0
  code: 0
- rule: show values prints that part of a chart
  files:
    values.yaml: |
      # A comment.
      a: 1
    README.md: |
      Read me.
    crds/crd.yaml: |
      crd: 1
  line: helm show values ./c
  output: |-
    # A comment.
    a: 1
  code: 0
- rule: show readme prints that part of a chart
  files:
    values.yaml: |
      # A comment.
      a: 1
    README.md: |
      Read me.
    crds/crd.yaml: |
      crd: 1
  line: helm show readme ./c
  output: Read me.
  code: 0
- rule: show crds prints that part of a chart
  files:
    values.yaml: |
      # A comment.
      a: 1
    README.md: |
      Read me.
    crds/crd.yaml: |
      crd: 1
  line: helm show crds ./c
  output: |-
    ---
    crd: 1
  code: 0
- rule: dependency list reports no dependencies
  files: {}
  line: helm dependency list ./c
  output: "WARNING: no dependencies at c/charts"
  code: 0
- rule: dependency list reports a missing dependency
  files:
    Chart.yaml: |
      apiVersion: v2
      name: c
      version: 1.0.0
      dependencies: [{name: d, version: 1.0.0}]
  line: helm dependency list ./c
  output: |-
    NAME	VERSION	REPOSITORY	STATUS
    d   	1.0.0  	          	missing
  code: 0
- rule: dependency list reports an unpacked dependency
  files:
    Chart.yaml: |
      apiVersion: v2
      name: c
      version: 1.0.0
      dependencies: [{name: d, version: ^1.0.0}]
    charts/d/Chart.yaml: |
      apiVersion: v2
      name: d
      version: 1.2.0
  line: helm dependency list ./c
  output: |-
    NAME	VERSION	REPOSITORY	STATUS
    d   	^1.0.0 	          	unpacked
  code: 0
- rule: dependency list reports a wrong version
  files:
    Chart.yaml: |
      apiVersion: v2
      name: c
      version: 1.0.0
      dependencies: [{name: d, version: ^1.0.0}]
    charts/d/Chart.yaml: |
      apiVersion: v2
      name: d
      version: 2.0.0
  line: helm dependency list ./c
  output: |-
    NAME	VERSION	REPOSITORY	STATUS
    d   	^1.0.0 	          	wrong version
  code: 0
