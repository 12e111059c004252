"""Writes whole series to Prometheus in advance, so that the samples do not depend on the load of the machine."""
import struct

import requests

from .scenario import INTERVAL, Series

STALE = struct.pack("<Q", 0x7FF0000000000002)


def varint(number: int) -> bytes:
    return bytes([number]) if number < 128 else bytes([number & 127 | 128]) + varint(number >> 7)


def field(number: int, content: bytes) -> bytes:
    return bytes([number << 3 | 2]) + varint(len(content)) + content


def write_series(urls: list[str], series: list[Series], start: int) -> None:
    """The first sample of each series is at `start`."""
    times = [b"\x10" + varint((start + i * INTERVAL) * 1000) for i in range(max(len(each.values) for each in series))]

    def encoded(one: Series) -> bytes:
        labels = [field(1, field(1, name.encode()) + field(2, value.encode())) for name, value in sorted(one.labels.items())]
        samples = [field(2, b"\x09" + (STALE if value is None else struct.pack("<d", value)) + at) for value, at in zip(one.values, times)]
        return field(1, b"".join(labels + samples))

    message = b"".join(map(encoded, series))
    snappy = varint(len(message)) + b"\xfc" + struct.pack("<I", len(message) - 1) + message  # a single literal
    for url in urls:
        response = requests.post(f"{url}/api/v1/write", snappy, timeout=60)
        assert response.ok, response.text
