<#-- What a release derives from its values, for redisha and for its chart. The records of the package "model" describe each member.
     A subject may read what those above it have derived. -->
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
