{{/* Helm renders this file before all others, so it is the one that a message about wrong values names. It has no object. */}}
{{- include "redis-ha.prepare" . }}
