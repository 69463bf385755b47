# SPDX-License-Identifier: Apache-2.0
"""Evaluates Sigma rules in bounded memory.

pySigma converts each detection to SQL, which runs on one batch of records at a time. Matches go to a temporary
database on disk, so records may arrive in any order and more than once. Correlations then take one sorted pass.
"""

import json
import re
import sqlite3
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from itertools import groupby
from pathlib import Path
from typing import NamedTuple

import jq
import yaml
from sigma.backends.sqlite import sqliteBackend
from sigma.collection import SigmaCollection
from sigma.correlations import SigmaCorrelationTimespan
from sigma.exceptions import SigmaError
from sigma.rule import SigmaDetection, SigmaDetectionItem, SigmaRule

from .sources import Document, ScanError

SIEM = Path(__file__).resolve().parent.parent
BATCH_CHARS = 2 << 20
# Yields the id, time and description of a document, and then the fields that the rules read.
PROJECTION = r"""
def need(field; $kind): path(field | select(type != $kind)) | error("\(join(".")) must be a \($kind)");
if .verified | type == "boolean" then
  [tojson, null, "record \(.sequence // "?"): \(.problem // "verification failed")"] + fields
else
  need(.metadata.uid, .actor.user.uid, .api.operation, .resources[0].uid, .status_code; "string"),
  need(.status_id, .time; "number"),
  (select(.time < 1e11 or .time > 1e14) | error("time must be in milliseconds since 1970")),
  [.metadata.uid, .time,
   "\(.actor.user.uid) \(.api.operation) \(.resources[0].uid) \(.status_code) (record \(.metadata.sequence))"]
  + (enrich | fields)
end
"""


@dataclass(frozen=True)
class Threshold:
    """A correlation: `count` records, or distinct values of `field`, within the timespan."""

    count: int
    field: str | None
    group_by: list[str]
    timespan: SigmaCorrelationTimespan

    def __str__(self) -> str:
        counted = f"distinct {self.field}" if self.field else "records"
        return f"{self.count} {counted} within {self.timespan.spec}"


@dataclass(frozen=True)
class Rule:
    name: str
    level: str
    query: str
    fields: set[str]
    threshold: Threshold | None


class Alert(NamedTuple):
    rule: Rule
    time: int | None
    description: str


def load_rule(file: Path) -> Rule:
    try:
        text = file.read_text("utf-8")
        rules = SigmaCollection.from_yaml(text).rules
        documents = list(yaml.safe_load_all(text))
        if ["correlation" in document for document in documents] not in ([False], [False, True]):
            raise ScanError(f"{file}: expected one rule, optionally followed by one correlation")
        detection = SigmaRule.from_dict(documents[0])
        query = " UNION ".join(sqliteBackend().convert(SigmaCollection([detection])))
    except (SigmaError, yaml.YAMLError) as error:
        raise ScanError(f"{file} is not a valid Sigma rule: {error}") from error
    fields = {field for part in detection.detection.detections.values() for field in _fields_of(part)}
    threshold = None
    match documents[-1].get("correlation"):
        case None:
            pass
        case {"type": "event_count" | "value_count" as kind, "group-by": [*group_by], "condition": {"gte": _}} as spec:
            counted = spec["condition"]["field"] if kind == "value_count" else None
            timespan = SigmaCorrelationTimespan(spec["timespan"])
            threshold = Threshold(int(spec["condition"]["gte"]), counted, group_by, timespan)
            fields.update(group_by, [counted] if counted else [])
        case _:
            raise ScanError(f"{file}: a correlation must be event_count or value_count, with a group-by list and gte")
    return Rule(file.stem, str(rules[-1].level or "informational"), query, fields, threshold)


def _fields_of(part: SigmaDetection | SigmaDetectionItem) -> Iterator[str]:
    if isinstance(part, SigmaDetection):
        for item in part.detection_items:
            yield from _fields_of(item)
    elif part.field:
        yield part.field


def _regexp(pattern: str, value: object) -> bool:
    return isinstance(value, str) and re.search(pattern, value) is not None


def _bursts(threshold: Threshold, matches: Iterable[tuple[str, int, int, object]]) -> Iterator[tuple[int]]:
    """Yields the match that reaches the threshold, at most once per group and timespan."""
    span = threshold.timespan.seconds * 1000
    for _, group in groupby(matches, key=lambda match: match[0]):
        # The `count` most recently seen values, oldest first.
        recent: dict[object, int] = {}
        quiet_until = -1
        for _, time, rowid, value in group:
            recent.pop(value, None)
            recent[value] = time
            if len(recent) == threshold.count:
                oldest = recent.pop(next(iter(recent)))
                if time - oldest <= span and time > quiet_until:
                    quiet_until = time + span
                    yield (rowid,)


class Scanner:
    """Add all documents, then read the alerts."""

    def __init__(self, rules: list[Rule]) -> None:
        self.records = 0
        self.duplicates = 0
        self.verifications = 0
        self._rules = rules
        self._batch_chars = 0
        fields = sorted({field for rule in rules for field in rule.fields})
        paths = ", ".join("".join(f".{json.dumps(key)}" for key in field.split(".")) for field in fields)
        enrich = (SIEM / "fields.jq").read_text("utf-8")
        self._project = jq.compile(f"def enrich: {enrich}; def fields: [{paths}]; {PROJECTION}")
        self._insert = f"INSERT INTO logs VALUES (?, ?, ?{', ?' * len(fields)})"
        # Without a name, SQLite spills to a temporary file and deletes it.
        self._database = sqlite3.connect("")
        self._database.create_function("regexp", 2, _regexp, deterministic=True)
        self._database.executescript(f"""
            PRAGMA journal_mode = OFF;
            CREATE TABLE logs (_id, _time, _description, {", ".join(f"`{field}`" for field in fields)});
            CREATE TABLE seen (time, id, PRIMARY KEY (time, id)) WITHOUT ROWID;
            CREATE TABLE matches (rule, time, description, grouping, value);
            CREATE TABLE bursts (id INTEGER PRIMARY KEY);
        """)

    def close(self) -> None:
        self._database.close()

    def add(self, document: Document) -> None:
        try:
            (row,) = self._project.input_text(document.text).all()
        except ValueError as error:
            raise ScanError(
                f"{document.location}: not an audit record in OCSF format ({ascii(str(error))[1:-1]:.100}). "
                "Scan the audit topic, a copy of it, or the audit.ndjson of a node"
            ) from error
        uid, time, *_ = row
        if time is None:
            self.verifications += 1
        elif self._database.execute("INSERT OR IGNORE INTO seen VALUES (?, ?)", (time, uid)).rowcount:
            self.records += 1
        else:
            self.duplicates += 1
            return
        try:
            self._database.execute(self._insert, row)
        except (sqlite3.ProgrammingError, OverflowError) as error:
            raise ScanError(f"{document.location}: rules can read only strings, 64-bit numbers and booleans") from error
        self._batch_chars += len(document.text)
        if self._batch_chars >= BATCH_CHARS:
            self._match_batch()

    def period(self) -> tuple[int, int]:
        first, last = self._database.execute("SELECT min(time), max(time) FROM seen").fetchone()
        return first, last

    def alerts(self) -> Iterator[Alert]:
        """Yields the alerts, oldest first."""
        self._match_batch()
        for number, rule in enumerate(self._rules):
            if rule.threshold:
                matches = self._database.execute(
                    "SELECT grouping, time, rowid, value FROM matches"
                    " WHERE rule = ? AND time NOT NULL AND value NOT NULL ORDER BY 1, 2, 3",
                    (number,),
                )
                self._database.executemany("INSERT INTO bursts VALUES (?)", _bursts(rule.threshold, matches))
        for number, time, description in self._database.execute(
            "SELECT rule, time, description FROM matches WHERE grouping IS NULL OR rowid IN bursts ORDER BY time, rowid"
        ):
            yield Alert(self._rules[number], time, description)

    def _match_batch(self) -> None:
        for number, rule in enumerate(self._rules):
            columns = "NULL, NULL"
            if rule.threshold:
                group = ", ".join(f"`{field}`" for field in rule.threshold.group_by)
                columns = f"json_array({group}), `{rule.threshold.field or '_id'}`"
            self._database.execute(
                f"INSERT INTO matches SELECT {number}, _time, _description, {columns} FROM ({rule.query})"
            )
        self._database.execute("DELETE FROM logs")
        self._batch_chars = 0
