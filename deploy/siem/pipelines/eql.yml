name: Quorumkeep for EQL
transformations:
  # The backend would turn "20 distinct keys" into "the same key 20 times".
  - type: rule_failure
    message: EQL cannot count distinct values. Leave out mass-retrieval.yml, and convert it to ES|QL
    rule_conditions:
      - type: rule_attribute
        attribute: id
        value: 09ca011b-2316-420f-a60a-367a1514a8ff
postprocessing:
  # The backend compares numbers and booleans with ":" and "like~", which are string operators.
  - type: replace
    pattern: '\b(status_id|hour_utc|verified):'
    replacement: '\1 == '
  - type: replace
    pattern: '\b(status_id|hour_utc) like~'
    replacement: '\1 in'
