# For a tag such as v1.2.3: runs all tests, and attaches the tarball that it has tested to a draft release.
name: Release
on:
  push:
    tags: ['v*']
permissions:
  contents: read

jobs:
  ci:
    uses: ./.github/workflows/ci.yml
    with:
      all: true

  release:
    needs: ci
    runs-on: ubuntu-latest
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: tarball
      - name: Create the release, with its section of the changelog as notes
        shell: bash
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          version=${GITHUB_REF_NAME#v}
          tarball=kubefold-$version.tgz
          if [[ ! -f $tarball ]]; then
            echo "::error::The tag $GITHUB_REF_NAME does not name the version in package.json. Correct one of them, and tag again."
            exit 1
          fi
          # Relative links do not work on the page of a release.
          tar -xzOf "$tarball" package/CHANGELOG.md |
            awk -v version="$version" '/^## / { inside = ($2 == version); next } inside' |
            sed "s|](docs/|]($GITHUB_SERVER_URL/$GH_REPO/blob/$GITHUB_REF_NAME/docs/|g" >notes.md
          gh release create "$GITHUB_REF_NAME" "$tarball" --draft --verify-tag --title "kubefold $version" --notes-file notes.md
