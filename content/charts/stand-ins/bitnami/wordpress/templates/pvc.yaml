{{ include "stand-in.own-claim" (dict "root" . "name" (include "stand-in.fullname" .) "settings" .Values) }}
