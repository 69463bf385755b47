name: Quorumkeep for ES|QL
transformations:
  - type: set_state
    key: index
    val: quorumkeep-audit*
postprocessing:
  # The index template maps "time" as a date. Not every shipper adds @timestamp.
  - type: replace
    pattern: '@timestamp'
    replacement: time
