apiVersion: v2
name: quorumkeep-witness
description: Cosigns the checkpoints of Quorumkeep clusters. Install it where their administrators have no access.
type: application
version: 0.1.0
appVersion: 0.1.0-SNAPSHOT
kubeVersion: ">=1.30.0-0"
