<#-- The alerts for Prometheus: the user's own, and those of prometheusRule.alerts. -->
<#import "lib.yaml.ftl" as lib>
<#if release.alertRules??>
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
<@lib.metadata name=release.names.full labels=texts(values.extraLabels) + texts(values.prometheusRule.additionalLabels) namespace=values.prometheusRule.namespace!""/>
spec:
  groups:
    <#if release.alertRules?has_content || !values.prometheusRule.alerts>
    - name: [=release.names.full]
      <#if values.prometheusRule.interval?has_content>
      interval: [=values.prometheusRule.interval]
      </#if>
      rules: [=node(release.alertRules)]
    </#if>
<#if values.prometheusRule.alerts>
<#include "alerts.yaml.ftl">
</#if>
</#if>
