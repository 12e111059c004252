#!/usr/bin/python3
"""The demo cluster's mail server. It forwards nothing, and saves each e-mail as an .eml file, with a report's PDF beside it."""
import argparse
import asyncio
import datetime
import email
import email.policy
import pathlib
import sys

from aiosmtpd.smtp import SMTP, Envelope, Session


class Inbox:
    def __init__(self, directory: pathlib.Path) -> None:
        self._directory = directory

    async def handle_DATA(self, _server: SMTP, _session: Session, envelope: Envelope) -> str:  # noqa: N802, the library's name
        path = self._directory / f"{datetime.datetime.now():%Y-%m-%d-%H%M%S-%f}.eml"
        path.write_bytes(envelope.original_content)
        message = email.message_from_bytes(envelope.original_content, policy=email.policy.default)
        for part in message.walk():
            if part.get_content_type() == "application/pdf":
                path.with_suffix(".pdf").write_bytes(part.get_content())
        print(f"{path.name} to {', '.join(envelope.rcpt_tos)}: {message['Subject']}", flush=True)
        return "250 OK"


async def serve(port: int, directory: pathlib.Path) -> None:
    directory.mkdir(parents=True, exist_ok=True)
    server = await asyncio.get_running_loop().create_server(
        lambda: SMTP(Inbox(directory), hostname="localhost", enable_SMTPUTF8=True), "127.0.0.1", port)
    await server.serve_forever()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--port", type=int, required=True, help="port of 127.0.0.1")
    parser.add_argument("--directory", type=pathlib.Path, required=True, help="where the e-mails are saved")
    arguments = parser.parse_args()
    try:
        asyncio.run(serve(arguments.port, arguments.directory))
    except (OSError, OverflowError) as problem:
        sys.exit(f"demomail.py: {problem}")


if __name__ == "__main__":
    main()
