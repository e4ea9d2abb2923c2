apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-build-image, title: 'Build, push and export an image', minutes: 6}
opens: 20s
view: {diagram: cluster}
cluster:
  nodes: 1
  provider: none
  addons: [dns]
seed: 1
variants:
  app: [gazette, bulletin, almanac]
  version: ['2.4', '3.1']
files:
  site/Dockerfile: |
    FROM nginx:1.27
    ARG RELEASE=dev
    COPY index.html /usr/share/nginx/html/
    RUN echo "$RELEASE" > /usr/share/nginx/html/release.txt
  site/index.html: |
    <h1>{app}</h1>
steps:
- name: task
  text: |
    The directory `~/site` has a Dockerfile. Use `docker` or `podman`.

    - Build it as `registry.example.com/{app}:{version}`, with the build argument `RELEASE` set to `{version}`.
    - Push the image.
    - Save the image, with that name, as the archive `~/{app}.tar`.
    - Leave a container of the image running on this machine. Name it `preview`, and publish its port 80 on port 8080.
  checks:
  - text: The registry has the image, built for release {version}
    why: The tag wasn't pushed, or its image has another release.
    script: |
      test "$(docker run --pull=always -w /usr/share/nginx/html registry.example.com/{app}:{version} cat index.html release.txt 2>/dev/null | xargs)" = '<h1>{app}</h1> {version}'
  - text: '{app}.tar has that image and its name'
    why: The archive is missing, lacks the name or has another build.
    script: |
      docker load -i ~/{app}.tar | grep -qxF 'Loaded image: registry.example.com/{app}:{version}' &&
      test "$(docker run -w /usr/share/nginx/html registry.example.com/{app}:{version} cat index.html release.txt | xargs)" = '<h1>{app}</h1> {version}'
  - text: The container preview runs that image, and responds on port 8080
    why: No running container of that name has this image and this port.
    script: |
      test "$(docker inspect preview | jq '.[0].State.Running')" = true &&
      docker port preview 80 | grep -q ':8080$' && curl -sf localhost:8080 | grep -q {app} &&
      test "$(docker run "$(docker inspect preview | jq -r '.[0].Image')" cat /usr/share/nginx/html/release.txt)" = {version}
  solution:
  - docker build -t registry.example.com/{app}:{version} --build-arg RELEASE={version} ~/site
  - docker push registry.example.com/{app}:{version}
  - docker save -o ~/{app}.tar registry.example.com/{app}:{version}
  - docker run -d --name preview -p 8080:80 registry.example.com/{app}:{version}
  alternatives:
  - - cd site && RELEASE={version} podman build -t site --build-arg RELEASE
    - podman tag site registry.example.com/{app}:{version} && podman push registry.example.com/{app}:{version}
    - podman save registry.example.com/{app}:{version} > ~/{app}.tar
    - podman run -dp 127.0.0.1:8080:80 --name=preview site
  wrong:
  - {afterSolution: true, rejected: true, run: 'docker build --push -t registry.example.com/{app}:{version} ~/site'}
  - {afterSolution: true, rejected: true, run: 'docker save -o ~/{app}.tar $(docker images -q)'}
  - {afterSolution: true, rejected: true, run: 'docker stop preview'}
  - {afterSolution: true, rejected: true, run: 'docker rm -f preview; docker run -d --name preview -p 80:8080 registry.example.com/{app}:{version}'}
  - {afterSolution: true, rejected: true, run: 'docker stop preview; docker run -d -p 8080:80 registry.example.com/{app}:{version}'}
  - rejected: true
    run: |
      image=registry.example.com/{app}:{version}
      docker build -t $image --build-arg RELEASE={version} ~/site && docker save -o ~/{app}.tar $image && docker run -d --name preview -p 8080:80 $image
next: |
  `--build-arg` sets an `ARG` for one build. `docker save` keeps an image's name only if you give the name instead of the ID.
  In `-p 8080:80`, the port of your machine comes first.
