"""Creates other versions of the node bundle."""
import hashlib
import io
import os
import pathlib
import platform
import re
import tarfile
import zipfile
from xml.etree import ElementTree

ROOT = pathlib.Path(__file__).resolve().parents[3]


def original(checkout: pathlib.Path = ROOT) -> pathlib.Path:
    version = ElementTree.parse(checkout / "pom.xml").findtext("{*}version")
    return checkout / f"cluster-runtime/daemon/target/bundle/beltd-{version}-linux-{platform.machine()}.tar.gz"


def create_release(version: str, checkout: pathlib.Path = ROOT) -> None:
    """Every large file grows by a byte, so an upgrade must send nearly the whole bundle."""
    with tarfile.open(original(checkout), "r|gz") as source, _open(version) as target:
        for entry in source:
            content = source.extractfile(entry).read() if entry.isfile() else b""
            if re.fullmatch(r"lib/beltd-.*\.jar", entry.name):
                content = _with_version(content, version)
            elif len(content) > 100_000:
                content += b"\0"
            entry.size = len(content)
            target.addfile(entry, io.BytesIO(content))
    _write_checksum(target)


def create_small(version: str, starts: bool) -> None:
    """Only simulated workers can run it."""
    with tarfile.open(original(), "r|gz") as source:
        setup = source.extractfile(next(entry for entry in source if entry.name == "SETUP")).read()
    script = b"#!/bin/sh\nexec java belt.daemon.Beltd\n" if starts else b"#!/bin/sh\nexit 2\n"
    with _open(version) as target:
        for name, content in ("SETUP", setup), ("bin/beltd", script):
            entry = tarfile.TarInfo(name)
            entry.size, entry.mode = len(content), 0o755
            target.addfile(entry, io.BytesIO(content))
    _write_checksum(target)


def _with_version(jar: bytes, version: str) -> bytes:
    result = io.BytesIO()
    with zipfile.ZipFile(io.BytesIO(jar)) as source, zipfile.ZipFile(result, "w") as target:
        for entry in source.infolist():
            content = source.read(entry)
            if entry.filename == "META-INF/MANIFEST.MF":
                content = re.sub(rb"(?<=Implementation-Version: )\S+", version.encode(), content)
            target.writestr(entry, content)
    return result.getvalue()


def _open(version: str) -> tarfile.TarFile:
    directory = pathlib.Path(os.environ["XDG_DATA_HOME"], "belt/bundle")
    directory.mkdir(parents=True, exist_ok=True)
    return tarfile.open(directory / f"beltd-{version}-linux-{platform.machine()}.tar.gz", "w:gz", compresslevel=1, format=tarfile.GNU_FORMAT)


def _write_checksum(archive: tarfile.TarFile) -> None:
    digest = hashlib.sha256(pathlib.Path(archive.name).read_bytes()).hexdigest()
    pathlib.Path(f"{archive.name}.sha256").write_text(digest + "\n")
