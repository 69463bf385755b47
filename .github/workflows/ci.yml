# Runs the parts of .ci/run side by side.
name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  plan:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      parts: ${{ steps.list.outputs.parts }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - id: list
        shell: bash
        run: |
          parts=$(deploy/bin/verify parts | jq -Rcn '[inputs]')
          echo "parts=$parts" >>"$GITHUB_OUTPUT"

  test:
    name: ${{ matrix.part }}
    needs: plan
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.plan.outputs.parts) }}
    container:
      # The jobs install Debian's packages, among them the oldest JDK that the product runs on.
      image: debian:12
      # Tests kill processes, read the memory of nodes, and run a browser.
      options: --init --cap-add SYS_PTRACE --shm-size 2g
    steps:
      - name: Prepare Debian
        # The jobs refuse to upgrade packages, so that happens here.
        run: |
          apt-get update -q
          apt-get upgrade -qy
          apt-get install -qy --no-install-recommends bzip2 ca-certificates curl git libatomic1 maven procps python3-venv zstd
          git config --system safe.directory '*'
          # Java takes the home directory from the user database, and the runner sets another HOME.
          mkdir -p "$HOME/.m2" "$HOME/.cache"
          ln -s "$HOME/.m2" "$HOME/.cache" ~root
      - uses: actions/checkout@v5
        with:
          # The upgrade tests build the last release from the history.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/setup-go@v6
        with:
          go-version-file: client/go/go.mod
          cache-dependency-path: '**/go.sum'
      - uses: astral-sh/setup-uv@v7
      - name: Install Maven and Python
        env:
          MAVEN: 3.10.3
        run: |
          mvn -B -q -N dependency:copy "-Dartifact=org.apache.maven:apache-maven:$MAVEN:tar.gz:bin" -DoutputDirectory=/opt
          tar -xzf "/opt/apache-maven-$MAVEN-bin.tar.gz" -C /opt
          uv python install --default
          uv python install 3.15
          printf '%s\n' "/opt/apache-maven-$MAVEN/bin" "$(uv python dir --bin)" >>"$GITHUB_PATH"
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - uses: actions/cache@v4
        with:
          path: |
            ~/.m2/repository
            ~/.cache/quorumkeep
          key: ${{ matrix.part }}-${{ hashFiles('**/pom.xml', 'deploy/clients/**') }}
          restore-keys: ${{ matrix.part }}-
      - run: .ci/run "$PART"
        env:
          PART: ${{ matrix.part }}
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: logs-${{ matrix.part }}
          path: |
            target/verify
            **/target/*-reports
