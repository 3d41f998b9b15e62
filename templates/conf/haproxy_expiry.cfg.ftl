<#-- The part of haproxy.cfg that shows an expired certificate to the alerts. -->
<#if release.haproxy.hasTls && release.haproxy.hasMetrics && values.prometheusRule.alerts>
# HAProxy has no metric for the end of its certificate. So it asks itself, and the metrics show the answer. No client comes here.
listen own_certificate
  mode http
  bind unix@/run/haproxy/certificate.sock mode 600 ssl crt [=release.haproxy.tls.certificate]
  http-request set-var(txn.now) date,utime(%y%m%d%H%M%SZ)
  http-request return status 503 if { ssl_f_notafter,strcmp(txn.now) lt 0 }
  http-request return status 200
  option httpchk
  server self unix@/run/haproxy/certificate.sock ssl verify none inter 10s fall 1 rise 1

</#if>
