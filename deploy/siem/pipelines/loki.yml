name: Quorumkeep for Loki
transformations:
  - type: set_custom_attribute
    attribute: logsource_loki_selection
    value: '{job="quorumkeep"}'
  - type: set_custom_attribute
    attribute: loki_parser
    value: json
  # Labels are strings, and the backend rejects booleans.
  - type: set_value
    value: 'false'
    detection_item_conditions:
      - type: match_value
        cond: all
        value: false
    field_name_conditions:
      - type: include_fields
        fields: [verified]
