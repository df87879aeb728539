# A tag v1.2.3 publishes the packages, their repository (GitHub Pages) and the image. package.json has the version.
name: release
on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/ci.yml

  release:
    needs: test
    permissions:
      contents: write
      packages: write
      pages: write
      id-token: write
    runs-on: ubuntu-latest
    # It rejects tags by default: see "Releases" in CONTRIBUTING.md.
    environment: github-pages
    env:
      GH_TOKEN: ${{ github.token }}
      IMAGE: ghcr.io/${{ github.repository }}
    steps:
      - uses: actions/checkout@v4
        with:
          # The number of commits is part of the version.
          fetch-depth: 0

      # Debian 12 is the oldest distribution that is served.
      - name: Build packages and repository
        env:
          SIGNING_KEY: ${{ secrets.SIGNING_KEY }}
        run: |
          docker run --rm --env SIGNING_KEY --volume "$PWD:/src" --workdir /src node:22-bookworm sh -ec '
            git config --global --add safe.directory /src
            apt-get update
            apt-get install -y libvotequorum-dev libcmap-dev rpm apt-utils createrepo-c gnupg
            echo "$SIGNING_KEY" | gpg --batch --import
            npm ci --ignore-scripts
            npm run package
            npm run package:repository'

      - name: Publish the image
        run: |
          echo "$GH_TOKEN" | docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin
          docker build --tag "$IMAGE:latest" --tag "$IMAGE:$GITHUB_REF_NAME" .
          docker push --all-tags "$IMAGE"

      - name: Publish the packages
        run: gh release create "$GITHUB_REF_NAME" --generate-notes build/packages/*

      - uses: actions/upload-pages-artifact@v3
        with:
          path: build/repository
      - uses: actions/deploy-pages@v4
