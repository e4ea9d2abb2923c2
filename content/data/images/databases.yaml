# Databases and queues. The format is documented in docs/reference/image-format.md.

- name: redis
  clients: [redis-cli, valkey-cli]
  size: 45M
  programPaths: [/usr/local/bin/docker-entrypoint.sh, /usr/local/bin/redis-server, /usr/local/bin/redis-cli]
  newestVersion: "8.9"
  entrypoint: [docker-entrypoint.sh]
  cmd: [redis-server]
  memory: 10Mi
  os: Debian GNU/Linux 12 (bookworm)
  directories: [/data]
  programs:
  - names: [redis-server, valkey-server]
    version: Redis server v={{semver|8.2.2}} sha=00000000:1 malloc=jemalloc-5.3.0 bits=64
    listens: [{port: 6379, from: [--port]}]
    database: {protocol: redis}
    configFormat: redis
    dataDir: {path: /data}
    logs:
    - 1:C * oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo
    - 1:M * Server initialized
    - 1:M * Ready to accept connections tcp
  - names: [redis-sentinel, valkey-sentinel]
    listens: [{port: 26379, from: [--port]}]
    logs:
    - 1:X * Running mode=sentinel, port={{port}}.
  # Since 8, the entrypoint stays root if it can't switch users.
  perTag:
  - {tag: ">=8"}
  - tag: "*"
    asRoot:
    - needs: [CHOWN]
      inEntrypoint: true
      newVolume: /data
      error: "chown: changing ownership of '.': Operation not permitted"
    - {needs: [SETGID, SETUID], inEntrypoint: true, error: 'error: failed switching to "redis": operation not permitted'}

- name: valkey/valkey
  like: redis
  programPaths: [/usr/local/bin/valkey-server]
  asRoot:
  - needs: [CHOWN]
    inEntrypoint: true
    newVolume: /data
    error: "chown: changing ownership of '.': Operation not permitted"
  - {needs: [SETGID, SETUID], inEntrypoint: true, error: 'setpriv: setresuid failed: Operation not permitted'}
  cmd: [valkey-server]
  logs:
  - 1:M * oO0OoO0OoO0Oo Valkey is starting oO0OoO0OoO0Oo
  - 1:M * Server initialized
  - 1:M * Ready to accept connections tcp

- name: bitnami/redis
  aliases: [bitnamilegacy/redis]
  like: redis
  directories: [/bitnami/redis/data]
  dataDir: {path: /bitnami/redis/data}
  database: {settings: ["requirepass {{$REDIS_PASSWORD}}"]}
  requiredEnv:
    anyOf: [REDIS_PASSWORD, REDIS_PASSWORD_FILE, VALKEY_PASSWORD, VALKEY_PASSWORD_FILE, ALLOW_EMPTY_PASSWORD]
    error: ERROR ==> The REDIS_PASSWORD environment variable is empty or not set. Set the environment variable ALLOW_EMPTY_PASSWORD=yes to allow the container to be started with blank passwords.

- name: bitnami/valkey
  like: bitnami/redis
  directories: [/bitnami/valkey/data]
  dataDir: {path: /bitnami/valkey/data}

- name: gb-redis-follower
  aliases: [google_samples/gb-redisslave]
  knownInputs: ["*"]
  like: redis
  database: {settings: [replicaof redis-leader 6379]}
  logs:
  - 1:C * oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo
  - 1:M * Server initialized
  - 1:M * Ready to accept connections tcp
  - 1:S * Connecting to MASTER redis-leader:6379
  - "1:S * MASTER <-> REPLICA sync: Finished with success"

- name: memcached
  size: 32M
  programPaths: [/usr/local/bin/docker-entrypoint.sh, /usr/local/bin/memcached]
  newestVersion: "1.6"
  entrypoint: [docker-entrypoint.sh]
  cmd: [memcached]
  listens: [{port: 11211, from: [-p]}]
  addressFrom: [-l, --listen]

- name: postgres
  clients: [psql, pg_isready]
  size: 155M
  programPaths: [/usr/local/bin/docker-entrypoint.sh]
  asRoot:
  - needs: [CHOWN]
    inEntrypoint: true
    newVolume: "{{$PGDATA|/var/lib/postgresql/data}}"
    error: "chown: changing ownership of '{{dir}}': Operation not permitted"
  - {needs: [SETGID, SETUID], inEntrypoint: true, error: 'error: failed switching to "postgres": operation not permitted'}
  newestVersion: "19.9"
  entrypoint: [docker-entrypoint.sh]
  cmd: [postgres]
  memory: 40Mi
  os: Debian GNU/Linux 13 (trixie)
  env: {PGDATA: /var/lib/postgresql/data}
  requiredEnv:
    anyOf: [POSTGRES_PASSWORD, POSTGRES_PASSWORD_FILE, POSTGRES_HOST_AUTH_METHOD]
    error: |-
      Error: Database is uninitialized and superuser password is not specified.
             You must specify POSTGRES_PASSWORD to a non-empty value for the
             superuser. For example, "-e POSTGRES_PASSWORD=password" on "docker run".

             You may also use "POSTGRES_HOST_AUTH_METHOD=trust" to allow all
             connections without a password. This is *not* recommended.

             See PostgreSQL documentation about "trust":
             https://www.postgresql.org/docs/current/auth-trust.html
  listens: [{port: 5432, from: [-p, $PGPORT]}]
  startsIn: 2500ms
  startupCpu: 1250ms
  onSigterm: {after: 150ms}
  database:
    protocol: postgres
    settings:
    - user {{$POSTGRES_USER|postgres}}
    - password {{$POSTGRES_PASSWORD}}
    - database {{$POSTGRES_DB|{{$POSTGRES_USER|postgres}}}}
    - auth {{$POSTGRES_HOST_AUTH_METHOD}}
  version: postgres (PostgreSQL) {{version|18.1}}
  addressFrom: [-h, --listen_addresses, listen_addresses]
  dataDir:
    path: "{{$PGDATA|/var/lib/postgresql/data}}"
    notWritable: 'initdb: error: could not change permissions of directory "{{dir}}": {{why}}'
    locked: |-
      FATAL:  lock file "postmaster.pid" already exists
      HINT:  Is another postmaster (PID 1) running in data directory "{{dir}}"?
    notEmpty: |-
      initdb: error: directory "{{dir}}" exists but is not empty
      initdb: detail: It contains a lost+found directory, perhaps due to it being a mount point.
      initdb: hint: Using a mount point directly as the data directory is not recommended.
      Create a subdirectory under the mount point.
    created: PostgreSQL init process complete; ready for start up.
    reused: PostgreSQL Database directory appears to contain a database; Skipping initialization
    entries: [base/, global/, pg_commit_ts/, pg_dynshmem/, pg_hba.conf, pg_ident.conf, pg_logical/, pg_multixact/, pg_notify/,
      pg_replslot/, pg_serial/, pg_snapshots/, pg_stat/, pg_stat_tmp/, pg_subtrans/, pg_tblspc/, pg_twophase/, pg_wal/, pg_xact/,
      postgresql.auto.conf, postgresql.conf, postmaster.opts]
    files: {PG_VERSION: "{{major|18}}\n"}
  logs:
  - 'LOG:  listening on IPv4 address "0.0.0.0", port {{port}}'
  - "LOG:  database system is ready to accept connections"
  tools: [bash]
  directories: [/var/lib/postgresql, /var/lib/postgresql/data]
  programs:
  - names: [pg_dump, pg_dumpall, pg_restore, pg_basebackup]
    assumed: true
    script: |
      tool=${0##*/} connection= database= operand=
      while [ $# -gt 0 ]; do
        case $1 in
          -V|--version) echo "$tool $(psql --version | cut -d ' ' -f 2-)"; exit;;
          -[hpU]|--host|--port|--username) connection="$connection $1 $2"; shift;;
          -[hpU]?*|--host=*|--port=*|--username=*) connection="$connection $1";;
          -d|--dbname) database=$2; shift;;
          --dbname=*) database=${1#*=};;
          -[DEefFjLnNStTXZ]|--compress|--encoding|--exclude-*[!=]|--file|--format|--jobs|--role|--schema|--table)
            case $1 in *=*) ;; *) shift;; esac;;
          -*) ;;
          *) operand=$1;;
        esac
        shift
      done
      case $tool in
        pg_dump) database=${database:-$operand};;
        pg_dumpall|pg_basebackup) database=${database:-postgres};;
      esac
      if [ "$tool$database" != pg_restore ]; then
        error=$(psql $connection ${database:+-d "$database"} -w -c 'SELECT 1' 2>&1 >/dev/null) ||
          { echo "$error" | sed "s/^psql/$tool/" >&2; exit 1; }
      fi
      case $tool in
        pg_restore) echo "orrery: pg_restore isn't run, so it restores nothing." >&2;;
        *) echo "orrery: $tool isn't run. It has logged in to the server, but writes no backup." >&2;;
      esac
  # What createdb, createuser and dropdb did before release 6.
  - names: [pg_skipped]
    assumed: true
    script: pg_isready -h "${PGHOST:-localhost}" >/dev/null
  - {names: [createuser], script: pg_wrapper createuser "$@"}
  - {names: [createdb], script: pg_wrapper createdb "$@"}
  - {names: [dropdb], script: pg_wrapper dropdb "$@"}
  - names: [pg_wrapper]
    script: |
      tool=$1 connection= condition= name= user=$PGUSER
      shift
      while [ $# -gt 0 ]; do
        case "$tool $1" in
          *" -U"|*" --username") connection="$connection -U $2" user=$2; shift;;
          *" -"[hp]|*" --host"|*" --port") connection="$connection $1 $2"; shift;;
          *" -"[Uhp]?*|*" --username="*|*" --host="*|*" --port="*) connection="$connection $1";;
          "dropdb --if-exists") condition="IF EXISTS";;
          "createuser -"[acgmv]|"createdb -"[DElOST]|"createdb --owner"|"createdb --template"|"createdb --encoding")
            echo "orrery: the option $1 of $tool isn't simulated" >&2; shift;;
          *" -"*) echo "orrery: the option $1 of $tool isn't simulated" >&2;;
          *) name=${name:-$1};;
        esac
        shift
      done
      case $tool in
        createuser) statement="CREATE USER";;
        createdb) statement="CREATE DATABASE" name=${name:-$user};;
        *) statement="DROP DATABASE $condition";;
      esac
      psql $connection -d postgres -c "$statement \"${name:?$tool needs a name}\"" >/dev/null
  perTag:
  - tag: ">=18"
    env: {PGDATA: "/var/lib/postgresql/{{major|18}}/docker"}
    dataDir:
      refusedMounts:
        /var/lib/postgresql/data: |-
          Error: in 18+, these Docker images are configured to store database data in a
                 format which is compatible with "pg_ctlcluster" (specifically, using
                 major-version-specific directory names).

                 Counter to that, there appears to be PostgreSQL data in:
                   /var/lib/postgresql/data (unused mount/volume)

                 The suggested container configuration for 18+ is to place a single mount
                 at /var/lib/postgresql
  # Images have required a password since February 2020. A short tag, such as `11`, is the newest of its series.
  # All patch releases of 9 count as older.
  - {tag: ">=12.2"}
  - {tag: "12.*", requiredEnv: {anyOf: []}}
  - {tag: ">=11.7"}
  - {tag: "11.*", requiredEnv: {anyOf: []}}
  - {tag: ">=10.12"}
  - {tag: "10.*", requiredEnv: {anyOf: []}}
  - {tag: "9.6.*", requiredEnv: {anyOf: []}}
  - {tag: "9.5.*", requiredEnv: {anyOf: []}}
  - {tag: ">=9.5"}
  - {tag: "9.*", requiredEnv: {anyOf: []}}

- name: bitnami/postgresql
  aliases: [bitnamilegacy/postgresql]
  like: postgres
  user: 1001
  env: {PGDATA: /bitnami/postgresql/data}
  requiredEnv:
    anyOf: [POSTGRESQL_PASSWORD, POSTGRES_PASSWORD, POSTGRESQL_PASSWORD_FILE, POSTGRES_PASSWORD_FILE,
      ALLOW_EMPTY_PASSWORD]
    error: The POSTGRESQL_PASSWORD environment variable is empty or not set.
  database:
    settings:
    - user postgres
    - user {{$POSTGRESQL_USERNAME|{{$POSTGRESQL_USER|postgres}}}}
    - user {{$POSTGRES_USER|postgres}}
    - password {{$POSTGRES_PASSWORD}}
    - database {{$POSTGRES_DB|{{$POSTGRES_USER|postgres}}}}
    - password {{$POSTGRESQL_PASSWORD|{{$POSTGRES_PASSWORD}}}}
    - database {{$POSTGRESQL_DATABASE|{{$POSTGRES_DATABASE|postgres}}}}

- name: mysql
  clients: [mysql, mysqladmin, mysqldump, mariadb, mariadb-admin, mariadb-dump]
  size: 230M
  programPaths: [/usr/local/bin/docker-entrypoint.sh, /usr/sbin/mysqld, /usr/sbin/mariadbd]
  newestVersion: "9.9"
  entrypoint: [docker-entrypoint.sh]
  cmd: [mysqld]
  memory: 220Mi
  os: Oracle Linux Server 9.6
  requiredEnv:
    anyOf: [MYSQL_ROOT_PASSWORD, MYSQL_ROOT_PASSWORD_FILE, MYSQL_ALLOW_EMPTY_PASSWORD, MYSQL_RANDOM_ROOT_PASSWORD]
    error: |-
      [ERROR] [Entrypoint]: Database is uninitialized and password option is not specified
          You need to specify one of the following as an environment variable:
          - MYSQL_ROOT_PASSWORD
          - MYSQL_ALLOW_EMPTY_PASSWORD
          - MYSQL_RANDOM_ROOT_PASSWORD
  directories: [/var/lib/mysql]
  programs:
  - names: [mysqld, mariadbd]
    listens: [{port: 3306, from: [--port]}, 33060]
    startsIn: 6s
    startupCpu: 3s
    onSigterm: {after: 900ms}
    database:
      protocol: mysql
      settings:
      - password {{$MYSQL_ROOT_PASSWORD|{{$MARIADB_ROOT_PASSWORD}}}}
      - user {{$MYSQL_USER|{{$MARIADB_USER}}}} {{$MYSQL_PASSWORD|{{$MARIADB_PASSWORD}}}}
      - database {{$MYSQL_DATABASE|{{$MARIADB_DATABASE}}}}
    configFormat: mysql
    asRoot:
    - needs: [CHOWN]
      inEntrypoint: true
      newVolume: "{{--datadir|/var/lib/mysql}}"
      error: "chown: changing ownership of '{{dir}}': Operation not permitted"
    - {needs: [SETGID, SETUID], inEntrypoint: true, error: 'error: failed switching to "mysql": operation not permitted'}
    version: /usr/sbin/{{name}}  Ver {{semver|9.5.0}} for Linux on x86_64
    dataDir:
      path: "{{--datadir|/var/lib/mysql}}"
      notWritable: "mysqld: Can't create/write to file '{{dir}}/is_writable' ({{why}})"
      locked: "[ERROR] [MY-012574] [InnoDB] Unable to lock ./ibdata1 error: 11"
      notEmpty: "{{=unclean:{{major}}}}"
      entries: ["#innodb_redo/", "#innodb_temp/", auto.cnf, binlog.000001, binlog.index, ca-key.pem, ca.pem, client-cert.pem,
        client-key.pem, ib_buffer_pool, ibdata1, ibtmp1, mysql/, mysql.ibd, performance_schema/, private_key.pem, public_key.pem,
        server-cert.pem, server-key.pem, sys/, undo_001, undo_002, "{{$MYSQL_DATABASE}}/"]
    texts: {"unclean:5": "[ERROR] --initialize specified but the data directory has files in it. Aborting."}
    logs:
    - "[System] [MY-010931] [Server] /usr/sbin/mysqld: ready for connections. port: 3306"
  - names: [mysqlimport, mysql_upgrade, mariadb-upgrade]
    assumed: true
    script: |
      sleep 0.4; echo "orrery: ${0##*/} isn't run, so it changes no table." >&2
  perTag:
  - tag: "5.*"
    dataDir:
      entries: [auto.cnf, ib_buffer_pool, ib_logfile0, ib_logfile1, ibdata1, ibtmp1, mysql/, performance_schema/, sys/,
        "{{$MYSQL_DATABASE}}/"]

- name: mariadb
  like: mysql
  size: 115M
  newestVersion: "12.9"
  memory: 110Mi
  cmd: [mariadbd]
  dataDir:
    locked: |-
      [ERROR] mariadbd: Can't lock aria control file '{{dir}}/aria_log_control' for exclusive use, error: 11
      [ERROR] InnoDB: Unable to lock ./ibdata1 error: 11
    notEmpty: ""
    entries: [aria_log.00000001, aria_log_control, ddl_recovery.log, ib_buffer_pool, ib_logfile0, ibdata1, ibtmp1,
      mariadb_upgrade_info, multi-master.info, mysql/, performance_schema/, sys/, undo001, undo002, undo003,
      "{{$MARIADB_DATABASE|{{$MYSQL_DATABASE}}}}/"]
  os: Ubuntu 24.04.3 LTS
  requiredEnv:
    anyOf: [MARIADB_ROOT_PASSWORD, MYSQL_ROOT_PASSWORD, MARIADB_ROOT_PASSWORD_HASH, MARIADB_ALLOW_EMPTY_ROOT_PASSWORD,
      MYSQL_ALLOW_EMPTY_PASSWORD, MARIADB_RANDOM_ROOT_PASSWORD, MYSQL_RANDOM_ROOT_PASSWORD]
    error: |-
      [ERROR] [Entrypoint]: Database is uninitialized and password option is not specified
      	You need to specify one of MARIADB_ROOT_PASSWORD, MARIADB_ROOT_PASSWORD_HASH, MARIADB_ALLOW_EMPTY_ROOT_PASSWORD and MARIADB_RANDOM_ROOT_PASSWORD
  directories: [/var/lib/mysql]
  programs:
  - names: [healthcheck.sh]
    script: reach localhost 3306
  perTag:
  - {tag: "*ubi*", user: 999}

- name: bitnami/mariadb
  aliases: [bitnamilegacy/mariadb]
  like: mariadb
  user: 1001
  dataDir: {path: /bitnami/mariadb/data}

- name: bitnami/mysql
  aliases: [bitnamilegacy/mysql]
  like: bitnami/mariadb
  dataDir:
    path: /bitnami/mysql/data
    entries: [auto.cnf, ib_buffer_pool, ibdata1, ibtmp1, mysql/, mysql.ibd, performance_schema/, sys/, undo_001, undo_002,
      "{{$MYSQL_DATABASE}}/"]

- name: mssql/server
  complete: false
  cmd: [/opt/mssql/bin/sqlservr]
  requiredEnv:
    anyOf: [ACCEPT_EULA]
    error: The SQL Server End-User License Agreement (EULA) must be accepted before SQL Server can start.
  listens: [{port: 1433, from: [$MSSQL_TCP_PORT]}]
  startsIn: 8s
  startupCpu: 4s

- name: mongo
  clients: [mongosh, mongo]
  size: 280M
  programPaths: [/usr/local/bin/docker-entrypoint.sh, /usr/bin/mongod]
  asRoot:
  - needs: [CHOWN]
    inEntrypoint: true
    newVolume: /data/db
    error: "chown: changing ownership of '{{dir}}': Operation not permitted"
  - {needs: [SETGID, SETUID], inEntrypoint: true, error: 'error: failed switching to "mongodb": operation not permitted'}
  newestVersion: "8.9"
  entrypoint: [docker-entrypoint.sh]
  cmd: [mongod]
  memory: 90Mi
  os: Ubuntu 24.04.3 LTS
  listens: [{port: 27017, from: [--port]}]
  startsIn: 1500ms
  startupCpu: 750ms
  onSigterm: {after: 200ms}
  database:
    protocol: mongodb
    settings:
    - user {{$MONGO_INITDB_ROOT_USERNAME}} {{$MONGO_INITDB_ROOT_PASSWORD}}
    - replSet {{--replSet}}
  version: db version v{{semver|8.2.1}}
  configFormat: mongod
  dataDir:
    path: "{{--dbpath|/data/db}}"
    notWritable: '{"s":"E","c":"CONTROL","msg":"DBException in initAndListen, terminating","attr":{"error":"IllegalOperation: Attempted to create a lock file on a read-only directory: {{dir}}"}}'
    locked: '{"s":"E","c":"CONTROL","msg":"DBException in initAndListen, terminating","attr":{"error":"DBPathInUse: Unable to lock the lock file: {{dir}}/mongod.lock (Resource temporarily unavailable). Another mongod instance is already running on the {{dir}} directory"}}'
    entries: [WiredTiger, WiredTiger.lock, WiredTiger.turtle, WiredTiger.wt, WiredTigerHS.wt, _mdb_catalog.wt, diagnostic.data/,
      journal/, mongod.lock, sizeStorer.wt, storage.bson]
  logs:
  - '{"s":"I","c":"NETWORK","msg":"Waiting for connections","attr":{"port":27017}}'
  directories: [/data, /data/db]
  programs:
  - names: [numactl]
    script: while :; do case $1 in -[imNCp]|--interleave) shift 2 || exit;; -*) shift;; *) exec "$@"; exit;; esac; done
  - names: [mongos]
    listens: [{port: 27017, from: [--port]}]
  - names: [mongodump, mongorestore, mongoexport, mongoimport]
    assumed: true
    script: |
      sleep 0.4; echo "orrery: ${0##*/} isn't run, so it copies no data and writes no file." >&2

- name: cassandra
  clients: [nodetool, cqlsh]
  size: 150M
  programPaths: [/usr/local/bin/docker-entrypoint.sh, /opt/cassandra/bin/cassandra]
  asRoot:
  - needs: [CHOWN]
    inEntrypoint: true
    newVolume: /var/lib/cassandra
    error: "chown: changing ownership of '{{dir}}': Operation not permitted"
  - {needs: [SETGID, SETUID], inEntrypoint: true, error: 'error: failed switching to "cassandra": operation not permitted'}
  newestVersion: "5.9"
  entrypoint: [docker-entrypoint.sh]
  cmd: [cassandra, -f]
  memory: 400Mi
  listens: [9042, 7000, 7199]
  startsIn: 25s
  startupCpu: 12500ms
  onSigterm: {exitCode: 143, after: 500ms}
  logs:
  - INFO  [main] Starting listening for CQL clients on /0.0.0.0:9042 (unencrypted)...
  directories: [/var/lib/cassandra]

- name: google-samples/cassandra
  aliases: [google_samples/cassandra]
  like: cassandra
  entrypoint: []
  cmd: [/run.sh]
  programs:
  - names: [run.sh]
    listens: [9042, 7000, 7001, 7199]
    startsIn: 12s
    startupCpu: 6s
    onSigterm: {exitCode: 143, after: 500ms}
    logs:
    - Starting Cassandra on {{$POD_IP|{{host}}}}
    - CASSANDRA_SEEDS {{$CASSANDRA_SEEDS}}
    - INFO  [main] Starting listening for CQL clients on /0.0.0.0:9042 (unencrypted)...
  - names: [ready-probe.sh]
    script: reach localhost 9042

- name: rabbitmq
  size: 100M
  programPaths: [/usr/local/bin/docker-entrypoint.sh, /opt/rabbitmq/sbin/rabbitmq-server]
  asRoot:
  - needs: [CHOWN]
    inEntrypoint: true
    newVolume: /var/lib/rabbitmq
    error: "chown: changing ownership of '{{dir}}': Operation not permitted"
  - {needs: [SETGID, SETUID], inEntrypoint: true, error: 'error: failed switching to "rabbitmq": operation not permitted'}
  newestVersion: "4.9"
  entrypoint: [docker-entrypoint.sh]
  cmd: [rabbitmq-server]
  memory: 130Mi
  listens: [5672, 15672]
  database: {protocol: redis}
  dataDir: {path: /var/lib/rabbitmq, entries: [mnesia/]}
  startsIn: 8s
  startupCpu: 4s
  logs:
  - Server startup complete; 4 plugins started.
  routes:
  - path: /
    body: |
      <!doctype html>
      <title>RabbitMQ Management</title>
  - {path: /api/health*, body: '{"status":"ok"}'}
  - {path: /api/aliveness-test/*, body: '{"status":"ok"}'}
  - {path: /api/overview, body: '{"product_name":"RabbitMQ","cluster_name":"rabbit@{{host}}","node":"rabbit@{{host}}"}'}
  - {path: /api/*, body: '{"orrery":"This response is a stand-in: the management API is not simulated."}'}
  - {path: "*", status: 404, body: '{"error":"Object Not Found","reason":"Not Found"}'}
  tools: [bash]
  programs:
  - names: [rabbitmq-diagnostics, rabbitmqctl, rabbitmq-plugins]
    assumed: true
    script: |
      [ "${0##*/}" = rabbitmq-plugins ] || rabbitmqctl ping >/dev/null || exit
      echo "orrery: ${0##*/}${1:+ }${1%%=*} isn't simulated, and is assumed to succeed" >&2
  - names: [rabbitmq-diagnostics, rabbitmqctl, rabbitmq-plugins]
    subcommands: [-q, --quiet, -s, --silent, -l, --longnames, -n, --node, -t, --timeout, --erlang-cookie]
    script: |
      case $1 in -n|--node|-t|--timeout|--erlang-cookie) shift;; esac
      shift
      "$0" "$@"
  - names: [rabbitmq-diagnostics, rabbitmqctl]
    subcommands: [ping, status, await_startup, node_health_check, is_running, check_running, check_alarms, check_local_alarms,
      check_port_connectivity, check_virtual_hosts]
    script: |
      reach localhost 5672 || { echo "Error: unable to perform an operation on node rabbit@$HOSTNAME. Please see diagnostics information and suggestions below." >&2; exit 69; }
      case $1 in
        ping) echo "Ping succeeded";;
        *) echo "orrery: the node responds, which is all that ${0##*/} $1 checks in the simulator" >&2;;
      esac

- name: zookeeper
  size: 120M
  newestVersion: "3.9"
  entrypoint: [/docker-entrypoint.sh]
  cmd: [zkServer.sh, start-foreground]
  memory: 90Mi
  programs:
  - names: [zkServer.sh]
    listens: [2181, 2888, 3888]
    asRoot:
    - needs: [CHOWN]
      inEntrypoint: true
      newVolume: /data
      error: "chown: changing ownership of '{{dir}}': Operation not permitted"
    - {needs: [SETGID, SETUID], inEntrypoint: true, error: 'error: failed switching to "zookeeper": operation not permitted'}
    database: {protocol: redis}
    dataDir: {path: /data}
    startsIn: 1500ms
    startupCpu: 750ms
    onSigterm: {exitCode: 143, after: 200ms}
    logs:
    - INFO  [main] - binding to port 0.0.0.0/0.0.0.0:2181
  - names: [zkServer.sh]
    subcommands: [status]
    script: |
      reach localhost 2181 || { echo "Error contacting service. It is probably not running."; exit 1; }
      echo "orrery: the server responds, which is all that zkServer.sh status checks in the simulator" >&2
  - names: [zookeeper-ready]
    script: reach localhost ${1:-2181}
  - names: [zkCli.sh]
    script: |
      [ "$1" = -server ] && shift 2
      reach localhost 2181 || exit 1
      printf 'WATCHER::\n\nWatchedEvent state:SyncConnected type:None path:null\n'
      all=$(sed -n 's/^server[.][0-9]*=\([^:]*\):.*/\1/p' /opt/zookeeper/conf/zoo.cfg 2>/dev/null)
      case $1 in
        create|set) for one in ${all:-localhost}; do keys -h $one -p 2181 set "$2" "$3" >/dev/null; done
          [ $1 = set ] || echo "Created $2";;
        delete) for one in ${all:-localhost}; do keys -h $one -p 2181 del "$2" >/dev/null; done;;
        get) keys -p 2181 get "$2";;
        ls) keys -p 2181 keys "*";;
        *) echo "orrery: zkCli.sh ${1:-without a command} isn't simulated, and is assumed to succeed" >&2;;
      esac

- name: kubernetes-zookeeper
  aliases: [google_samples/k8szk]
  like: zookeeper
  entrypoint: []
  cmd: [start-zookeeper]
  directories: [/opt/zookeeper, /opt/zookeeper/conf]
  programs:
  - names: [zkServer]
    listens:
    - {port: 2181, from: [--client_port]}
    - {port: 2888, from: [--server_port]}
    - {port: 3888, from: [--election_port]}
    database: {protocol: redis}
    dataDir: {path: "{{--data_dir|/var/lib/zookeeper/data}}"}
    startsIn: 3s
    startupCpu: 1500ms
    onSigterm: {exitCode: 143, after: 200ms}
    logs:
    - INFO  [main:QuorumPeerConfig] - Defaulting to majority quorums
    - INFO  [main:NIOServerCnxnFactory] - binding to port 0.0.0.0/0.0.0.0:{{port}}
  - names: [start-zookeeper]
    script: |
      servers=1 data=/var/lib/zookeeper/data log=/var/lib/zookeeper/data/log conf=/opt/zookeeper/conf
      client=2181 server=2888 election=3888 tick=2000 init=10 sync=5 most=60 keep=3 purge=12 longest=40000 least=4000
      for word; do
        value=${word#*=}
        case $word in
          --servers=*) servers=$value;; --data_dir=*) data=$value;; --data_log_dir=*) log=$value;; --conf_dir=*) conf=$value;;
          --client_port=*) client=$value;; --server_port=*) server=$value;; --election_port=*) election=$value;;
          --tick_time=*) tick=$value;; --init_limit=*) init=$value;; --sync_limit=*) sync=$value;;
          --max_client_cnxns=*) most=$value;; --snap_retain_count=*) keep=$value;; --purge_interval=*) purge=$value;;
          --max_session_timeout=*) longest=$value;; --min_session_timeout=*) least=$value;;
        esac
      done
      own=$(hostname); full=$(hostname -f); domain=${full#"$own"}; number=${own##*-}
      case $number in *[!0-9]*) number=0;; esac
      mkdir -p $data $log $conf
      echo $((number + 1)) > $data/myid
      {
        echo clientPort=$client; echo dataDir=$data; echo dataLogDir=$log; echo tickTime=$tick; echo initLimit=$init
        echo syncLimit=$sync; echo maxClientCnxns=$most; echo minSessionTimeout=$least; echo maxSessionTimeout=$longest
        echo autopurge.snapRetainCount=$keep; echo autopurge.purgeInterval=$purge
        [ $servers -gt 1 ] && for i in $(seq $servers); do echo server.$i=${own%-*}-$((i - 1))$domain:$server:$election; done
      } > $conf/zoo.cfg
      exec zkServer "$@"

- name: elasticsearch
  size: 600M
  programPaths: [/usr/local/bin/docker-entrypoint.sh]
  newestVersion: "9.9"
  entrypoint: [docker-entrypoint.sh]
  cmd: [eswrapper]
  memory: 900Mi
  listens: [9200, 9300]
  startsIn: 20s
  startupCpu: 10s
  dataDir:
    path: /usr/share/elasticsearch/data
    notWritable: "java.nio.file.AccessDeniedException: {{dir}}/node.lock"
    locked: "java.lang.IllegalStateException: failed to obtain node locks, tried [{{dir}}]; maybe these locations are not writable or multiple nodes were started on the same data path?"
    entries: [_state/, node.lock, nodes, snapshot_cache/]
  onSigterm: {exitCode: 143, after: 800ms}
  routes:
  - path: /
    body: |
      {"name":"{{host}}","cluster_name":"docker-cluster","version":{"number":"{{version|9.2}}.0"},"tagline":"You Know, for Search"}
  - path: /_cluster/health
    body: |
      {"cluster_name":"docker-cluster","status":"green","timed_out":false,"number_of_nodes":1}
  defaultResponse: ok
  directories: [/usr/share/elasticsearch, /usr/share/elasticsearch/data]

- name: kibana
  size: 400M
  newestVersion: "9.9"
  cmd: [kibana]
  listens: [5601]
  startsIn: 9s
  startupCpu: 4500ms
  defaultResponse: ok

- name: minio/minio
  size: 60M
  entrypoint: [minio]
  cmd: [server, /data]
  listens: [9000]
  programs:
  - when: {args: ["--console-address*"]}
    listens: [9000, {port: 9001, from: [--console-address]}]
  - when: {env: {MINIO_CONSOLE_ADDRESS: "*"}}
    listens: [9000, {port: 9001, from: [$MINIO_CONSOLE_ADDRESS]}]
  logs:
  - MinIO Object Storage Server
  defaultResponse: ok
  directories: [/data]

- name: e2e-test-images/volume/nfs
  knownInputs: ["*"]
  size: 90M
  entrypoint: [/usr/local/bin/run_nfs.sh]
  assumed: true
  listens: [2049]
  logs: [NFS started]

- name: nats
  size: 10M
  newestVersion: "2.19"
  entrypoint: [/nats-server]
  listens: [4222, 8222, 6222]
  logs:
  - "[1] [INF] Server is ready"
  routes:
  - {path: /healthz, body: '{"status":"ok"}'}
  defaultResponse: ok

- name: etcd
  aliases: [etcd-development/etcd, coreos/etcd]
  knownInputs: ["*"]
  clients: [etcdctl, etcdutl]
  size: 60M
  cmd: [etcd]
  listens: [2379, 2380]
  defaultResponse: ok
  routes:
  - {path: /health, body: '{"health":"true","reason":""}'}
  - {path: /version, body: '{"etcdserver":"3.6.6","etcdcluster":"3.6.0"}'}
  programs:
  - names: [etcdctl, etcdutl]
    script: |
      case " $* " in
        *' health '*) reach 127.0.0.1 2379 && echo "127.0.0.1:2379 is healthy: successfully committed proposal: took = 1.6ms";;
        *' status '*|*' member '*) reach 127.0.0.1 2379 && echo "orrery: this command of ${0##*/} isn't simulated, and is assumed to succeed" >&2;;
        *) echo 'etcdctl: this etcd only reports its health; the terminal reads the keys of the cluster' >&2; exit 1;;
      esac

- name: google-samples/xtrabackup
  knownInputs: ["*"]
  clients: [mysql, mysqladmin]
  size: 120M
  cmd: [bash]
  programs:
  - names: [ncat]
    subcommands: [--listen, -l]
    listens: [3307]
    database: {protocol: xtrabackup}
    dataDir: {path: /var/lib/mysql}
  - names: [xbstream]
    script: tar "$@"
  - names: [xtrabackup]
    assumed: true
    runsFor: 800ms
    output: ""
