apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: containerize
  title: "Containerize an application"
  minutes: 20
  concepts: [Dockerfile, Image, Layer cache, Build context, Registry]
cluster: {nodes: 2, provider: none, addons: [dns]}
seed: 61
files:
  menu/server.js: |
    const express = require('express');
    const os = require('os');

    const app = express();
    app.get('/', (req, res) => {
      res.send(`Today: lentil soup, from ${os.hostname()}\n`);
    });

    const server = app.listen(3000, () => console.log('listening on 3000'));
    process.on('SIGTERM', () => server.close());
  menu/package.json: |
    {
      "name": "menu",
      "version": "1.0.0",
      "dependencies": {
        "express": "^5.1.0"
      }
    }
  menu/Dockerfile: |
    FROM node:22-alpine
    WORKDIR /app
    COPY . .
    RUN npm install
    EXPOSE 3000
    CMD ["node", "server.js"]
  menu/passwords.txt: |
    supplier portal: example-only
glossary:
  image: An application's files, with the command and settings to start it.
  Dockerfile: The instructions from which an image is built.
  build context: The directory whose files a build can copy.
  layer: The files that one instruction adds to an image.
  registry: A server that stores images for nodes to pull.
view: {diagram: cluster}
steps:
- name: build
  file: menu/Dockerfile
  text: |
    # From source code to an image

    Kubernetes doesn't run source code. It runs an **image**: your files, everything they need, and the command that starts them.

    The `menu` directory has a small Node.js web server and a **Dockerfile**, which describes its image:

    ```
    FROM node:22-alpine
    WORKDIR /app
    COPY . .
    RUN npm install
    EXPOSE 3000
    CMD ["node", "server.js"]
    ```

    - `FROM` names the base image, which has Node.js.
    - `COPY` takes files from the **build context**, the directory that you pass to the build, into the `WORKDIR`.
    - `RUN` runs a command during the build.
    - `EXPOSE` documents the port, and `CMD` runs when a container starts.

    Read the code, then build the image with the name `menu` and the tag `1`:

    - `cat ~/menu/server.js`{run}
    - `docker build -t menu:1 ~/menu`{run}
    - `docker images`{run}
  checks:
  - script: docker image inspect menu:1
    text: The image menu:1 exists
    why: It hasn't been built yet.
  hints:
  - {after: 60s, text: "Click the `docker build` command. Its output has one line for each step."}
  solution: ["docker build -t menu:1 ~/menu"]
  quiz:
    ask: When does `npm install` run?
    options:
    - Each time a container starts
    - Once, while the image is built
    - Each time a node pulls the image
    answer: 1
    explain:
    - Only CMD runs then. The packages are already in the image.
    - RUN executes during the build, and its files become part of the image.
    - A pull only downloads files. It runs nothing.
- name: run
  file: menu/server.js
  text: |
    # Try it on your machine

    A mistake is easier to find before a cluster is involved. Start a container in the background (`-d`), and publish
    its port 3000 as port 8080 of your machine (`-p`):

    - `docker run -d --name menu -p 8080:3000 menu:1`{run}
    - `curl localhost:8080`{run}
    - `docker logs menu`{run}

    The response comes from `server.js`. The diagram doesn't change, because this container isn't in the cluster.

    Now see who runs the server, and what `COPY . .` has copied:

    - `docker exec menu whoami`{run}
    - `docker exec menu ls`{run}
  checks:
  - script: docker ps | grep -q ':8080->3000.* menu$'
    text: The container menu is published on port 8080
    why: No running container has that name and that port.
  - ran: curl
    succeeded: true
    text: You sent it a request
  hints:
  - {after: 60s, text: "If the name is already in use, remove that container first: `docker rm -f menu`{run}"}
  solution: ["docker run -d --name menu -p 8080:3000 menu:1", "curl localhost:8080"]
  accepted:
  - {change: drop action 1 -d, reason: The simulator leaves a server running in the background even without -d.}
- name: harden
  file: menu/Dockerfile
  text: |
    # Your turn: fix two problems

    The server runs as root, and anyone who gets the image can read `passwords.txt`.

    - A file named `.dockerignore` in the build context lists what `COPY` leaves out, one pattern per line.
    - The instruction `USER ID` sets the user for the instructions after it, and for the container. This base image
      has a user with the ID 1000.

    Build `menu:1` again, so that it runs as user 1000 and doesn't contain `passwords.txt`. To create a file, open it
    with `nano`.
  checks:
  - script: docker run menu:1 sh -c 'test -e server.js && test ! -e passwords.txt' && ! docker history --no-trunc menu:1 | grep -q 'rm .*passwords'
    text: menu:1 has the server, but not passwords.txt
    why: A layer of the last build still has that file.
  - script: test "$(docker run menu:1 id -u)" = 1000
    text: menu:1 runs as user 1000
    why: The last build runs as another user.
  hints:
  - {after: 90s, text: "An image doesn't change when you edit its sources. Did you build it again?"}
  - {after: 150s, text: "Write the file's name into `~/menu/.dockerignore`. Put `USER` after `RUN npm install`, which needs to write to `/app`."}
  - when: {script: "grep -q 'rm .*passwords' ~/menu/Dockerfile"}
    text: Deleting the file only hides it. The image also keeps the result of the earlier `COPY`, so don't copy it at all.
  solution:
  - echo passwords.txt > ~/menu/.dockerignore
  - sed -i '/^CMD/i USER 1000' ~/menu/Dockerfile
  - docker build -t menu:1 ~/menu
  alternatives:
  - ["sed -i 's|COPY . .|COPY package.json server.js ./|' ~/menu/Dockerfile", "echo USER node >> ~/menu/Dockerfile", "podman build -t menu:1 ~/menu"]
  wrong:
  - {run: "printf 'RUN rm passwords.txt\\nUSER 1000\\n' >> ~/menu/Dockerfile; docker build -t menu:1 ~/menu", hint: Deleting the file}
- name: cache
  file: menu/Dockerfile
  text: |
    # Use the layer cache

    Each `COPY` and `RUN` adds a **layer** to the image. A build reuses the layers of an earlier one, up to the first
    instruction whose text or files have changed. Change the code, and see which steps are `CACHED`:

    - `sed -i s/lentil/tomato/ ~/menu/server.js`{run}
    - `docker build -t menu:1 ~/menu`{run}

    `npm install` ran again, although it reads only `package.json`. In a large project, that takes minutes.

    Change the Dockerfile so that an edit to `server.js` no longer repeats `npm install`, and build `menu:1` with it.
  checks:
  - script: |
      echo '// edit' >> ~/menu/server.js && docker build -t edited ~/menu 2>&1 | grep -q 'CACHED.*npm' &&
      docker run edited sh -c 'test -d node_modules/express && grep -q "// edit" server.js'
    text: After an edit to server.js, npm install is cached
    why: The next build would install the packages again, or lack the code.
  - script: docker history --no-trunc menu:1 | grep -E 'COPY|ADD|RUN.*npm' | head -1 | grep -qE 'COPY|ADD'
    text: menu:1 adds the code after npm install
    why: It hasn't been built from such a Dockerfile yet.
  hints:
  - {after: 90s, text: "Which instruction before `npm install` depends on `server.js`? A Dockerfile can have more than one `COPY`."}
  - {after: 180s, text: "Copy only `package.json`, then install, then copy the rest."}
  - when: {script: "grep -iE '^(COPY|RUN)' ~/menu/Dockerfile | head -1 | grep -q npm"}
    text: The install now comes before any `COPY`, so it can't read `package.json`.
  solution:
  - |
    cat > ~/menu/Dockerfile <<EOF
    FROM node:22-alpine
    WORKDIR /app
    COPY package.json .
    RUN npm install
    COPY server.js .
    EXPOSE 3000
    USER 1000
    CMD ["node", "server.js"]
    EOF
  - docker build -t menu:1 ~/menu
  alternatives:
  - ["sed -i -e 's|^COPY.*|COPY package*.json ./|' -e '/^RUN/a COPY . .' ~/menu/Dockerfile", "docker build -t menu:1 ~/menu"]
  wrong:
  - {run: "sed -i -e /^COPY/d -e '/^RUN/a COPY . .' ~/menu/Dockerfile; docker build -t menu:1 ~/menu", hint: The install now comes}
  - {run: "sed -i -e 's|^COPY.*|COPY package.json .|' -e '/^RUN/a COPY . .' ~/menu/Dockerfile", rejected: true}
- name: break
  file: ""
  text: |
    # Deploy it, and see it fail

    The image works on your machine. Create a Deployment with it, and wait a few seconds:

    - `kubectl create deployment menu --image=menu:1 --replicas=2`{run}
    - `kubectl get pods`{run}

    Read the full name of the image in the error:

    - `kubectl events --types=Warning`{run}
  predict: {ask: "Which component asks for an image to be pulled?", pick: component, answer: kubelet}
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: menu}
      spec: {replicas: 2, template: {spec: {containers: [{image: "menu:1"}]}}}
    hold: 5s
    text: The menu Deployment asks for two replicas of menu:1
    why: The Deployment is missing, or has another image or replica count.
  hints:
  - {after: 60s, text: "Click the commands in order. The STATUS column shows ErrImagePull or ImagePullBackOff."}
  solution: ["kubectl create deployment menu --image=menu:1 --replicas=2"]
  quiz:
    ask: Where did the nodes look for `menu:1`?
    options:
    - On the machine where you ran kubectl
    - In etcd, through the API server
    - On Docker Hub, the default registry
    answer: 2
    explain:
    - kubectl sends only the image's name. Nodes can't see your machine's images.
    - etcd stores API objects, never images.
    - A name without a host stands for docker.io/library/menu:1, which doesn't exist.
- name: push
  file: ""
  view: {diagram: deployment, focus: deployment/menu}
  text: |
    # Your turn: push and serve it

    Nodes pull images from a **registry**, whose host is the first part of an image's name. `docker tag OLD NEW` gives
    an image another name, and `docker push NAME` uploads it. The simulated `registry.example.com` needs no login.

    - Publish your image as `registry.example.com/menu:1`.
    - Make the `menu` Deployment run it.
    - Create a Service named `menu` that forwards port 80 to the server.

    Then send a few requests. Each Pod answers with its own name:

    - `kubectl exec deploy/menu -- wget -qO- http://menu`{run}
  checks:
  - script: docker image inspect registry.example.com/menu:1 && docker pull registry.example.com/menu:1 && docker history registry.example.com/menu:1 | grep -q npm
    text: The registry has your image
    why: It hasn't been pushed under that name.
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: menu}
      spec: {template: {spec: {containers: [{image: "registry.example.com/menu:1"}]}}}
      status: {replicas: 2, updatedReplicas: 2, readyReplicas: 2}
    text: Two Pods run that image
    why: "Pods with that image: {updatedReplicas} of 2. Ready: {readyReplicas}."
  - request: {get: "http://menu/", times: 2}
    text: The menu Service responds
    why: "{good} of {times} requests succeeded."
  hints:
  - {after: 120s, text: "After the push, you need `kubectl set image` and `kubectl expose`. The container is named `menu`."}
  - when: {expect: {apiVersion: v1, kind: Service, metadata: {name: menu}, spec: {ports: [{targetPort: 80}]}}}
    text: Your Service forwards to port 80 on the Pods. Which port does `server.js` listen on? Kubernetes ignores `EXPOSE`.
  solution:
  - docker tag menu:1 registry.example.com/menu:1
  - docker push registry.example.com/menu:1
  - kubectl set image deployment/menu menu=registry.example.com/menu:1
  - kubectl expose deployment menu --port=80 --target-port=3000
  alternatives:
  - - docker build --push -t registry.example.com/menu:1 ~/menu
    - kubectl delete deployment menu
    - kubectl create deployment menu --image=registry.example.com/menu:1 --replicas=2
    - kubectl create service clusterip menu --tcp=80:3000
  wrong:
  - {run: kubectl expose deployment menu --port=80, hint: Your Service forwards}
next: |
  # Recap

  - A **Dockerfile** turns a base image and the files of a **build context** into an **image**.
  - `RUN` executes during the build, and `CMD` when a container starts.
  - Copy what changes least first, so that its **layers** stay cached.
  - Keep secrets out with `.dockerignore`, and set a numeric `USER`.
  - Nodes pull from a **registry**. On ErrImagePull, check the image's full name, and that you pushed it.

  The same files work with a real Docker and cluster. Orrery runs JavaScript and shell scripts, but no other languages.

  In the documentation:

  - [Images](https://kubernetes.io/docs/concepts/containers/images/)
  - [Dockerfile reference](https://docs.docker.com/reference/dockerfile/)
