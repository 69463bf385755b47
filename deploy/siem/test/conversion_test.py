# SPDX-License-Identifier: Apache-2.0
"""Runs the "sigma convert" commands of siem.md, and then cases.yaml on the queries that they print."""

import os
import re
import subprocess
import sys
import unittest
from pathlib import Path

import yaml
from click.testing import CliRunner
from queries import RUNNERS
from rules import SIEM, Samples
from sigma.cli.convert import convert

ROOT = SIEM.parent.parent
PAGE = (ROOT / "docs/operations/siem.md").read_text("utf-8")
CASES = yaml.safe_load((SIEM / "test/cases.yaml").read_text("utf-8"))
SAMPLES = Samples(SIEM / "test")


def convert_one(target, path):
    return CliRunner().invoke(convert, ["-t", target, "-p", str(SIEM / f"pipelines/{target}.yml"), str(SIEM / path)])


class ConversionTest(unittest.TestCase):
    def check(self, target, rules):
        (command,) = re.findall(rf"^sigma convert -t {target} .*", PAGE, re.MULTILINE)
        environment = {**os.environ, "PATH": f"{Path(sys.executable).parent}:{os.environ['PATH']}"}
        result = subprocess.run(["sh", "-c", command], cwd=SIEM, env=environment, capture_output=True, text=True)
        self.assertEqual(result.returncode, 0, result.stderr)
        for rule in rules:
            query = convert_one(target, f"rules/{rule}.yml").stdout.strip()
            self.assertIn(query, result.stdout)
            for expected, cases in CASES[rule].items():
                for name, texts in cases.items():
                    with self.subTest(rule=rule, case=name):
                        empty = dict.fromkeys(SAMPLES.columns)
                        events = [empty | event for text in texts for event in SAMPLES.events(text)]
                        self.assertEqual(RUNNERS[target](query, events), expected == "fires", query)

    def test_splunk(self):
        self.check("splunk", CASES)

    def test_esql(self):
        self.check("esql", CASES)

    def test_loki(self):
        self.check("loki", CASES)

    def test_eql(self):
        self.check("eql", CASES.keys() - {"mass-retrieval"})

    def test_eql_rejects_distinct_counts(self):
        result = convert_one("eql", "rules")
        self.assertNotEqual(result.exit_code, 0)
        self.assertIn("EQL cannot count distinct values", result.stderr)

    def test_page_names_the_tested_versions(self):
        documented = set(re.findall(r"[\w-]+==[\d.]+", PAGE))
        self.assertTrue(documented)
        self.assertLessEqual(documented, set((SIEM / "test/requirements.txt").read_text("utf-8").lower().split()))
