def quantity:
  {n: 1e-9, u: 1e-6, m: 1e-3, "": 1, k: 1e3, M: 1e6, G: 1e9, T: 1e12, P: 1e15,
   Ki: 1024, Mi: 1048576, Gi: 1073741824, Ti: 1099511627776, Pi: 1125899906842624} as $units
  | [tostring | capture("^(?<number>-?[0-9.]+(e[0-9]+)?)(?<unit>[numkMGTP]|[KMGTP]i|)$")
     | (.number | tonumber) * $units[.unit // ""] * 1000 | round][0];
def amount: if type == "array" then length else . end | quantity;
def filepath: . // "" | split("/") | map(select(. != "" and . != "."));
def image: . // "" | ltrimstr("docker.io/") | ltrimstr("library/") | rtrimstr(":latest");
def program: ltrimstr("/usr/bin/") | ltrimstr("/bin/");
def commandline:
  (.command // []) + (.args // [])
  | if .[1] == "-c" and (.[0] | endswith("sh")) then .[2] // "" | rtrimstr("\n") else join(" ") end | program;
def port($owners):
  . as $port | [$owners | .. | objects | select(.name == $port) | .containerPort | numbers][0] // $port;
def podcount($total; rounded):
  if type == "string" and $total != null then (rtrimstr("%") | tonumber) * $total / 100 | rounded else . end;
def equalities:
  reduce (.matchExpressions[]? | select(.operator == "In" and (.values | length) == 1)) as $term
    (.matchLabels; .[$term.key] = $term.values[0]);
def selects($labels):
  all(.matchLabels // with_entries(select(.value | type == "string")) | to_entries[]; $labels[.key] == .value)
  and all(.matchExpressions[]?; $labels[.key] as $value
    | (if .values then any(.values[]; . == $value) else $value != null end) == (.operator == "In" or .operator == "Exists"));
def selected($pods):
  . as $selector
  | [$pods[] | select($selector != null and .metadata.deletionTimestamp == null)
     | select(.metadata.labels as $labels | $selector | selects($labels))];
def volume($object):
  .name as $name
  | [($object.spec.volumeClaimTemplates[]? | select(.metadata.name == $name)),
     ($object.spec | .. | objects | .volumes[]? | select(.name == $name))][0];
def tolerates($taint):
  any(.[]?; (.key // $taint.key) == $taint.key and (.effect // $taint.effect) == $taint.effect
    and (.operator == "Exists" or .value == $taint.value));
