"""Usage: configure.py DOCKERFILE LAYOUT NAME

Gives the only image of an OCI layout the configuration of the Dockerfile's last stage, and a name for `docker load`.
`umoci config` cannot set a health check."""
import hashlib
import json
import pathlib
import re
import shlex
import sys


def health_check(text: str) -> dict:
    options, command = text.split("CMD", 1)
    check = {"Test": ["CMD", *json.loads(command)]}
    for name, value in (option.split("=") for option in options.split()):
        check[name.title().replace("-", "")] = int(value) if name == "--retries" else int(value.removesuffix("s")) * 10**9
    return check


FIELDS = {
    "ENTRYPOINT": ("Entrypoint", json.loads),
    "ENV": ("Env", shlex.split),
    "EXPOSE": ("ExposedPorts", lambda text: {port: {} for port in text.split()}),
    "HEALTHCHECK": ("Healthcheck", health_check),
    "LABEL": ("Labels", lambda text: dict(pair.split("=", 1) for pair in shlex.split(text))),
    "USER": ("User", str),
    "WORKDIR": ("WorkingDir", str),
}


def configuration(dockerfile: str) -> dict:
    last_stage = re.split(r"^FROM .*", dockerfile.replace("\\\n", " "), flags=re.M)[-1]
    result = {}
    for instruction, text in re.findall(r"^(?!COPY|RUN)(\w+) (.*)", last_stage, re.M):
        if instruction not in FIELDS or FIELDS[instruction][0] in result or "$" in text:
            sys.exit(f"Dockerfile: expected each of {', '.join(FIELDS)} at most once and without variables, got {instruction} {text}")
        field, parse = FIELDS[instruction]
        result[field] = parse(text)
    return result


def blob_path(descriptor: dict) -> str:
    return "blobs/" + descriptor["digest"].replace(":", "/")


def replace_blob(layout: pathlib.Path, descriptor: dict, content: dict) -> None:
    data = json.dumps(content).encode()
    descriptor.update(digest="sha256:" + hashlib.sha256(data).hexdigest(), size=len(data))
    (layout / blob_path(descriptor)).write_bytes(data)


def configure(dockerfile: pathlib.Path, layout: pathlib.Path, name: str) -> None:
    index = json.loads((layout / "index.json").read_text())
    [entry] = index["manifests"]
    manifest = json.loads((layout / blob_path(entry)).read_text())
    image = json.loads((layout / blob_path(manifest["config"])).read_text())
    replace_blob(layout, manifest["config"], image | {"config": configuration(dockerfile.read_text())})
    replace_blob(layout, entry, manifest)
    entry["annotations"]["io.containerd.image.name"] = name
    (layout / "index.json").write_text(json.dumps(index))
    for_docker = {"Config": blob_path(manifest["config"]), "RepoTags": [name], "Layers": list(map(blob_path, manifest["layers"]))}
    (layout / "manifest.json").write_text(json.dumps([for_docker]))


if __name__ == "__main__":
    configure(pathlib.Path(sys.argv[1]), pathlib.Path(sys.argv[2]), sys.argv[3])
