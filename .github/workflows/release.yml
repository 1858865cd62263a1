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
  PROJECT_URL: ${{ vars.PROJECT_URL || vars.SITE_URL || format('{0}/{1}', github.server_url, github.repository) }}
  SCM_URL: ${{ vars.SCM_URL || format('{0}/{1}', github.server_url, github.repository) }}
  OWNER_NAME: ${{ vars.OWNER_NAME }}
  OWNER_EMAIL: ${{ vars.OWNER_EMAIL }}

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
      tiers: core compat faults e2e long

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
        uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - if: matrix.arch == 'amd64'
        run: |
          micromamba create --yes --prefix "$RUNNER_TEMP/tools" --override-channels --channel conda-forge \
            kubernetes-helm=4.2.0 osv-scanner=2.2.2
          PATH=$RUNNER_TEMP/tools/bin:$PATH
          build/release sbom
          build/release scan
          build/release chart
      - if: matrix.arch == 'amd64' && vars.CENTRAL_URL != ''
        run: build/release jars
      - uses: actions/upload-artifact@v6
        with:
          name: built-${{ matrix.arch }}
          path: &files |
            target/release
            target/maven
          if-no-files-found: error

  sign:
    needs: build
    runs-on: ubuntu-24.04
    steps:
      - *checkout
      - uses: actions/download-artifact@v7
        with:
          pattern: built-*
          merge-multiple: true
          path: target
      - run: build/release sign
        env:
          SIGNING_KEY: ${{ secrets.SIGNING_KEY }}
          SIGNING_PASSPHRASE: ${{ secrets.SIGNING_PASSPHRASE }}
      - uses: actions/upload-artifact@v6
        with:
          name: signed
          path: *files
          if-no-files-found: error

  # Everything that is published waits for this job, which tries the images even if there is no registry for them.
  image:
    needs: [tests, sign]
    strategy: *architectures
    runs-on: ${{ matrix.runner }}
    steps:
      - *checkout
      - *java
      - &download
        uses: actions/download-artifact@v7
        with:
          name: signed
          path: target
      - &helm
        uses: azure/setup-helm@v4
        with:
          version: v4.2.0
      - uses: helm/kind-action@v1
        with:
          install_only: true
      - run: build/release ${{ vars.IMAGE_REPOSITORY != '' && 'push-image' || 'try-image' }} ${{ matrix.arch }}
        env: &registry
          REGISTRY_USERNAME: ${{ secrets.REGISTRY_USERNAME }}
          REGISTRY_PASSWORD: ${{ secrets.REGISTRY_PASSWORD }}

  central:
    needs: image
    if: vars.CENTRAL_URL != ''
    runs-on: ubuntu-24.04
    steps:
      - *checkout
      - *java
      - *download
      - run: build/release push-central
        env:
          CENTRAL_URL: ${{ vars.CENTRAL_URL }}
          CENTRAL_PUBLISHING: ${{ vars.CENTRAL_PUBLISHING }}
          CENTRAL_USERNAME: ${{ secrets.CENTRAL_USERNAME }}
          CENTRAL_PASSWORD: ${{ secrets.CENTRAL_PASSWORD }}

  jars:
    needs: image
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

  image-index-and-chart:
    needs: image
    if: vars.IMAGE_REPOSITORY != ''
    runs-on: ubuntu-24.04
    permissions:
      contents: read
      # Cosign signs with the identity of this workflow.
      id-token: write
    env:
      CHART_REPOSITORY: ${{ vars.CHART_REPOSITORY }}
    steps:
      - *checkout
      - *download
      - *helm
      - uses: sigstore/cosign-installer@v4.0.0
      - run: build/release push-image-index amd64 arm64
        env: *registry
      - if: vars.CHART_REPOSITORY != ''
        run: build/release push-chart
        env: *registry

  # On Debian 12, whose MkDocs the tests have used. A prerelease leaves the published manual as it is.
  site:
    needs: image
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
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - run: apt-get update && apt-get install --yes --no-install-recommends mkdocs mkdocs-material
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
    needs: [image, central, jars, image-index-and-chart, site]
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
