apiVersion: v2
name: roster-samples
description: The samples orders and inventory, as a model for Spring applications that use Roster
type: application
# build/set-version sets both versions.
version: 0.4.0
appVersion: "0.4.0"
# A preStop hook that sleeps without a shell needs 1.30.
kubeVersion: ">=1.30.0-0"
