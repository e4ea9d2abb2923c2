# Client programs, which an image lists under `clients`.
#
#   everywhere     every image has it, for the scripts of descriptions: `reach HOST PORT`, `fetch URL` and `keys`
#   port           the default port
#   options        the flags and $VARIABLES that set host, port, user, password, database and text (the query).
#                  Those under `takes` have a value that changes nothing
#   switches       the flags that select a table (pretty), leave out headers (bare), turn the password prompt on (asks)
#                  or off (neverAsks), mark a request that the real program may not send (guesses), or change nothing
#                  (accepts). Any other flag is recorded as an assumption
#   firstArgument  the parameter that the first positional argument sets. By default, all form the query
#   sends          `nothing` only connects, and `get` sends an HTTP GET. By default, it sends the query
#   simulates      the subcommands that it has, if it has others that aren't simulated. Those only connect, and say so
#   output         what it prints on success
#   error          what it prints if the connection fails, before it exits with `exitCode`
#   version        the output of --version
#   interactive    the script for interactive mode. $database is the database on the command line, or else the user

- name: reach
  everywhere: true
  port: 0
  switches: {guesses: [--guess]}
  firstArgument: host
  sends: nothing
  error: "{{why}}"

- name: fetch
  everywhere: true
  port: 80
  switches: {guesses: [--guess]}
  firstArgument: page
  sends: get
  error: "{{why}}"

- name: keys
  everywhere: true
  port: 6379
  options: {port: [-p], host: [-h]}
  error: "Connection refused: {{host}}:{{port}}"

- name: redis-cli
  aliases: [valkey-cli]
  version: "{{name}} {{semver|8.2.2}}"
  port: 6379
  options: {port: [-p], host: [-h], password: [-a, --pass, $REDISCLI_AUTH], takes: [-n, -u, --user, -r, -i]}
  switches: {accepts: [--raw, --no-auth-warning, -c, "-e"]}
  error: "Could not connect to Redis at {{host}}:{{port}}: {{why}}"
  interactive: |
    while read -r -p "127.0.0.1:6379> " line; do
      case $line in exit|quit) exit;; "") ;; *) redis-cli --pretty "$@" --line "$line";; esac
    done

- name: mysql
  aliases: [mariadb]
  version: "{{name}}  Ver {{semver|9.5.0}} for Linux on x86_64"
  port: 3306
  options:
    port: [-P, --port]
    host: [-h, --host, $MYSQL_HOST]
    user: [-u, --user]
    password: [-p=, --password, $MYSQL_PWD]
    database: [-D, --database]
    text: ["-e", --execute]
  switches:
    asks: [-p, --password]
    pretty: [-t, --table]
    bare: [-N, -s, --skip-column-names, --silent]
    accepts: [-A, -B, -r, --batch, --raw, --protocol, --connect-timeout, --skip-ssl, --ssl-mode]
  firstArgument: database
  error: "ERROR 2003 (HY000): Can't connect to MySQL server on '{{host}}:{{port}}' (111)"
  interactive: |
    echo "Welcome to the MySQL monitor.  Commands end with ; or \g."
    query= prompt="mysql> "
    while read -r -p "$prompt" line; do
      case $query$line in
        exit*|quit*|'\q') echo Bye; exit;;
        ""|--*|'#'*) ;;
        [Uu][Ss][Ee]\ *) db=${line#* }; set -- "$@" -D "${db%;}"; echo "Database changed";;
        *'\c') query= prompt="mysql> ";;
        *';'|*'; --'*|*'\g'|*'\G') mysql --pretty "$@" -e "$query${line%'\g'}"; query= prompt="mysql> ";;
        *) query="$query$line
    " prompt="    -> ";;
      esac
    done

- name: mysqldump
  aliases: [mariadb-dump]
  version: "{{name}}  Ver {{semver|9.5.0}} for Linux on x86_64"
  port: 3306
  options:
    port: [-P, --port]
    host: [-h, --host, $MYSQL_HOST]
    user: [-u, --user]
    password: [-p=, --password, $MYSQL_PWD]
  switches:
    asks: [-p, --password]
    accepts: [-A, -B, -d, -q, -R, --all-databases, --databases, --no-data, --quick, --routines, --triggers, --events, --opt,
      --single-transaction, --lock-tables, --skip-lock-tables, --no-tablespaces, --add-drop-table, --protocol, --skip-ssl]
  firstArgument: database
  error: "mysqldump: Got error: 2003: Can't connect to MySQL server on '{{host}}:{{port}}' (111) when trying to connect"

- name: mysqladmin
  aliases: [mariadb-admin]
  port: 3306
  options:
    port: [-P, --port]
    host: [-h, --host]
    user: [-u, --user]
    password: [-p=, --password, $MYSQL_PWD]
  switches: {asks: [-p, --password]}
  sends: nothing
  simulates: [ping, status]
  output: mysqld is alive
  error: |-
    mysqladmin: connect to server at '{{host}}' failed
    error: 'Can't connect to MySQL server on '{{host}}:{{port}}' (111)'
    Check that mysqld is running on {{host}} and that the port is {{port}}.

- name: psql
  version: psql (PostgreSQL) {{version|18.1}}
  port: 5432
  options:
    port: [-p, --port, $PGPORT]
    host: [-h, --host, $PGHOST]
    user: [-U, --username, $PGUSER]
    password: [$PGPASSWORD]
    database: [-d, --dbname, $PGDATABASE]
    text: [-c, --command]
    takes: [-v, --set, -f, -F, -P]
  switches:
    bare: [-t, -A, --tuples-only, --no-align]
    asks: [-W, --password]
    neverAsks: [-w, --no-password]
    accepts: [-q, -X, --quiet, --no-psqlrc]
  firstArgument: database
  error: |-
    psql: error: connection to server at "{{host}}", port {{port}} failed: {{why}}
    	Is the server running on that host and accepting TCP/IP connections?
  interactive: |
    echo "psql (18.1)"
    echo 'Type "help" for help.'
    echo
    query= prompt="=# "
    while read -r -p "${database:-postgres}$prompt" line; do
      case $line in
        '\q'*|exit|quit) exit;;
        ""|--*) ;;
        '\c '*) database=${line#* }; set -- "$@" -d "$database"; echo "You are now connected to database \"$database\" as user \"postgres\".";;
        '\'*) psql "$@" -c "$line";;
        *';'|*'; --'*) psql "$@" -c "$query$line"; query= prompt="=# ";;
        *) query="$query$line
    " prompt="-# ";;
      esac
    done

- name: pg_isready
  port: 5432
  options:
    port: [-p, --port, $PGPORT]
    host: [-h, --host, $PGHOST]
    takes: [-U, -d, -t, --username, --dbname, --timeout]
  sends: nothing
  output: "{{host}}:{{port}} - accepting connections"
  error: "{{host}}:{{port}} - no response"
  exitCode: 2

- name: mongosh
  aliases: [mongo]
  version: "2.5.9"
  port: 27017
  options:
    port: [--port]
    host: [--host]
    user: [-u, --username]
    password: [-p, --password]
    text: [--eval]
    takes: [--authenticationDatabase]
  switches: {accepts: [--quiet, --norc]}
  firstArgument: database
  error: "MongoNetworkError: connect ECONNREFUSED {{host}}:{{port}}"
  interactive: |
    while read -r -p "test> " line; do
      case $line in exit|quit) exit;; "") ;; *) mongosh "$@" --eval "$line";; esac
    done

- name: cqlsh
  port: 9042
  options: {takes: ["-e", -u, -p]}
  sends: nothing
  simulates: []
  error: 'Connection error: (''Unable to connect to any servers'', {''{{host}}:{{port}}'': ConnectionRefusedError(111, "Tried connecting to [(''{{host}}'', {{port}})]. Last error: Connection refused")})'

- name: nodetool
  port: 7199
  options: {port: [-p], host: [-h]}
  sends: nothing
  simulates: [status]
  output: |
    Datacenter: DC1-K8Demo
    ======================
    Status=Up/Down
    |/ State=Normal/Leaving/Joining/Moving
    --  Address     Load       Tokens       Owns (effective)  Host ID                               Rack
    UN  {{ip}}  84.74 KiB  32           100.0%            e2dd09e6-d9d3-477e-96c5-45094c08db0f  Rack1-K8Demo
  error: "nodetool: Failed to connect to '{{host}}:{{port}}' - ConnectException: 'Connection refused'."
