"""Usage: contents.py VERSION IMAGE-BASE FILE ...

Prints what each file of a release contains, with versions and licences, separated by tabs. IMAGE-BASE is the image's layer of Debian."""
import csv
import email
import json
import pathlib
import re
import subprocess
import sys
import tarfile

ROOT = pathlib.Path(__file__).resolve().parents[2]
HEADER_LIBRARIES = {"server": ("libboost1.81-dev", "libexpected-dev", "libprotozero-dev"),
                    "console": ("libboost1.81-dev", "libexpected-dev")}

Component = tuple[str, str, str]  # name, version, licence


def licences_in(notice: bytes, place: str) -> str:
    """All that the package's source uses. Some copyright files are prose, so the list can only say where they are."""
    text = notice.decode(errors="replace")
    names = re.findall(r"^License: *(\S.*)", text, re.M) if text.startswith("Format") else []
    return "; ".join(dict.fromkeys(name.strip() for name in names)) or f"see {place}"


def compiled_in(program: str) -> list[Component]:
    def component(package: str) -> Component:
        version = subprocess.check_output(["dpkg-query", "--show", "--showformat=${Version}", package], text=True)
        return package, version, licences_in(pathlib.Path("/usr/share/doc", package, "copyright").read_bytes(), "NOTICE")

    return [component(package) for package in HEADER_LIBRARIES[program]]


def browser_packages() -> list[Component]:
    """Vite adds a few lines of its own to the UI, and none of its dependencies."""
    locked = json.loads((ROOT / "server/web/package-lock.json").read_text())["packages"]
    names = list(locked[""]["dependencies"])
    for name in names:
        entry = {} if name == "vite" else locked[f"node_modules/{name}"]
        needed = entry.get("dependencies", {}) | entry.get("peerDependencies", {})
        names += [other for other in needed if other not in names and f"node_modules/{other}" in locked]
    return [(f"npm:{name}", locked[f"node_modules/{name}"]["version"], locked[f"node_modules/{name}"]["license"]) for name in sorted(names)]


def bundled_in_archive(path: pathlib.Path) -> list[Component]:
    with tarfile.open(path) as archive:
        files = {pathlib.PurePath(each.name).name: archive.extractfile(each).read()
                 for each in archive if each.isfile() and "/licences/" in each.name}
    rows = [line.split() for line in files["PACKAGES"].decode().splitlines()[1:]]
    return [(name, source.split("=")[1], licences_in(files[f"{name}.txt"], f"licences/{name}.txt")) for name, source in rows]


def installed_in_image(path: pathlib.Path) -> list[Component]:
    with tarfile.open(path) as layer:
        members = {each.name.removeprefix("./"): each for each in layer}

        def licences_of(name: str) -> str:
            directory = members[f"usr/share/doc/{name}"]
            place = f"usr/share/doc/{pathlib.PurePath(directory.linkname).name if directory.issym() else name}/copyright"
            return licences_in(layer.extractfile(members[place]).read(), f"/{place}")

        status = layer.extractfile(members["var/lib/dpkg/status"]).read().decode()
        packages = [email.message_from_string(paragraph) for paragraph in status.strip().split("\n\n")]
        return [(each["Package"], each["Version"], licences_of(each["Package"]))
                for each in packages if not each["Package"].startswith("metrics-dashboard")]


def components_of(file: pathlib.Path, version: str, image_base: pathlib.Path) -> list[Component]:
    program = "console" if "console" in file.name else "server"
    found = [(f"metrics-dashboard-{program}", version, "GPL-3.0-or-later"), *compiled_in(program)]
    if program == "server":
        found += browser_packages()
    if file.name.endswith(".tar.gz"):
        found += bundled_in_archive(file)
    if file.name.endswith(".tar"):
        found += installed_in_image(image_base)
    return found


def main(version: str, image_base: str, *files: str) -> None:
    table = csv.writer(sys.stdout, delimiter="\t", lineterminator="\n")
    table.writerow(("file", "component", "version", "licence"))
    for file in map(pathlib.Path, files):
        table.writerows((file.name, *component) for component in components_of(file, version, pathlib.Path(image_base)))


if __name__ == "__main__":
    main(*sys.argv[1:])
