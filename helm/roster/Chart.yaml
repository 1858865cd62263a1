apiVersion: v2
name: roster
description: Roster, a service registry and configuration center for Spring teams
type: application
# The chart moves with the server: build/set-version sets both versions.
version: 0.4.0
appVersion: "0.4.0"
kubeVersion: ">=1.25.0-0"
keywords:
  - service-registry
  - configuration
  - spring
