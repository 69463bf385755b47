# SPDX-License-Identifier: Apache-2.0
"""Tests "siem scan" on files. "siem recipes" tests it on a topic."""

import gzip
import io
import json
import re
import tempfile
import unittest
from contextlib import closing, redirect_stderr, redirect_stdout
from pathlib import Path

import yaml
from rules import SIEM, Samples
from scan.__main__ import parse_arguments, scan
from scan.engine import Scanner, load_rule
from scan.sources import Document, ScanError, read_properties

TRAIL = (SIEM / "test/records.ndjson").read_bytes()


class RawSamples(Samples):
    def record(self, name, time):
        return {**json.loads(self.records[name]), "time": time}

    def lines(self, *texts):
        for number, event in enumerate(event for text in texts for event in self.events(text)):
            # A scan skips records with the same id.
            yield json.dumps({**event, "metadata": {"uid": str(number), "sequence": number}}) + "\n"


SAMPLES = RawSamples(SIEM / "test")


class ScanTest(unittest.TestCase):
    def setUp(self):
        self.file = Path(self.enterContext(tempfile.TemporaryDirectory())) / "input"

    def scan(self, data, *options, status=0):
        self.file.write_bytes(data)
        # Standard error also has progress lines, which depend on the speed of the machine.
        with redirect_stdout(io.StringIO()) as output, redirect_stderr(io.StringIO()) as self.errors:
            self.assertEqual(scan(parse_arguments(["--file", str(self.file), *options])), status)
        return output.getvalue()

    def test_all_cases(self):
        for name, outcomes in yaml.safe_load((SIEM / "test/cases.yaml").read_text("utf-8")).items():
            rule = load_rule(SIEM / f"rules/{name}.yml")
            for expected, cases in outcomes.items():
                for case, texts in cases.items():
                    with self.subTest(rule=name, case=case), closing(Scanner([rule])) as scanner:
                        for line in SAMPLES.lines(*texts):
                            scanner.add(Document(case, line))
                        self.assertEqual(len(list(scanner.alerts())), 1 if expected == "fires" else 0)

    def test_long_burst_in_reverse_order_alerts_once_per_timespan(self):
        lines = SAMPLES.lines(*(f"payments RetrieveKey salaries PERMISSION_DENIED x20 +{n}s" for n in range(150)))
        output = self.scan("".join(reversed(list(lines))).encode(), "--fail-on-alert", status=3)
        self.assertIn("ALERT 2026-12-01T12:01:01Z medium refusal-burst: 10 records within 1m", output)
        self.assertIn("\n3 alerts in 3,000 records", output)

    def test_duplicates_count_once(self):
        (line,) = SAMPLES.lines("payments RetrieveKey salaries PERMISSION_DENIED")
        output = self.scan(line.encode() * 10, "--fail-on-alert")
        self.assertRegex(output, "^0 alerts in 1 record .*\nSkipped 9 duplicate records")

    def test_other_encodings_give_the_same_alerts(self):
        array = json.dumps(list(map(json.loads, TRAIL.splitlines())), indent=2).encode()
        windows = TRAIL.decode().replace("\n", "\r\n")
        expected = self.scan(TRAIL)
        for data in (gzip.compress(TRAIL), array, windows.encode("utf-8-sig"), windows.encode("utf-16")):
            self.assertEqual(self.scan(data), expected)

    def test_incomplete_last_record_is_reported(self):
        self.scan(TRAIL[:-100])
        self.assertIn("the last record is incomplete", self.errors.getvalue())

    def test_bad_input_is_rejected(self):
        for data, message in (
            (b"", "no audit records"),
            (b'\n{"time":\n' + TRAIL, "line 2: not valid JSON"),
            (b'{"time": 1}', "line 1: not an audit record.*metadata.uid must be a string"),
            (re.sub(rb'("time":\d+)\d{3}', rb"\1", TRAIL), "time must be in milliseconds"),
            (gzip.compress(TRAIL)[:-100], "damaged gzip"),
            (b"\x89PNG", "not UTF-8"),
        ):
            with self.subTest(message), self.assertRaisesRegex(ScanError, message):
                self.scan(data)

    def test_control_characters_are_escaped(self):
        self.assertIn(r"grants/a\nb\x1b", self.scan(TRAIL.replace(b"grants/team", rb"grants/a\nb\u001b")))

    def test_uncommitted_reads_are_rejected(self):
        self.file.write_text("isolation.level=read_uncommitted")
        with self.assertRaisesRegex(ScanError, "needs isolation.level=read_committed"):
            read_properties(self.file)
