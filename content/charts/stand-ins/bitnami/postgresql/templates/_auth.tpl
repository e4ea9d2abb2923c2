{{/* One of the values in auth. Takes the chart's dot and its key. */}}
{{- define "postgresql.auth" -}}
{{- $values := (first .).Values }}
{{- $global := (($values.global).postgresql).auth | default dict }}
{{- get $global (last .) | default (get $values.auth (last .)) }}
{{- end }}

{{/* The user that the chart creates besides postgres, if any. */}}
{{- define "postgresql.user" -}}
{{- $user := include "postgresql.auth" (list . "username") }}
{{- if ne $user "postgres" }}{{ $user }}{{ end }}
{{- end }}

{{- define "postgresql.secret" -}}
{{ include "postgresql.auth" (list . "existingSecret") | default (include "stand-in.fullname" .) }}
{{- end }}
