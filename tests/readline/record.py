#!/usr/bin/env python3
"""Types the first column of keys.tsv and expansions.tsv into bash, and writes the results to the second.

Each case gets a new bash in a pseudo-terminal, with history.txt as its history. No typed line is run.
"""

import os
import pty
import re
import select
import signal
import sys
from collections.abc import Callable
from pathlib import Path

FOLDER = Path(__file__).parent
CASE_SECONDS_MAX = 10
ECHO_SECONDS_MAX = 0.2
NAMED_KEYS = {
    "Escape": "\x1b",
    "Backspace": "\x7f",
    "ArrowUp": "\x1b[A",
    "ArrowDown": "\x1b[B",
    "ArrowRight": "\x1b[C",
    "ArrowLeft": "\x1b[D",
    "C-ArrowRight": "\x1b[1;5C",
    "C-ArrowLeft": "\x1b[1;5D",
    "M-ArrowRight": "\x1b[1;3C",
    "M-ArrowLeft": "\x1b[1;3D",
}
# Ctrl-O reports the line and the cursor.
SETUP = r"""stty -ixon; history -r history.txt; bind -x '"\C-o": echo "«$READLINE_POINT $READLINE_LINE»"'"""


def encode(key: str) -> str:
    if key.startswith("M-") and key not in NAMED_KEYS:
        return "\x1b" + encode(key[2:])
    if key.startswith("C-") and key not in NAMED_KEYS:
        return chr(ord(key[2]) & 0x1F)
    return NAMED_KEYS.get(key, key)


def press(terminal: int, key: str) -> str:
    """Waits for the echo, because Readline takes a shortcut for keys that arrive together."""
    os.write(terminal, encode(key).encode())
    has_echo, _, _ = select.select([terminal], [], [], ECHO_SECONDS_MAX)
    return os.read(terminal, 4096).decode(errors="replace") if has_echo else ""


def read_until(terminal: int, end: str) -> str:
    output = b""
    while end.encode() not in output:
        output += os.read(terminal, 4096)
    return output.decode(errors="replace")


def type_into_bash(keys: list[str]) -> str:
    """Returns bash's error message, or else the line with its cursor marked."""
    pid, terminal = pty.fork()
    if pid == 0:
        os.chdir(FOLDER)
        settings = {"LC_ALL": "C.UTF-8", "TERM": "xterm", "INPUTRC": "/dev/null", "HISTFILE": "", "PS1": "ready"}
        os.execvpe("bash", ["bash", "--norc"], {**settings, "PATH": os.environ["PATH"], "PROMPT_COMMAND": SETUP})

    signal.alarm(CASE_SECONDS_MAX)
    read_until(terminal, "ready")
    # Ctrl-L ends a search, from which bash can't run the report.
    output = "".join(press(terminal, key) for key in [*keys, "C-l"])
    os.write(terminal, encode("C-o").encode())
    output += read_until(terminal, "»")
    os.kill(pid, signal.SIGKILL)
    os.waitpid(pid, 0)
    os.close(terminal)

    if error := re.search(r"bash: [^\r]*", output):
        return error[0]
    cursor, line = re.findall(r"«(\d+) (.*)»", output)[0]
    return f"{line[:int(cursor)]}‸{line[int(cursor):]}"


def record(name: str, run: Callable[[str], str]) -> None:
    path = FOLDER / name
    cases = [row.split("\t")[0] for row in path.read_text().splitlines()]
    path.write_text("".join(f"{case}\t{run(case)}\n" for case in cases))
    print(f"{name}: {len(cases)} cases", file=sys.stderr)


if __name__ == "__main__":
    record("keys.tsv", lambda keys: type_into_bash([key.strip("{}") for key in re.findall(r"\{.+?\}|.", keys)]))
    record("expansions.tsv", lambda line: type_into_bash([line, "M-^"]).replace("‸", ""))
