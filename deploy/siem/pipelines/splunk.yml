name: Quorumkeep for Splunk
postprocessing:
  # The index of ../splunk/inputs.conf. As a prefix, it also precedes the "rex" commands of regular expressions.
  - type: embed
    prefix: 'index="quorumkeep" '
