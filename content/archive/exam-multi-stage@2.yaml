apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-multi-stage, title: Keep build files out of an image, minutes: 7}
opens: 20s
view: {diagram: cluster}
cluster:
  nodes: 1
  provider: none
  addons: [dns]
seed: 1
variants:
  app: [handbook, catalog, atlas]
files:
  docs/Dockerfile: |
    FROM nginx:1.27
    WORKDIR /src
    COPY . .
    RUN sh render.sh > /usr/share/nginx/html/index.html
  docs/render.sh: |
    set -e
    test -s license.key
    echo "<h1>{app}</h1>"
    sed 's|.*|<p>&</p>|' pages.txt
  docs/pages.txt: |
    Installation
    Upgrades
  docs/license.key: |
    4f1c-example-9b27
steps:
- name: task
  text: |
    The Dockerfile in `~/docs` renders a page and serves it with nginx. Its image also contains the sources and `license.key`.

    - Change it to a multi-stage build. The final stage starts from `nginx:1.27-alpine`, and adds no file but the rendered page,
      at the same path as before.
    - Push the result as `registry.example.com/{app}:slim`.
  checks:
  - text: The Dockerfile has several stages, and builds the page
    why: The Dockerfile has one stage or another final base, or doesn't render pages.txt.
    script: |
      test "$(grep -ci '^ *FROM ' ~/docs/Dockerfile)" -ge 2 && echo Changed >> ~/docs/pages.txt &&
      image=$(docker build -q ~/docs) && docker history "$image" | grep -q 'FROM nginx:1.27-alpine ' &&
      docker run "$image" cat /usr/share/nginx/html/index.html | grep -q '<p>Changed</p>'
  - text: The pushed image is based on nginx:1.27-alpine, and serves the page
    why: The tag wasn't pushed, or its image has another base or page.
    script: |
      docker run -d --pull=always -p 49999:80 registry.example.com/{app}:slim >/dev/null 2>&1 &&
      docker history registry.example.com/{app}:slim | grep -q 'FROM nginx:1.27-alpine ' &&
      test "$(curl -s localhost:49999 | xargs)" = '<h1>{app}</h1> <p>Installation</p> <p>Upgrades</p>'
  - text: The layers of the pushed image add only the page
    why: The tag wasn't pushed, or a layer adds other files or a second copy of the page.
    script: |
      docker pull -q registry.example.com/{app}:slim >/dev/null &&
      page=$(docker run registry.example.com/{app}:slim cat /usr/share/nginx/html/index.html | wc -c) &&
      test "$(docker history --format json registry.example.com/{app}:slim | sed '$d' | jq -r .Size | grep -vx 0B | sort -u)" = "$page"B &&
      test "$(docker run -u 0 registry.example.com/{app}:slim find / -type f -size "$page"c | grep -v /usr/share/nginx/html/index.html)" = \
        "$(docker run nginx:1.27-alpine find / -type f -size "$page"c)"
  solution:
  - |
    cat > ~/docs/Dockerfile <<EOF
    FROM alpine:3.22 AS build
    WORKDIR /src
    COPY . .
    RUN sh render.sh > index.html

    FROM nginx:1.27-alpine
    COPY --from=build /src/index.html /usr/share/nginx/html/
    EOF
  - docker build -t registry.example.com/{app}:slim ~/docs
  - docker push registry.example.com/{app}:slim
  alternatives:
  - - printf 'from docker.io/library/nginx:1.27-alpine\nworkdir /usr/share/nginx/html\ncopy --from=0 /usr/share/nginx/html .\n' >> docs/Dockerfile
    - docker build --push -t registry.example.com/{app}:slim docs
  wrong:
  - {afterSolution: true, rejected: true, run: 'sed -i s,/src/index.html,/src, docs/Dockerfile; docker build --push -t registry.example.com/{app}:slim docs'}
  - {afterSolution: true, rejected: true, run: 'printf "COPY license.key /\nRUN rm /license.key\n" >> docs/Dockerfile; docker build --push -t registry.example.com/{app}:slim docs'}
  - {afterSolution: true, rejected: true, run: 'sed -i s/-alpine// docs/Dockerfile; docker build --push -t registry.example.com/{app}:slim docs'}
  - {afterSolution: true, rejected: true, run: 'sed -i s/-alpine// docs/Dockerfile'}
  - {afterSolution: true, rejected: true, run: 'echo COPY --from=build /src/index.html /srv/ >> docs/Dockerfile; docker build --push -t registry.example.com/{app}:slim docs'}
next: |
  Only the last stage becomes the image, and `COPY --from` takes files from an earlier one. Deleting a file in a later `RUN`
  isn't enough, because the layer that added it is still part of the image.
