<#-- What a release derives from its values, for redisha and for its chart. The records of the package "model" describe each member.
     A subject may read what those above it have derived. <@derive a = x/> sets release.a, and on(x) is false for a value that is missing
     or empty; docs/internals/recipes.md has these and the other functions. -->
<#include "members.ftl">
<#include "names.ftl">
<#include "address.ftl">
<#include "labels.ftl">
<#include "servers.ftl">
<#include "logins.ftl">
<#include "tls.ftl">
<#include "haproxy.ftl">
<#include "monitoring.ftl">
<#include "pods.ftl">
<#include "placement.ftl">
<#include "rollout.ftl">
<#include "policies.ftl">
<#include "restore.ftl">
<#include "needs.ftl">
