<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="kubefold" tests="18" failures="1" errors="0" skipped="3">
  <testsuite name="overlays/prod" tests="13" failures="1" errors="0" skipped="0">
    <testcase name="Deployment default/web" classname="overlays/prod"><failure message="Deployment default/web: spec.replicas: must be greater than or equal to 0 [invalid-manifest]">Deployment default/web: spec.replicas: must be greater than or equal to 0 [invalid-manifest]
The API server rejected it.
Fix: Use 0 or more.
at web.yaml:4:3</failure></testcase>
    <testcase name="Deployment default/web-0" classname="overlays/prod"><system-out>Deployment default/web-0: container &quot;web&quot; uses the mutable tag &quot;latest&quot; [latest-tag]
Fix: Pin a version.
at web.yaml:5:3</system-out></testcase>
    <testcase name="Deployment default/web-1" classname="overlays/prod"><system-out>Deployment default/web-1: container &quot;web&quot; uses the mutable tag &quot;latest&quot; [latest-tag]
Fix: Pin a version.
at web.yaml:5:3</system-out></testcase>
    <testcase name="Deployment default/web-2" classname="overlays/prod"><system-out>Deployment default/web-2: container &quot;web&quot; uses the mutable tag &quot;latest&quot; [latest-tag]
Fix: Pin a version.
at web.yaml:5:3</system-out></testcase>
    <testcase name="Deployment default/web-3" classname="overlays/prod"><system-out>Deployment default/web-3: container &quot;web&quot; uses the mutable tag &quot;latest&quot; [latest-tag]
Fix: Pin a version.
at web.yaml:5:3</system-out></testcase>
    <testcase name="Deployment default/web-4" classname="overlays/prod"><system-out>Deployment default/web-4: container &quot;web&quot; uses the mutable tag &quot;latest&quot; [latest-tag]
Fix: Pin a version.
at web.yaml:5:3</system-out></testcase>
    <testcase name="Deployment default/web-5" classname="overlays/prod"><system-out>Deployment default/web-5: container &quot;web&quot; uses the mutable tag &quot;latest&quot; [latest-tag]
Fix: Pin a version.
at web.yaml:5:3</system-out></testcase>
    <testcase name="Deployment default/web-6" classname="overlays/prod"><system-out>Deployment default/web-6: container &quot;web&quot; uses the mutable tag &quot;latest&quot; [latest-tag]
Fix: Pin a version.
at web.yaml:5:3</system-out></testcase>
    <testcase name="Deployment default/web-7" classname="overlays/prod"><system-out>Deployment default/web-7: container &quot;web&quot; uses the mutable tag &quot;latest&quot; [latest-tag]
Fix: Pin a version.
at web.yaml:5:3</system-out></testcase>
    <testcase name="Deployment default/web-8" classname="overlays/prod"><system-out>Deployment default/web-8: container &quot;web&quot; uses the mutable tag &quot;latest&quot; [latest-tag]
Fix: Pin a version.
at web.yaml:5:3</system-out></testcase>
    <testcase name="Deployment default/web-9" classname="overlays/prod"><system-out>Deployment default/web-9: container &quot;web&quot; uses the mutable tag &quot;latest&quot; [latest-tag]
Fix: Pin a version.
at web.yaml:5:3</system-out></testcase>
    <testcase name="Deployment default/web-10" classname="overlays/prod"><system-out>Deployment default/web-10: container &quot;web&quot; uses the mutable tag &quot;latest&quot; [latest-tag]
Fix: Pin a version.
at web.yaml:5:3</system-out></testcase>
    <testcase name="Deployment default/web-11" classname="overlays/prod"><system-out>Deployment default/web-11: container &quot;web&quot; uses the mutable tag &quot;latest&quot; [latest-tag]
Fix: Pin a version.
at web.yaml:5:3</system-out></testcase>
    <system-out>Assumed: acme/web:1: runs as a stand-in
Assumed: acme/db:2: runs as a stand-in</system-out>
  </testsuite>
  <testsuite name="charts/shop" tests="4" failures="0" errors="0" skipped="2">
    <testcase name="Deployment default/web" classname="charts/shop"></testcase>
    <testcase name="drain: Deployment default/web" classname="charts/shop"><skipped message="stays available (outage) / finishes: NO (42s) / yes: one replica">stays available (outage) / finishes: NO (42s) / yes: one replica</skipped></testcase>
    <testcase name="rollout: Deployment default/web" classname="charts/shop"></testcase>
    <testcase name="zone-loss" classname="charts/shop"><skipped message="there is one zone">there is one zone</skipped></testcase>
    <system-out>Tried: drain and rollout. Each started from the steady state, under 1 seed.
Assumed: acme/web:1: runs as a stand-in
Assumed: Secret shop/db: exists</system-out>
  </testsuite>
  <testsuite name="survives" tests="1" failures="0" errors="0" skipped="1">
    <testcase name="always ready" classname="survives"><skipped message="Inconclusive: nothing matched">Inconclusive: nothing matched</skipped></testcase>
  </testsuite>
</testsuites>
