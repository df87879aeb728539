# A tag v1.2.3 publishes the packages with their SBOMs and checksums, their repository (GitHub Pages) and the image.
# The tag has to name the version in package.json.
name: release
on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  tag:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: sh scripts/check-tag.sh "$GITHUB_REF_NAME"

  test:
    needs: tag
    uses: ./.github/workflows/ci.yml

  # The addons are compiled on each architecture. A quorum device is often a Raspberry Pi.
  build:
    needs: test
    strategy:
      matrix:
        include:
          - { arch: amd64, runner: ubuntu-24.04 }
          - { arch: arm64, runner: ubuntu-24.04-arm }
    runs-on: ${{ matrix.runner }}
    steps:
      - uses: actions/checkout@v7
        with:
          # The number of commits is part of the version.
          fetch-depth: 0
          persist-credentials: false

      # These are the commands of docs/install.md.
      - name: Build the packages
        run: |
          docker build --platform linux/${{ matrix.arch }} --target build --tag votequorum-build .
          docker run --rm votequorum-build tar -c build/packages | tar -xv
      - uses: actions/upload-artifact@v7
        with:
          name: packages-${{ matrix.arch }}
          path: build/packages

      - name: Build and start the image
        run: |
          docker build --tag votequorum-exporter:${{ matrix.arch }} \
            --label "org.opencontainers.image.source=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" \
            --label "org.opencontainers.image.version=${GITHUB_REF_NAME#v}" \
            --label "org.opencontainers.image.revision=$GITHUB_SHA" .
          docker run --rm votequorum-exporter:${{ matrix.arch }} --version
          docker save --output image.tar votequorum-exporter:${{ matrix.arch }}
      - uses: actions/upload-artifact@v7
        with:
          name: image-${{ matrix.arch }}
          path: image.tar

  # Nothing is published unless the repository can be signed.
  repository:
    needs: build
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v8
        with:
          pattern: packages-*
          merge-multiple: true
          path: build/packages

      - name: Verify the checksums
        working-directory: build/packages
        run: sha256sum --check --strict sha256sums-amd64.txt sha256sums-arm64.txt

      - name: Build the repository
        env:
          SIGNING_KEY: ${{ secrets.SIGNING_KEY }}
        run: |
          docker run --rm --env SIGNING_KEY --volume "$PWD:/src" --workdir /src node:22-bookworm sh -ec '
            sh scripts/bootstrap.sh package
            echo "$SIGNING_KEY" | gpg --batch --import
            npm run package:repository'
      - uses: actions/upload-pages-artifact@v5
        with:
          path: build/repository
          # The default is one day, but a failed job can be run again for 30.
          retention-days: 30

  # A failed job is run again from its first step, so each step has to accept what an earlier attempt has published.
  release:
    needs: repository
    permissions:
      contents: write
      packages: write
    runs-on: ubuntu-24.04
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
    steps:
      - uses: actions/download-artifact@v8
        with:
          pattern: packages-*
          merge-multiple: true
          path: build/packages
      - uses: actions/download-artifact@v8
        with:
          pattern: image-*
          path: build

      - name: Publish the image
        run: |
          # The name of an image must be in lower case, unlike that of a repository.
          IMAGE=ghcr.io/${GITHUB_REPOSITORY,,}
          echo "$GH_TOKEN" | docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin
          for arch in amd64 arm64; do
            docker load --input "build/image-$arch/image.tar"
            docker tag "votequorum-exporter:$arch" "$IMAGE:$GITHUB_REF_NAME-$arch"
            docker push "$IMAGE:$GITHUB_REF_NAME-$arch"
          done
          docker buildx imagetools create --tag "$IMAGE:latest" --tag "$IMAGE:$GITHUB_REF_NAME" \
            "$IMAGE:$GITHUB_REF_NAME-amd64" "$IMAGE:$GITHUB_REF_NAME-arm64"

      - name: Publish the packages, SBOMs and checksums
        run: |
          gh release view "$GITHUB_REF_NAME" || gh release create "$GITHUB_REF_NAME" --draft --generate-notes
          gh release upload "$GITHUB_REF_NAME" --clobber build/packages/*
          gh release edit "$GITHUB_REF_NAME" --draft=false

  pages:
    needs: release
    permissions:
      pages: write
      id-token: write
    runs-on: ubuntu-24.04
    # It rejects tags by default: see "The first release" in docs/contribute/releasing.md.
    environment: github-pages
    steps:
      - uses: actions/deploy-pages@v5
