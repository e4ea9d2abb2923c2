# Lists of words, separated by spaces.

# The names of Docker Official Images.
official: >
  adminer aerospike almalinux alpine alt amazoncorretto amazonlinux api-firewall arangodb archlinux backdrop bash bonita
  buildpack-deps busybox caddy cassandra centos chronograf cirros clearlinux clefos clickhouse clojure composer
  convertigo couchbase couchdb crate crux dart debian docker drupal eclipse-mosquitto eclipse-temurin eggdrop
  elasticsearch elixir emqx erlang euleros fedora flink fluentd friendica gazebo gcc geonetwork ghost glassfish golang
  gradle groovy haproxy haskell haxe hello-seattle hello-world hitch hola-mundo httpd hylang ibm-semeru-runtimes ibmjava
  influxdb irssi jetty joomla jruby julia kaazing-gateway kapacitor kibana kong krakend lightstreamer liquibase logstash
  mageia mariadb matomo maven mediawiki memcached mongo mongo-express monica mono mysql nats nats-streaming neo4j
  neurodebian nextcloud nginx node notary odoo open-liberty openjdk opensuse oraclelinux orientdb percona perl photon
  php phpmyadmin plone postfixadmin postgres pypy python r-base rabbitmq rakudo-star redis redmine registry rethinkdb
  rocket.chat rockylinux ros ruby rust sapmachine satosa sentry silverpeas sl solr sonarqube spark spiped storm swift
  swipl teamspeak telegraf thrift tomcat tomee traefik ubuntu unit varnish vault websphere-liberty wordpress xwiki
  yourls znc zookeeper consul nuxeo jenkins express-gateway java iojs rails django swarm owncloud piwik known celery
  hipache ubuntu-debootstrap ubuntu-upstart adoptopenjdk envoy

# The registries that the catalog's images are published in. A copy in another one is only assumed to exist.
publicRegistries: >
  docker.io registry-1.docker.io registry.k8s.io k8s.gcr.io gcr.io us.gcr.io mirror.gcr.io us-docker.pkg.dev
  us-central1-docker.pkg.dev ghcr.io quay.io public.ecr.aws mcr.microsoft.com docker.elastic.co cr.fluentbit.io
  cr.l5d.io docker.l5d.io registry.access.redhat.com cgr.dev

# The words that a tag can start with instead of a version. A later part that is one typo away from them is misspelled.
tagWords: >
  latest stable mainline alpine slim bookworm bullseye buster stretch trixie forky sid jammy noble focal bionic xenial
  trusty perl otel lts rolling edge devel testing unstable oldstable oldoldstable experimental rawhide musl glibc uclibc
  management fpm apache cli zts jdk jre openjdk current iron hydrogen gallium jod krypton beta rc nightly
  windowsservercore nanoserver ltsc php python debian ubuntu oracular plucky questing resolute oracle oraclelinux ubi
  builder temurin corretto eclipse open unit bazzite minimal dev main master sts scratch meta data core base full linux
  jessie wheezy rootless busybox community enterprise argon boron carbon dubnium erbium fermium

# The images whose variants are all among those words.
commonVariantsOnly: >
  nginx httpd postgres memcached

# A reference that contains one of these is meant not to exist.
missing: >
  nope nonexist non-exist :bad does-not-exist doesnotexist no-such

# Organizations that repackage software with scripts of their own. Their descriptions are never complete.
repackagers: >
  bitnami bitnamilegacy bitnamisecure

# The arguments of unknown programs that precede the address to listen on.
bindflags: >
  --bind -b --bind-address --bind-addr --bind_ip --host --listen --listen-address --listen-addr --http-address
  --server.address -S runserver

# Unknown programs that listen on 127.0.0.1 by default.
localservers: >
  flask uvicorn runserver

# The words at the start of a command line that only start the rest of it.
wrappers: >
  docker-entrypoint.sh docker-php-entrypoint tini dumb-init --
