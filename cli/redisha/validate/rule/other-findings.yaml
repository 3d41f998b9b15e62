# Findings that come from no rule but from the schemas, the input, suppressions and values.

schema/closed-set:
  promise: A value is one of those that the field allows.
  why: The API server answers with 422 Unprocessable Entity or cannot decode the object at all.
  remedy: Write one of the named values.
  judges: value

schema/key-name:
  promise: The keys of a map are valid.
  why: The API server answers with 422 Unprocessable Entity or cannot decode the object at all.
  remedy: Rename the key as the finding says.
  judges: key

schema/length:
  promise: A text or list has a length that the field allows.
  why: The API server answers with 422 Unprocessable Entity or cannot decode the object at all.
  remedy: Change the length as the finding says.

schema/no-schema:
  severity: info
  promise: Each kind has a schema to be checked against.
  why: An object of an unknown kind is not checked at all, which must not look like a success.
  remedy: Name the schemas of its kind with --schema-location.

schema/pattern:
  promise: A text has the format of its field.
  why: The API server answers with 422 Unprocessable Entity or cannot decode the object at all.
  remedy: Write it in the format that the finding shows.
  judges: value

schema/range:
  promise: A number is in the range of its field.
  why: The API server answers with 422 Unprocessable Entity or cannot decode the object at all.
  remedy: Write a number within the range.
  judges: value

schema/removed-api:
  promise: The cluster still serves the API version.
  why: >-
    Objects of a removed version are refused with 'no matches for kind' (Kubernetes, deprecated API migration
    guide).
  remedy: Write the API version that replaces it.

schema/required:
  promise: Required keys are present.
  why: The API server answers with 422 Unprocessable Entity or cannot decode the object at all.
  remedy: Add the key.

schema/shape:
  promise: A value is a map, a list or a single value, as its field requires.
  why: The API server answers with 422 Unprocessable Entity or cannot decode the object at all.
  remedy: Write it as the finding says.

schema/type:
  promise: A value has the type of its field.
  why: The API server answers with 422 Unprocessable Entity or cannot decode the object at all.
  remedy: Write the type that the finding names.
  judges: value

schema/unknown-api:
  promise: The API version exists.
  why: The cluster answers 'no matches for kind'.
  remedy: Write an API version that exists.
  judges: value

schema/unknown-key:
  promise: Every key is known for its object.
  why: >-
    The API server refuses unknown keys when a client asks for strict checking, as kubectl does; otherwise it drops
    the key silently (Kubernetes documentation, field validation).
  remedy: Correct the key, or remove it.
  judges: key

schema/unknown-kind:
  promise: The kind exists in its API version.
  why: The cluster answers 'no matches for kind'.
  remedy: Correct the kind.
  judges: value

input/encrypted:
  severity: info
  promise: Values are readable.
  why: Of an object that SOPS has encrypted, only the names and keys can be checked. Of a file that git-crypt has locked, nothing can.
  remedy: 'To check the values too: sops decrypt FILE | redisha validate -.'

input/excluded:
  severity: info
  promise: Every file is read.
  why: What --exclude or 'exclude' in .redisha.yaml names is not checked.
  remedy: Remove the pattern to check it.

input/hidden:
  severity: info
  promise: Every folder is read.
  why: A folder whose name begins with a dot usually belongs to a tool, so it is not searched.
  remedy: Name the folder on the command line.

input/kustomized:
  severity: info
  promise: An object is applied as it is written.
  why: What a kustomization sets or patches is known only after it is built.
  remedy: 'To check the result: kustomize build FOLDER | redisha validate -.'

input/missing-secret:
  severity: warning
  promise: The repository makes each Secret that the pods of a declared release need, in their namespace.
  why: >-
    The pods wait for it, and Argo CD and kustomize cannot generate a password. A Secret that the values name and that the repository
    does not have at all gets a note, since it may have been made by hand.
  remedy: Make the Secret in the namespace of the release, and name it in passwordSecret.

input/changing-secret:
  severity: warning
  promise: The password of a declared release changes only when somebody changes it.
  why: The members follow each new password, and refuse the old one when authOverlapSeconds have passed.
  remedy: Have the password generated only once.

input/no-object:
  promise: Every document is a Kubernetes object.
  why: Anything else is not applied.
  remedy: Write apiVersion, kind and metadata.

input/one-folder:
  severity: info
  promise: Findings are about files that are applied.
  why: A folder with most of the findings often holds fixtures of tests or examples.
  remedy: Leave it out with --exclude, if nothing applies its files as they are.

input/patch:
  severity: info
  promise: A file holds whole objects.
  why: A patch for kustomize or Argo CD is a part of an object, so only its keys, types and values can be checked.
  remedy: 'To check the result: kustomize build FOLDER | redisha validate -.'

input/placeholder:
  severity: info
  promise: Values are filled in.
  why: Flux, a plugin of Argo CD or another tool replaces a placeholder, and redisha does not know with what.
  remedy: Make sure that a tool fills it in, or write the value.

input/release:
  severity: warning
  promise: Each release of redisha's chart is checked with all its values.
  why: Some values of the release cannot be read, so a report without errors says little about it. A release of another chart of the same name gets a note.
  remedy: Run the command that the finding names.

input/template:
  promise: The input has no templates.
  why: A template cannot be checked, only what it renders to.
  remedy: 'Render it first: helm template RELEASE CHART | redisha validate -.'

input/unreadable:
  promise: Every file and document can be read.
  why: What cannot be read is not checked.
  remedy: Fix what the finding names.

input/unused-pattern:
  severity: info
  promise: Each pattern of --exclude leaves out a path.
  why: A pattern that matches nothing is often misspelt.
  remedy: Correct the pattern, or remove it.

input/values:
  promise: The input consists of manifests.
  why: Values are checked by rendering them first.
  remedy: Give values with -f.

kustomize/bad-entry:
  promise: >-
    A kustomization is not empty, does not include itself, has only Components under components and none elsewhere,
    and has valid generators, labels, tags and a valid namespace.
  why: kustomize builds nothing otherwise, or objects that Kubernetes refuses.
  remedy: Write what the finding names.

kustomize/bad-patch:
  promise: A patch is a part of an object with kind and name, or a list of operations with a target.
  why: kustomize builds nothing when it cannot read a patch.
  remedy: Write what the finding names.

kustomize/listed-twice:
  promise: A kustomization lists each resource once.
  why: kustomize refuses an object that it has already.
  remedy: Remove one entry.

kustomize/missing-file:
  promise: The local files and folders that a kustomization names exist.
  why: kustomize builds nothing when one is missing.
  remedy: Correct the path. If the file is downloaded or made before the build, skip this rule.

kustomize/no-target:
  promise: What a patch, or an entry of replicas, replacements or images, names is among the resources of its kustomization.
  why: >-
    kustomize refuses a patch or a number of replicas for an object that it does not have. A target or an image that
    matches nothing has no effect, which is a warning.
  remedy: Write the kind and name of one of the resources.

kustomize/not-listed:
  severity: warning
  promise: A kustomization lists the files of its folder whose objects its resources refer to, and the patches and values files for releases of the chart.
  why: kustomize leaves out a file that nothing lists.
  remedy: Add the file to the resources, the patches or the values files.

update/safe:
  severity: info
  promise: The report names each release that is new, or that was compared and survives the change.
  why: A step that has compared nothing must not look like one that has. This note never fails the step.
  remedy: Nothing needs to be done.

update/not-compared:
  promise: With --base or --from, each release that exists is compared with its earlier state.
  why: A change that nobody has compared may be one that the release does not survive.
  remedy: Supply what the finding names as missing.

update/release-gone:
  promise: A change removes and renames no release.
  why: A tool that prunes deletes the old release. One with another name, or in another namespace, starts without its data.
  remedy: Keep the name and the namespace, or move the data with 'redisha move' first.

update/refused:
  promise: A change is one that 'helm upgrade' would apply.
  why: Argo CD and kubectl apply what Helm refuses, such as another fullnameOverride, which starts an empty release.
  remedy: Do what the finding says.

update/login-lost:
  promise: A change keeps the passwords of a release, unless the values turn them off.
  why: New members do not start without a login that their volume had, so the rollout stalls.
  remedy: Give the values of the release again.

update/clients-cut-off:
  promise: Clients can connect after a change as they did before.
  why: They fail as soon as their port is gone, or speaks another protocol.
  remedy: Change the clients with the release, and accept the finding.

update/clients-at-risk:
  severity: warning
  promise: A change demands nothing new of clients.
  why: A new password or network policy keeps out each client that is not ready for it.
  remedy: Check that all clients are ready, and accept the finding.

update/data-left-behind:
  promise: Redis finds its files after a change.
  why: A member that has no master to copy from starts empty if its folder or the names of its files have changed.
  remedy: Keep the old names, or move the files while the release is stopped.

update/less-memory:
  severity: warning
  promise: A change leaves Redis more than half of its memory.
  why: If the data does not fit, Redis evicts keys or refuses writes, or it is killed while it loads them.
  remedy: Compare the new size with used_memory in INFO.

update/caution:
  severity: warning
  promise: An update needs no step by hand.
  why: Some changes work only in a certain order, or only if pods are replaced by hand.
  remedy: Do what the finding says.

ignore/no-reason:
  promise: A suppression gives a reason.
  why: Without a reason nobody can tell later whether it is still valid.
  remedy: Write the reason.

ignore/unknown-rule:
  promise: A suppression names an existing rule.
  why: A misspelt name suppresses nothing.
  remedy: Correct the name.

ignore/unused:
  severity: warning
  promise: Every suppression is needed.
  why: One that is no longer needed hides the next mistake of its kind.
  remedy: Remove it.

values/ambiguous:
  severity: warning
  promise: A value has only one meaning.
  why: It can be read in two ways, and redisha does not guess which one is meant.
  remedy: Write the value that is intended.

values/dead-key:
  severity: warning
  promise: Every key has an effect.
  why: The redis-ha chart has keys that nothing reads.
  remedy: Remove it.

values/expression:
  severity: warning
  promise: Expressions are used only where Helm evaluates them.
  why: Elsewhere they stay plain text.
  remedy: Write the value itself.

values/meaning:
  severity: warning
  promise: Values do not contradict each other.
  why: Contradictory values cannot be rendered as intended.
  remedy: Do what the finding says.

values/null:
  severity: warning
  promise: null removes only defaults that may be absent.
  why: Some defaults cannot be removed.
  remedy: Remove the line.

values/profile:
  severity: info
  promise: The release has none of the weaker defaults that the profile redis-ha keeps.
  why: The profile keeps the defaults of DandyDeveloper's chart 4.39.0, so that a switch changes little. Some of them make a failover slower.
  remedy: Give --verbose to list them, or --only with the name of a rule.

values/secret:
  promise: A chart contains no secret, and values contain no stars in place of one.
  why: Everybody who gets the chart can read its values. The stars that redisha prints would become the password.
  remedy: Name a Secret that exists, in existingSecret, or write the real value.

values/section:
  severity: info
  promise: It is clear which part of a file holds the values, and all of them are read.
  why: The values of a parent chart, a HelmRelease or an Application hold more than the values of redis-ha.
  remedy: Choose the section with --under, and give values from other places with -f or --set.

values/spelling:
  severity: warning
  promise: A value is written as its type requires.
  why: redisha accepts this spelling, but other tools may not.
  remedy: Write it as the finding says.

values/unknown-key:
  severity: warning
  promise: Every key is one that redisha knows.
  why: Helm silently ignores a misspelt key.
  remedy: Correct the key, or remove it.

values/closed-set:
  promise: A value is one of those that its key allows.
  why: Otherwise no release can be rendered.
  remedy: Write one of the named values.

values/key-name:
  promise: The keys of a map in the values are valid.
  why: Otherwise no release can be rendered.
  remedy: Rename the key as the finding says.

values/length:
  promise: A text or list has a length that its key allows.
  why: Otherwise no release can be rendered.
  remedy: Change the length as the finding says.

values/pattern:
  promise: A text has the format of its key.
  why: Otherwise no release can be rendered.
  remedy: Write it in the format that the finding shows.

values/range:
  promise: A number is in the range of its key.
  why: Otherwise no release can be rendered.
  remedy: Write a number within the range.

values/required:
  promise: A map in the values has its required keys.
  why: Otherwise no release can be rendered.
  remedy: Add the key.

values/shape:
  promise: A value has one of the forms that its key allows.
  why: Otherwise no release can be rendered.
  remedy: Write it as the finding says.

values/type:
  promise: A value has the type of its key.
  why: Otherwise no release can be rendered.
  remedy: Write the type that the finding names.
