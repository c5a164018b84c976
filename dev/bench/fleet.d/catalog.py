"""Reads commands.txt, and compares it with the command reference, which is generated from belt's catalog."""
import fnmatch
import pathlib
import re

HERE = pathlib.Path(__file__).resolve().parent


def measured() -> list[tuple[str, list[int]]]:
    """The command lines and their expected exit codes."""
    lines = re.findall(r"^([\d,]+) (.*)", (HERE / "commands.txt").read_text(encoding="utf-8"), re.M)
    return [(line, [int(code) for code in codes.split(",")]) for codes, line in lines]


def unlisted() -> list[str]:
    """The commands that are neither measured nor exempt."""
    reference = (HERE.parents[2] / "docs/reference/commands.md").read_text(encoding="utf-8")
    commands = re.findall(r"^### `belt ((?:[a-z-]+[ `])+)", reference, re.M)
    if not commands:
        raise ValueError("the command reference has no commands")
    exempt = ", ".join(re.findall(r"^ +(.*)", (HERE / "commands.txt").read_text(encoding="utf-8"), re.M)).split(", ")
    return [name for name in (command[:-1] for command in commands)
            if not any(fnmatch.fnmatch(name, pattern) for pattern in exempt)
            and not any(f"{line} ".startswith(f"{name} ") for line, _ in measured())]
