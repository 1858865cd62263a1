# Publishes a tag. The steps are in build/release; docs/internals/releasing.md lists the variables and secrets.
# No job that builds what is published uses a cache.
name: Release

on:
  push:
    tags: ['v[0-9]*']

permissions:
  contents: read

env:
  IMAGE_REPOSITORY: ${{ vars.IMAGE_REPOSITORY }}

jobs:
  check:
    runs-on: ubuntu-24.04
    steps:
      - &checkout
        uses: actions/checkout@v6
        with:
          persist-credentials: false
      - run: build/release check "$GITHUB_REF_NAME"

  tests:
    needs: check
    uses: ./.github/workflows/tests.yml
    with:
      tiers: '["core", "compat", "faults", "e2e", "long"]'

  build:
    needs: check
    strategy: &architectures
      matrix:
        include:
          - {arch: amd64, runner: ubuntu-24.04}
          - {arch: arm64, runner: ubuntu-24.04-arm}
    runs-on: ${{ matrix.runner }}
    steps:
      - *checkout
      - &java
        uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - run: build/release archives
      # The same for every processor.
      - if: matrix.arch == 'amd64'
        run: |
          "$CONDA/bin/conda" create --yes --prefix "$RUNNER_TEMP/tools" --override-channels --channel conda-forge kubernetes-helm
          PATH=$RUNNER_TEMP/tools/bin:$PATH
          build/release sbom
          build/release chart
      - uses: actions/upload-artifact@v6
        with:
          name: release-${{ matrix.arch }}
          path: target/release
          if-no-files-found: error

  jars:
    needs: [tests, build]
    if: vars.MAVEN_REPOSITORY != ''
    runs-on: ubuntu-24.04
    steps:
      - *checkout
      - *java
      - run: build/release push-jars
        env:
          MAVEN_REPOSITORY: ${{ vars.MAVEN_REPOSITORY }}
          MAVEN_USERNAME: ${{ secrets.MAVEN_USERNAME }}
          MAVEN_PASSWORD: ${{ secrets.MAVEN_PASSWORD }}

  image:
    needs: [tests, build]
    if: vars.IMAGE_REPOSITORY != ''
    strategy: *architectures
    runs-on: ${{ matrix.runner }}
    steps:
      - *checkout
      - *java
      - run: build/release push-image ${{ matrix.arch }}
        env: &registry
          REGISTRY_USERNAME: ${{ secrets.REGISTRY_USERNAME }}
          REGISTRY_PASSWORD: ${{ secrets.REGISTRY_PASSWORD }}

  image-index-and-chart:
    needs: image
    runs-on: ubuntu-24.04
    env:
      CHART_REPOSITORY: ${{ vars.CHART_REPOSITORY }}
    steps:
      - *checkout
      - &download
        uses: actions/download-artifact@v7
        with:
          pattern: release-*
          merge-multiple: true
          path: target/release
      - run: build/release push-image-index amd64 arm64
        env: *registry
      - if: vars.CHART_REPOSITORY != ''
        run: build/release push-chart
        env: *registry

  # On Debian 12, whose MkDocs the tests have used. A prerelease leaves the published manual as it is.
  site:
    needs: [tests, build]
    if: vars.SITE_URL != '' && !contains(github.ref_name, '-')
    runs-on: ubuntu-24.04
    container: buildpack-deps:bookworm
    permissions:
      contents: read
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ vars.SITE_URL }}
    steps:
      - *checkout
      - run: apt-get update && apt-get install --yes --no-install-recommends mkdocs mkdocs-material nodejs
      - run: build/docs site
        env:
          SITE_URL: ${{ vars.SITE_URL }}
          SOURCE_URL: ${{ github.server_url }}/${{ github.repository }}/blob/${{ github.ref_name }}
      - uses: actions/upload-pages-artifact@v4
        with:
          path: target/site
      - uses: actions/deploy-pages@v4

  # Last, since it announces the release. A job without an address was skipped, and does not hold it up.
  files:
    needs: [tests, build, jars, image, image-index-and-chart, site]
    if: ${{ !failure() && !cancelled() }}
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - *checkout
      - *download
      - run: build/release push-files
        env:
          RELEASE_REPOSITORY: ${{ vars.RELEASE_REPOSITORY || github.repository }}
          GH_TOKEN: ${{ secrets.RELEASE_TOKEN || github.token }}
