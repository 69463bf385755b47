# SPDX-License-Identifier: Apache-2.0
"""Decides whether a converted query fires on some events.

EQL runs in Elastic's "eql" library. For SPL, ES|QL and LogQL, this models the subset that the rules need, and fails
on anything else: another index, an unknown field, an escape sequence, an unknown command.
"""

import re
from collections import defaultdict
from fnmatch import fnmatchcase

import eql
from lark import Lark

TERMS = r"""
?term: "(" start ")" | (FIELD | LOWERED) OPERATOR (VALUE | "(" VALUE ("," VALUE)* ")") -> comparison
FIELD: /[a-z][\w.]*|`[a-z][\w.]*`/
LOWERED.2: /to_lower\(`[a-z][\w.]*`\)/
OPERATOR: "==" | "=~" | "=" | "in"i | "like" | "rlike"
VALUE: /"[^"\\]*"|`[^`]*`|\d+|false/
%ignore /\s+/
"""
AND_BINDS_TIGHTER = Lark('?start: any\nany: all ("or" all)*\nall: term ("and" term)*' + TERMS, parser="lalr")
OR_BINDS_TIGHTER = Lark('?start: all\nall: any+\nany: term ("OR" term)*' + TERMS, parser="lalr")
UNIT_MS = {"s": 1000, "m": 60_000, "h": 3_600_000, "d": 86_400_000}


def parts(pattern, text):
    match = re.fullmatch(pattern, " ".join(text.split()))
    assert match, f"unexpected query: {text}"
    return match.groups()


def select(events, tree, operators):
    def holds(node, event):
        if node.data != "comparison":
            return {"all": all, "any": any}[node.data]([holds(child, event) for child in node.children])
        field, operator, *values = node.children
        name = field.removeprefix("to_lower(").strip("`)")
        actual = "false" if event[name] is False else event[name]
        if field.type == "LOWERED" and actual is not None:
            actual = actual.lower()
        return actual is not None and any(operators[operator](str(actual), value.strip('"`')) for value in values)

    return [event for event in events if holds(tree, event)]


def fixed_windows(events, length):
    return [[other for other in events if other["time"] // length == event["time"] // length] for event in events]


def sliding_windows(events, length):
    return [[other for other in events if 0 <= event["time"] - other["time"] < length] for event in events]


def reaches(windows, group, distinct, count):
    values = defaultdict(set)
    for window, events in enumerate(windows):
        for number, event in enumerate(events):
            values[window, event[group]].add(event[distinct] if distinct else number)
    return any(len(found) >= int(count) for found in values.values())


def matches_regex(actual, pattern):
    return re.fullmatch(pattern, actual)


def matches_ignoring_case(actual, pattern):
    return fnmatchcase(actual.lower(), pattern.lower())


def run_splunk(query, events):
    (rest,) = parts(r'index="quorumkeep" (?:\* )?(.*)', query)
    while rest.startswith("| rex"):
        field, _, pattern, flag, rest = parts(
            r'\| rex field=(\w+) "\(\?<(\w+)>(\S+)\)" \| eval (\w+)=if\(isnotnull\(\2\), "true", "false"\) (.*)', rest
        )
        events = [{**event, flag: "true" if re.search(pattern, event[field] or "") else "false"} for event in events]
    search, stats = parts(r"(?:\| search )?([^|]*)(.*)", rest)
    found = select(events, OR_BINDS_TIGHTER.parse(search), {"=": matches_ignoring_case, "IN": matches_ignoring_case})
    if not stats:
        return bool(found)
    span, unit, distinct, _, group, count = parts(
        r"\| bin _time span=(\d+)(\w) \| stats (?:count|dc\((\w+)\)) as (\w+) by _time (\S+) \| search \4 >= (\d+)",
        stats,
    )
    return reaches(fixed_windows(found, int(span) * UNIT_MS[unit]), group, distinct, count)


def run_esql(query, events):
    where, stats = parts(r"from quorumkeep-audit\* metadata [^|]*\| where ([^|]*)(.*)", query)
    operators = {"==": str.__eq__, "in": str.__eq__, "like": fnmatchcase, "rlike": matches_regex}
    found = select(events, AND_BINDS_TIGHTER.parse(where), operators)
    if not stats:
        return bool(found)
    span, unit, _, distinct, group, count = parts(
        r"\| eval timebucket=date_trunc\((\d+)(seconds|minutes|hours|days), time\) "
        r"\| stats (\w+)=(?:count\(\)|count_distinct\(`(\w+)`\)) by timebucket, `(\S+)` \| where \3 >= (\d+)",
        stats,
    )
    return reaches(fixed_windows(found, int(span) * UNIT_MS[unit[0]]), group, distinct, count)


def run_loki(query, events):
    before, where, span, unit, count = parts(
        r'(.*)\{job="quorumkeep"\} \| json \| (.*?)(?: \[(\d+)(\w)\]\)+ >= (\d+))?', query
    )
    labels = [{name.replace(".", "_"): value for name, value in event.items()} for event in events]
    found = select(labels, AND_BINDS_TIGHTER.parse(where), {"=": str.__eq__, "=~": matches_regex})
    if not before:
        return bool(found)
    distinct, group = parts(r"(?:count without \((\w+)\) \()?sum by \((\w+)(?(1), \1)\) \(count_over_time\(", before)
    return reaches(sliding_windows(found, int(span) * UNIT_MS[unit]), group, distinct, count)


def nested(event):
    root = {}
    for name, value in event.items():
        *parents, last = name.split(".")
        node = root
        for parent in parents:
            node = node.setdefault(parent, {})
        node[last] = value
    return root


def run_eql(query, events):
    results = []
    engine = eql.PythonEngine({"time_unit": 1000})
    with eql.parser.elasticsearch_syntax, eql.parser.allow_runs:
        engine.add_query(eql.parse_query(query))
    engine.add_output_hook(results.append)
    engine.stream_events([eql.Event("generic", event["time"] or 0, nested(event)) for event in events])
    return bool(results)


RUNNERS = {"splunk": run_splunk, "esql": run_esql, "eql": run_eql, "loki": run_loki}
