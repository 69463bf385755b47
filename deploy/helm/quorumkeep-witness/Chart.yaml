apiVersion: v2
name: quorumkeep-witness
description: Cosigns the checkpoints of Quorumkeep clusters. Install it where their administrators have no access.
type: application
version: 0.5.0
appVersion: 0.5.0
kubeVersion: ">=1.30.0-0"
