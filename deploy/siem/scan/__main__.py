# SPDX-License-Identifier: Apache-2.0
"""Runs the Sigma rules in deploy/siem/rules on an audit topic or on audit files.
Prints one line per alert, beginning with ALERT, and then a summary."""

import argparse
import signal
import sqlite3
import sys
import time
from collections import Counter
from collections.abc import Iterator
from contextlib import closing
from datetime import UTC, datetime
from pathlib import Path

from .engine import SIEM, Alert, Scanner, load_rule
from .sources import Document, ScanError, read_file, read_properties, read_topic

DEFAULT_TOPIC = "quorumkeep.audit.v1"
DEFAULT_TIMEOUT = 20
PROGRESS_SECONDS = 5
EPILOG = """\
--kafka-config takes librdkafka properties, as "kcat -F" does:
  security.protocol=SASL_SSL
  ssl.ca.location=ca.pem
  sasl.mechanism=SCRAM-SHA-512
  sasl.username=auditor
  sasl.password=...
For mTLS, set security.protocol=SSL, ssl.certificate.location and ssl.key.location.

Exit status: 0 scanned, 1 failed, 2 invalid arguments, 3 alerts with --fail-on-alert."""


def parse_arguments(words: list[str]) -> argparse.Namespace:
    parser = argparse.ArgumentParser(
        prog="siem scan", description=__doc__, epilog=EPILOG, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    source = parser.add_mutually_exclusive_group(required=True)
    source.add_argument("--kafka", metavar="HOST:PORT", help="bootstrap servers; reads with read_committed")
    source.add_argument("--file", nargs="+", action="extend", help="audit files, plain or gzipped; - is standard input")
    parser.add_argument("--topic", help=f"default: {DEFAULT_TOPIC}")
    parser.add_argument("--kafka-config", type=Path, metavar="FILE", help="TLS and SASL settings; see below")
    parser.add_argument("--timeout", type=int, metavar="SECONDS", help=f"per Kafka request; default: {DEFAULT_TIMEOUT}")
    parser.add_argument("--fail-on-alert", action="store_true", help="exit with 3 if there is an alert")
    arguments = parser.parse_args(words)
    if arguments.file and (arguments.topic, arguments.kafka_config, arguments.timeout) != (None, None, None):
        parser.error("--topic, --kafka-config and --timeout need --kafka")
    if "" in (arguments.kafka, arguments.topic):
        parser.error("--kafka and --topic must not be empty")
    if arguments.timeout is not None and not 1 <= arguments.timeout <= 3600:
        parser.error("--timeout must be between 1 and 3600")
    return arguments


def read(arguments: argparse.Namespace) -> Iterator[Document]:
    if arguments.kafka:
        topic = arguments.topic or DEFAULT_TOPIC
        settings = read_properties(arguments.kafka_config) if arguments.kafka_config else {}
        print(f"reading {topic} from {arguments.kafka} …", file=sys.stderr)
        yield from read_topic(arguments.kafka, topic, settings, arguments.timeout or DEFAULT_TIMEOUT)
    else:
        for name in arguments.file:
            yield from read_file(name)


def timestamp(millis: int | None) -> str:
    return "-" if millis is None else f"{datetime.fromtimestamp(millis // 1000, UTC):%Y-%m-%dT%H:%M:%SZ}"


def plural(count: int, noun: str) -> str:
    return f"{count:,} {noun}{'' if count == 1 else 's'}"


def format_alert(alert: Alert) -> str:
    burst = f"{alert.rule.threshold}, last: " if alert.rule.threshold else ""
    line = f"ALERT {timestamp(alert.time)} {alert.rule.level} {alert.rule.name}: {burst}{alert.description}"
    # Text from a record must not start a new line or control the terminal.
    return "".join(character if character.isprintable() else ascii(character)[1:-1] for character in line)


def print_summary(scanner: Scanner, alerts: Counter[str]) -> None:
    period = " from {} to {}".format(*map(timestamp, scanner.period())) if scanner.records else ""
    by_rule = ": " + ", ".join(f"{count:,} {name}" for name, count in sorted(alerts.items())) if alerts else ""
    print(f"{plural(alerts.total(), 'alert')} in {plural(scanner.records, 'record')}{period}{by_rule}")
    if scanner.duplicates:
        print(f"Skipped {plural(scanner.duplicates, 'duplicate record')}.")
    if scanner.verifications:
        print(f'Read {plural(scanner.verifications, "result")} of "quorumkeep audit verify".')
    else:
        print('A scan does not check the hash chain; "quorumkeep audit verify" does.')


def scan(arguments: argparse.Namespace) -> int:
    rules = [load_rule(file) for file in sorted((SIEM / "rules").glob("*.y*ml"))]
    alerts: Counter[str] = Counter()
    with closing(Scanner(rules)) as scanner:
        reported = time.monotonic()
        for document in read(arguments):
            scanner.add(document)
            if time.monotonic() - reported >= PROGRESS_SECONDS:
                print(f"read {plural(scanner.records, 'record')} ({document.location}) …", file=sys.stderr)
                reported = time.monotonic()
        if not scanner.records and not scanner.verifications:
            raise ScanError("found no audit records. The leader's /readyz?verbose says whether it can publish them")
        for alert in scanner.alerts():
            print(format_alert(alert))
            alerts[alert.rule.name] += 1
        print_summary(scanner, alerts)
    return 3 if alerts and arguments.fail_on_alert else 0


def main() -> None:
    # Exit without a stack trace on Ctrl-C or a closed pipe.
    signal.signal(signal.SIGINT, signal.SIG_DFL)
    signal.signal(signal.SIGPIPE, signal.SIG_DFL)
    try:
        sys.exit(scan(parse_arguments(sys.argv[1:])))
    except ScanError as error:
        sys.exit(f"error: {error}")
    except sqlite3.OperationalError as error:
        sys.exit(f"error: the temporary database failed: {error}. If its disk is full, set TMPDIR to a larger one")


if __name__ == "__main__":
    main()
