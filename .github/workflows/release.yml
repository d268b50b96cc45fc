# Builds the files of a release from a tag such as v0.2.0, attaches them to a draft release,
# and publishes the site with GitHub Pages.
#
# Before the first release:
# - In the repository's settings on GitHub, select the source "GitHub Actions" under Pages.
# - Under Environments > github-pages > Deployment branches and tags, add the tag rule v*.
#   Otherwise the job deploy-site is rejected.
# - Register the publisher "faultline" and the npm name. The Marketplace rejects a name or a displayName that another
#   publisher uses.
#
# FAULTLINE_SITE is the default address of GitHub Pages, and FAULTLINE_REPOSITORY is that of the repository. Without
# the latter, the VSIX has no links to the docs, and the site's index says how to install from source.
name: Release

on:
  push:
    tags: ['v*']

permissions: {}

env:
  FAULTLINE_REPOSITORY: ${{ github.server_url }}/${{ github.repository }}

jobs:
  release:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - name: Check that the tag is the version
        run: test "$GITHUB_REF_NAME" = "v$(node -p "require('./package.json').version")"
      - name: Test
        run: env -u FAULTLINE_REPOSITORY bash .ci/run
      - name: Build the extension
        run: |
          mkdir "$RUNNER_TEMP/release"
          npm run package
          cp faultline.vsix "$RUNNER_TEMP/release/faultline-${GITHUB_REF_NAME#v}.vsix"
      - name: Build the site, and export its chapters for the release
        env:
          FAULTLINE_SITE: https://${{ github.repository_owner }}.github.io/${{ github.event.repository.name }}/
        # A downloaded chapter must not have the site's relative links.
        run: |
          npm run site
          for player in dist/site/ch*.html; do
            chapter=$(basename "$player" .html)
            node dist/cli.js export "$chapter" --out "$RUNNER_TEMP/release/faultline-$chapter.html"
          done
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist/site
          # A failed deployment can be retried while its artifact exists.
          retention-days: 7
      - name: Build the npm package
        run: |
          node scripts/build/repository.mjs
          npm pack --pack-destination "$RUNNER_TEMP/release"
      - name: Create a draft release
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          gh release create "$GITHUB_REF_NAME" --draft --verify-tag --notes-file CHANGELOG.md "$RUNNER_TEMP"/release/*

  # The repository must enable Pages, and allow deployments from tags: see the first comment of this file.
  deploy-site:
    needs: release
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      pages: write
      id-token: write
    concurrency: pages
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
