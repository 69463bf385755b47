# SPDX-License-Identifier: Apache-2.0
"""The command "deploy/bin/siem scan"."""
