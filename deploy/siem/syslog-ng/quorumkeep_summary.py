# SPDX-License-Identifier: Apache-2.0
"""The two parts of quorumkeep.conf: a filter that counts repeated uses, and a source of their summaries."""

import json
import threading
import time
from collections import deque
from dataclasses import dataclass
from typing import Any

from syslogng import LogFetcher, LogMessage

Record = dict[str, Any]

# Exports, imports and retrievals of compromised keys are never routine.
ROUTINE = frozenset(
    {"RetrieveKey", "RetrieveKeyVersion", "GetPublicKey", "Encrypt", "Decrypt", "ReEncrypt", "GenerateDataKey"}
    | {"WrapKey", "UnwrapKey", "Sign", "Verify", "GenerateMac", "VerifyMac", "DeriveKey", "AgreeKey"}
    | {"Encapsulate", "Decapsulate"}
)
GRANT_DETAILS = ("effect", "old_effect", "principal", "resource", "permissions")
# Beyond either limit, records are sent one by one.
MAX_GROUPS = 50_000
MAX_RECORD_BYTES = 8_192
OPEN_SECONDS = 60


@dataclass
class Group:
    """The uses of one version by one principal, for one operation and in one minute, after the first."""

    opened: float
    count: int = 0
    start_time: int = 0
    last: bytes = b""


lock = threading.Lock()
# In the order in which they were opened.
groups: dict[tuple[object, ...], Group] = {}


def with_fields(record: Record) -> str:
    """Adds the same fields as fields.jq."""
    resource = record["resources"][0]
    details = {each["name"]: each["value"] for each in record["unmapped"]["quorumkeep"]["details"]}
    fields = {"resource_uid": resource["uid"], "hour_utc": record["time"] // 3_600_000 % 24}
    if resource["type"] == "grant":
        fields |= {f"grant_{name}": details[name] for name in GRANT_DETAILS if name in details}
    elif record["api"]["operation"] == "RevokeKey" and "reason" in details:
        fields["revocation_reason"] = details["reason"]
    return json.dumps(record | fields, separators=(",", ":"))


def is_counted(record: Record, line: bytes) -> bool:
    """Counts a use if it repeats one that was sent."""
    operation, resource = record["api"]["operation"], record["resources"][0]
    if record["status_id"] != 1 or operation not in ROUTINE or len(line) > MAX_RECORD_BYTES:
        return False
    minute, principal = record["time"] // 60_000, record["actor"]["user"]["uid"]
    key = (minute, principal, operation, resource["uid"], resource.get("version"))
    with lock:
        group = groups.get(key)
        if group is None:
            if len(groups) < MAX_GROUPS:
                groups[key] = Group(time.monotonic())
            return False
        group.count += 1
        group.start_time = group.start_time or record["time"]
        group.last = line
        return True


def summary(group: Group) -> str:
    """The last use, with OCSF's fields for an aggregate. It is no link of the hash chain."""
    record = json.loads(group.last)
    del record["unmapped"]["attestation_list"]
    record["metadata"]["uid"] += "/summary"
    return with_fields(record | {"count": group.count, "start_time": group.start_time, "end_time": record["time"]})


class RoutineUseFilter:
    def parse(self, message: LogMessage) -> bool:
        line = message["MESSAGE"]
        try:
            record = json.loads(line)
            if is_counted(record, line):
                return False
            message["MESSAGE"] = with_fields(record)
        except (ValueError, LookupError, TypeError):
            # Not an audit record, such as the output of "audit verify". The SIEM gets it unchanged.
            return True
        return True


class Summaries(LogFetcher):
    def init(self, options: dict[str, str]) -> bool:
        self.due: deque[Group] = deque()
        return True

    def fetch(self) -> tuple[object, ...]:
        if not self.due:
            self.close_groups()
        if not self.due:
            return (LogFetcher.FETCH_NO_DATA,)
        return LogFetcher.FETCH_SUCCESS, LogMessage(summary(self.due.popleft()))

    def close_groups(self) -> None:
        opened_before = time.monotonic() - OPEN_SECONDS
        with lock:
            closed = [groups.pop(key) for key, group in list(groups.items()) if group.opened < opened_before]
        self.due.extend(group for group in closed if group.count)
