# SPDX-License-Identifier: Apache-2.0
"""Streams JSON documents from audit files and from the audit topic."""

import codecs
import gzip
import io
import json
import logging
import re
import sys
import time
import zlib
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path
from typing import NamedTuple, TextIO

from confluent_kafka import OFFSET_BEGINNING, Consumer, KafkaError, KafkaException, TopicPartition

MAX_RECORD_CHARS = 1 << 20
# Skipping these reads NDJSON, indented JSON and JSON arrays alike.
SEPARATORS = re.compile(r"[\s,\[\]\ufeff\0]*")
KAFKA_DEFAULTS = {"client.id": "quorumkeep-siem", "group.id": "quorumkeep-siem", "queued.max.messages.kbytes": "16384"}
KAFKA_FIXED = {
    "isolation.level": "read_committed",
    "enable.auto.commit": "false",
    "enable.partition.eof": "true",
    "allow.auto.create.topics": "false",
    "auto.offset.reset": "error",
}


class ScanError(Exception):
    """A problem that the user can fix. The message says how."""


class Document(NamedTuple):
    location: str
    text: str


def read_file(name: str) -> Iterator[Document]:
    """Reads a plain or gzipped file; "-" is standard input."""
    try:
        with open(sys.stdin.fileno() if name == "-" else name, "rb") as file:
            data = gzip.GzipFile(fileobj=file) if file.peek(2).startswith(b"\x1f\x8b") else file
            is_utf16 = data.peek(2).startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE))
            text = io.TextIOWrapper(data, "utf-16" if is_utf16 else "utf-8")
            yield from _split(text, "standard input" if name == "-" else name)
    except UnicodeError as error:
        raise ScanError(f"{name} is not UTF-8 text. Pass an audit file, plain or gzipped") from error
    except (EOFError, zlib.error, gzip.BadGzipFile) as error:
        raise ScanError(f"{name} is a damaged gzip file ({error}). Copy it again") from error
    except OSError as error:
        raise ScanError(f"cannot read {name}: {error.strerror}. Pass the audit.ndjson of a node") from error


def _split(stream: TextIO, name: str) -> Iterator[Document]:
    decoder = json.JSONDecoder()
    buffer, position, line, at_end = "", 0, 1, False
    while not at_end or position < len(buffer):
        if not at_end and len(buffer) - position < MAX_RECORD_CHARS:
            more = stream.read(MAX_RECORD_CHARS)
            buffer, position, at_end = buffer[position:] + more, 0, not more
            continue
        gap = SEPARATORS.match(buffer, position)
        end = gap.end() if gap else position
        if end == position:
            location = f"{name}, line {line}"
            try:
                _, end = decoder.raw_decode(buffer, position)
            except (ValueError, RecursionError) as error:
                # The file was copied while a node was writing to it.
                if at_end and line > 1 and buffer[position] == "{" and "\n" not in buffer[position:]:
                    print(f"warning: {location}: the last record is incomplete and was skipped", file=sys.stderr)
                    return
                raise ScanError(f"{location}: not valid JSON, or larger than 1 MiB. Fix or remove it") from error
            yield Document(location, buffer[position:end])
        line += buffer.count("\n", position, end)
        position = end


def read_properties(file: Path) -> dict[str, str]:
    """Reads librdkafka settings. Errors never quote a line, because it may hold a password."""
    try:
        lines = file.read_text("utf-8-sig").splitlines()
    except (OSError, UnicodeError) as error:
        raise ScanError(f"cannot read the Kafka settings in {file}: {error}") from error
    settings = {}
    for number, line in enumerate(map(str.strip, lines), 1):
        if not line or line.startswith("#"):
            continue
        name, equals, value = map(str.strip, line.partition("="))
        if not equals or not re.fullmatch(r"[\w.]+", name):
            raise ScanError(f"{file}, line {number}: expected NAME=VALUE")
        if KAFKA_FIXED.get(name, value) != value:
            raise ScanError(f"{file}, line {number}: a scan needs {name}={KAFKA_FIXED[name]}. Remove the line")
        settings[name] = value
    return settings


def read_topic(brokers: str, topic: str, settings: dict[str, str], timeout: int) -> Iterator[Document]:
    """Reads what is committed when the scan starts. Joins no consumer group and commits no offset."""
    last_error = ""

    def remember(error: KafkaError) -> None:
        nonlocal last_error
        if error.code() != KafkaError._ALL_BROKERS_DOWN:
            last_error = error.str()

    # librdkafka logs every retry. If the scan fails, it reports the last cause once.
    log = logging.getLogger("librdkafka")
    log.disabled = True
    own = {"bootstrap.servers": brokers, "error_cb": remember, "logger": log}
    try:
        consumer = Consumer({**KAFKA_DEFAULTS, **settings, **KAFKA_FIXED, **own})
    except KafkaException as error:
        raise ScanError(f"{error.args[0].str()}. For the Kafka settings, see siem scan --help") from error
    with closing(consumer):
        try:
            for partition in _partitions(consumer, topic, timeout):
                yield from _read_partition(consumer, TopicPartition(topic, partition, OFFSET_BEGINNING), timeout)
        except KafkaException as error:
            consumer.poll(0.1)  # Runs the error callback.
            raise ScanError(
                f"cannot read {topic} from {brokers}: {error.args[0].str()}"
                + (f" ({last_error})" if last_error else "")
                + ". Check the address, and pass TLS or SASL settings with --kafka-config"
            ) from error


def _partitions(consumer: Consumer, topic: str, timeout: int) -> list[int]:
    metadata = consumer.list_topics(topic, timeout=timeout).topics[topic]
    if metadata.error:
        raise ScanError(
            f"cannot read {topic}: {metadata.error.str()}. "
            "Pass the nodes' audit.kafka.topic as --topic; you need the ACLs Read and Describe on it"
        )
    return sorted(metadata.partitions)


def _read_partition(consumer: Consumer, partition: TopicPartition, timeout: int) -> Iterator[Document]:
    _, end = consumer.get_watermark_offsets(partition, timeout=timeout)
    consumer.assign([partition])
    deadline = time.monotonic() + timeout
    while time.monotonic() < deadline:
        message = consumer.poll(0.5)
        if message is None:
            continue
        if error := message.error():
            if error.code() == KafkaError._PARTITION_EOF:
                return
            # The client looks up its group although a scan does not use it.
            if error.code() == KafkaError.GROUP_AUTHORIZATION_FAILED:
                continue
            raise KafkaException(error)
        if (message.offset() or 0) >= end:
            return
        location = f"{partition.topic}, offset {message.offset()}"
        try:
            text = (message.value() or b"").decode()
        except UnicodeError as cause:
            raise ScanError(f"{location}: not UTF-8 text. Pass the audit topic as --topic") from cause
        yield Document(location, text)
        deadline = time.monotonic() + timeout
    raise KafkaException(KafkaError(KafkaError._TIMED_OUT, f"no record arrived for {timeout} s"))
