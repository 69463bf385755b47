apiVersion: v2
name: quorumkeep
description: A key management cluster whose audit record is durable before a key leaves it.
type: application
version: 0.5.0
appVersion: 0.5.0
kubeVersion: ">=1.30.0-0"
