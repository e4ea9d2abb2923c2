# Operating systems and tools. The format is documented in docs/reference/image-format.md.

- name: busybox
  knownInputs: ["*"]
  size: 2M
  complete: true
  newestVersion: "1.39"
  cmd: [sh]
  programs:
  - names: [httpd]
    busyboxHttpd: true
  - names: [nslookup]
    tags: [1.24*, 1.25*, 1.26*, 1.27*, 1.28*]
    script: |
      show() { n=0; for ip; do n=$((n + 1)); name=$(getent hosts $ip | awk 'NR == 1 { print " " $2 }'); echo "Address $n: $ip$name"; done; }
      server=$(awk '$1 == "nameserver" { print $2; exit }' /etc/resolv.conf)
      echo "Server:    $server"; show $server; echo
      case $1 in *[!0-9.]*) found=$(getent ahostsv4 "$1" | awk '$2 == "STREAM" { print $1 }');; *) found=$1;; esac
      [ "$found" ] || { echo "nslookup: can't resolve '$1'" >&2; exit 1; }
      echo "Name:      $1"; show $found

- name: alpine
  knownInputs: ["*"]
  size: 4M
  complete: true
  newestVersion: "3.29"
  cmd: [/bin/sh]
  os: Alpine Linux v3.22

- name: ubuntu
  knownInputs: ["*"]
  size: 30M
  complete: true
  newestVersion: "26.10"
  cmd: [/bin/bash]
  os: Ubuntu 24.04.3 LTS
  tools: [ps, top, free, uptime, watch, pgrep, pkill, pidof]

- name: debian
  aliases: [buildpack-deps]
  knownInputs: ["*"]
  size: 49M
  complete: true
  newestVersion: "14.9"
  cmd: [bash]
  os: Debian GNU/Linux 13 (trixie)

- name: centos
  aliases: [almalinux, rockylinux, amazonlinux, oraclelinux, redhat/ubi8, redhat/ubi9]
  knownInputs: ["*"]
  size: 84M
  cmd: [/bin/bash]
  os: CentOS Linux 8

- name: fedora
  knownInputs: ["*"]
  size: 60M
  newestVersion: "45.0"
  cmd: [/bin/bash]
  os: Fedora Linux 43 (Container Image)

- name: bash
  knownInputs: ["*"]
  size: 6M
  newestVersion: "5.4"
  entrypoint: [docker-entrypoint.sh]
  cmd: [bash]
  os: Alpine Linux v3.22
  tools: [bash]

- name: curlimages/curl
  knownInputs: ["*"]
  size: 10M
  entrypoint: [docker-entrypoint.sh]
  cmd: [curl]
  user: 100

- name: alpine/curl
  knownInputs: ["*"]
  size: 10M
  entrypoint: [docker-entrypoint.sh]
  cmd: [curl]

- name: appropriate/curl
  knownInputs: ["*"]
  size: 10M
  entrypoint: [curl]

- name: radial/busyboxplus
  knownInputs: ["*"]
  size: 5M
  cmd: [sh]
  programs:
  - names: [httpd]
    busyboxHttpd: true

- name: nicolaka/netshoot
  aliases: [jessie-dnsutils, e2e-test-images/jessie-dnsutils, dnsutils]
  knownInputs: ["*"]
  size: 190M
  cmd: [zsh]
  tools: [dig, host, bash, ss, jq, iptables, iptables-save]

- name: praqma/network-multitool
  aliases: [wbitt/network-multitool]
  knownInputs: ["*"]
  size: 30M
  cmd: [nginx]
  listens: [{port: 80, from: [$HTTP_PORT]}]
  onSigterm: {after: 60ms}
  routes:
  - path: "*"
    body: |
      Network MultiTool (with NGINX) - {{host}} - {{ip}} - HTTP: {{port}}
  tools: [dig, host, bash, ss, jq]

- name: kubectl
  aliases: [k8s-kubectl]
  knownInputs: ["*"]
  clients: [kubectl]
  size: 110M
  user: 1001
  entrypoint: [kubectl]

- name: alpine/k8s
  knownInputs: ["*"]
  clients: [kubectl]
  complete: false
  size: 300M
  cmd: [sh]

- name: luksa/kubia
  knownInputs: ["*"]
  size: 260M
  cmd: [node]
  listens: [8080]
  logs:
  - Kubia server starting...
  accessLog: Received request from ::ffff:{{client}}
  routes:
  - {path: "*", body: "You've hit {{host}}\n"}

- name: paulbouwer/hello-kubernetes
  knownInputs: ["*"]
  size: 45M
  cmd: [npm]
  listens: [{port: 8080, from: [$PORT]}]
  routes:
  - path: "*"
    body: |
      <title>Hello Kubernetes!</title>
      <div id="message">{{$MESSAGE|Hello world!}}</div>
      <th>pod:</th><td>{{host}}</td>

- name: docker/whalesay
  knownInputs: ["*"]
  size: 100M
  cmd: [bash]
  programs:
  - names: [cowsay]
    script: echo "< $* >"

- name: polinux/stress
  knownInputs: ["*"]
  size: 4M
  cmd: [stress]
  programs:
  - names: [stress, stress-ng]
    onSigterm: {exitCode: 143, after: 10ms}
    usageFrom: {memory: [--vm-bytes], cpu: [--cpu, -c], time: [--timeout, -t]}
    logs:
    - "stress: info: [1] dispatching hogs: {{--cpu|0}} cpu, 0 io, {{--vm|0}} vm, 0 hdd"

- name: vish/stress
  knownInputs: ["*"]
  size: 2M
  shell: false
  entrypoint: [/stress]
  onSigterm: {exitCode: 143, after: 10ms}
  usageFrom: {memory: [-mem-total, -mem-alloc-size], cpu: [-cpus]}
  logs:
  - Allocating "{{-mem-total|0}}" memory, in "{{-mem-alloc-size|4Ki}}" chunks, with a 1ms sleep between allocations

- name: hello-world
  knownInputs: ["*"]
  size: 1M
  shell: false
  entrypoint: [/hello]
  runsFor: 20ms
  output: |2

    Hello from Docker!
    This message shows that your installation appears to be working correctly.

- name: pause
  knownInputs: ["*"]
  size: 1M
  shell: false
  entrypoint: [/pause]
  startsIn: 0s
  onSigterm: exit
