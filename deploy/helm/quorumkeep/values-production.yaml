# A production cluster: see docs/operations/production.md. Copy this file, and replace every example.org.
# Pass the two files of "quorumkeep ceremony" with --set-file.
image: {repository: registry.example.org/quorumkeep}
cluster: {name: production, trustDomain: example.org}

# Kubernetes 1.35 and later tell each pod its zone.
spread: {hosts: DoNotSchedule, zones: DoNotSchedule}

# Auto-unseal; or awsKms, gcpKms or azureKeyVault. The shares of seal.unsealKey are for an emergency.
seal:
  transit: [{address: "https://vault.example.org:8200", key: unseal, role: quorumkeep}]

# A Secret whose key "jaas.conf" has a KafkaClient section.
kafkaLoginSecret: kafka-login
# Single sign-on uses the HTTP port.
http: {enabled: true}

# For private CAs, mount a ConfigMap with extraVolumes and extraVolumeMounts, and name its file as "ca".
config:
  grpc: {refuseBearerTokens: true}
  audit:
    kafka:
      bootstrapServers: kafka-1.example.org:9093,kafka-2.example.org:9093,kafka-3.example.org:9093
      createTopic: {replicas: 3, minInSyncReplicas: 2}
      properties: {security.protocol: SASL_SSL, sasl.mechanism: SCRAM-SHA-512}
    witnesses:
      # The key is the first line of the witness's log.
      - url: https://witness.example.org:7447
        key: witness-3fa1c07b92de+WITNESS-KEY
  # docs/guides/login.md has a recipe for each provider.
  issuers:
    - name: corp
      issuer: https://login.example.org
      audience: quorumkeep
      people: true
      groupsClaim: groups
      rules:
        - claims: {email: "{user:any}@example.org", email_verified: "true"}
          lowercase: [email]
          principal: spiffe://example.org/people/{user:any}

# The archive for the off-site policy. Give the role the permissions in docs/operations/backup.md.
backup:
  follow: {target: s3://backups/live}
  env: [{name: AWS_REGION, value: eu-west-1}]
  serviceAccount:
    annotations: {eks.amazonaws.com/role-arn: arn:aws:iam::111122223333:role/backup}

apply:
  files:
    access: |
      apiVersion: quorumkeep.io/v1
      managedBy: platform
      grants:
        backup: {principal: spiffe://example.org/backup, resource: '*', role: backup}
        approvers: {principal: group:corp/kms-approvers, resource: '*', role: approver}
        auditors: {principal: group:corp/kms-auditors, resource: '*', role: auditor}
        operators: {principal: group:corp/kms-operators, resource: '*', role: operator}

# These need the Prometheus Operator.
monitoring: {podMonitor: true, alerts: true, dashboard: true, labels: {release: prometheus}}
