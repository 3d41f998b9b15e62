name: redisha validate
description: Checks manifests, or values of redisha, for what Kubernetes would refuse and what would break a Redis failover.
branding:
  icon: check-circle
  color: red
inputs:
  paths:
    description: Files and folders to check, one per line. They may have manifests, and releases of redisha's chart.
    default: ''
  values:
    description: Values files to render and check instead of manifests, one per line. Later files replace values of earlier ones, unless they declare another release.
    default: ''
  base:
    description: The branch with which each release is compared, to find changes that a running release does not survive. By default, that into which a pull request is merged, and after a push to the default branch the commit before it; none turns it off.
    default: ''
  kube-version:
    description: Kubernetes version of the cluster, such as 1.37. Without it, the newest that redisha knows.
    default: ''
  fail-on:
    description: The step fails if there are findings of this severity (error, warning, info) or above; never turns that off.
    default: error
  skip:
    description: Rules or layers to leave out, separated by commas.
    default: ''
  sarif:
    description: File for a SARIF report, which github/codeql-action/upload-sarif can upload.
    default: ''
  junit:
    description: File for a JUnit report.
    default: ''
outputs:
  sarif:
    description: Path of the SARIF report, if it was written.
    value: ${{ steps.validate.outputs.sarif }}
runs:
  using: composite
  steps:
    - id: validate
      shell: bash
      env:
        REDISHA_REPOSITORY: ${{ github.server_url }}/${{ github.action_repository }}
        PATHS: ${{ inputs.paths }}
        VALUES: ${{ inputs.values }}
        BASE: ${{ inputs.base }}
        BEFORE: ${{ github.event_name == 'push' && github.ref_name == (inputs.base || github.event.repository.default_branch) && !github.event.created && github.event.before || '' }}
        KUBE_VERSION: ${{ inputs.kube-version }}
        FAIL_ON: ${{ inputs.fail-on }}
        SKIP: ${{ inputs.skip }}
        SARIF: ${{ inputs.sarif }}
        JUNIT: ${{ inputs.junit }}
      run: |
        report=$RUNNER_TEMP/redisha.txt
        rm -f "$report"
        arguments=(--fail-on "$FAIL_ON" -o github -o "text=$report")
        [ -z "$KUBE_VERSION" ] || arguments+=(--kube-version "$KUBE_VERSION")
        [ -z "$SKIP" ] || arguments+=(--skip "$SKIP")
        [ -z "$SARIF" ] || arguments+=(-o "sarif=$SARIF")
        [ -z "$JUNIT" ] || arguments+=(-o "junit=$JUNIT")
        branch=${BASE:-${GITHUB_BASE_REF:-none}}
        [ "$BASE" = none ] || [ -z "$BEFORE" ] || branch=$GITHUB_REF_NAME
        if [ "$branch" != none ]; then
          # By default, a checkout has only one commit. If the rest cannot be fetched, redisha says what it lacks.
          whole=()
          [ "$(git rev-parse --is-shallow-repository)" != true ] || whole=(--unshallow)
          if [ "${#whole[@]}" != 0 ] || ! git rev-parse --quiet --verify "origin/$branch" >/dev/null; then
            git fetch --quiet --no-tags "${whole[@]}" origin "+refs/heads/$branch:refs/remotes/origin/$branch" || true
          fi
          arguments+=(--base "${BEFORE:-origin/$branch}")
        fi
        while IFS= read -r file; do
          [ -z "$file" ] || arguments+=(-f "$file")
        done <<<"$VALUES"
        arguments+=(--)
        while IFS= read -r path; do
          [ -z "$path" ] || arguments+=("$path")
        done <<<"$PATHS"

        status=0
        "$GITHUB_ACTION_PATH/dist/redisha" validate "${arguments[@]}" || status=$?
        if [ -f "$report" ]; then
          # GitHub shows at most ten annotations of each severity, and summaries of at most 1 MiB.
          # Indented backticks cannot close the fence.
          { echo '```'; head -c 1000000 "$report" | sed 's/^ *```/    &/'; echo '```'; } >>"$GITHUB_STEP_SUMMARY"
          [ -z "$SARIF" ] || echo "sarif=$SARIF" >>"$GITHUB_OUTPUT"
        fi
        [ "$branch" != none ] || echo 'Nothing was compared with a base, since this is no pull request and no push to the default branch, or the input base is none.'
        exit "$status"
