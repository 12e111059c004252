# Makes a draft release for a tag such as v1.2.3. See docs/releasing.md.
name: Release

on:
  push:
    tags: ["v[0-9]*"]

permissions:
  contents: write

jobs:
  release:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      # The command needs Debian 12, and privileges for the bare roots in which it starts the programs.
      - name: Build and try the release
        run: >
          docker run --rm --privileged --volume "$PWD:/source" --workdir /source
          --env GIT_CONFIG_COUNT=1 --env GIT_CONFIG_KEY_0=safe.directory --env GIT_CONFIG_VALUE_0=/source
          debian:12 sh resources/release.sh --tag "$GITHUB_REF_NAME" --output build/files
          --links "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_REF_NAME"
      - name: Attach the files and the image
        env:
          GH_TOKEN: ${{ github.token }}
        run: gh release create "$GITHUB_REF_NAME" --draft --verify-tag --notes-file build/files/RELEASE-NOTES.md build/files/*
