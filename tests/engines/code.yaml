# An Express server, and a controller that copies the server's answer for each labeled ConfigMap into an annotation.
# The trace hash covers those annotations, and so the guest's clock, random numbers, floating point and stack depth.
apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: code, title: A server and a controller}
cluster: {nodes: 2}
seed: 3
timeline:
- {at: 1s, run: "kubectl create role editor --verb=watch,patch --resource=configmaps"}
- {at: 1s, run: "kubectl create rolebinding editor --role=editor --serviceaccount=default:default"}
- {at: 1s, run: kubectl expose pod server --port=80}
# The server takes four seconds, so this request is pending from 40s to 44s.
- {at: 40s, run: kubectl create configmap first && kubectl label configmap first order=yes}
manifests: |
  apiVersion: v1
  kind: ConfigMap
  metadata: {name: code}
  data:
    server.js: |
      const depth = (level) => { try { return depth(level + 1); } catch { return level; } };
      const failure = (action) => { try { action(); } catch (error) { return error.name; } };
      let count = 0;

      require("express")().get("/", async (request, response) => {
        const number = ++count;
        await new Promise((resolve) => setTimeout(resolve, 4000));
        response.json({
          number,
          depth: depth(0),
          nested: failure(() => JSON.parse("[".repeat(20000))),
          nan: [...new Uint8Array(Float64Array.of(Math.sqrt(-number)).buffer)],
          random: Math.sin(Math.random()),
          now: Date.now(),
        });
      }).listen(80);
    controller.js: |
      const token = require("fs").readFileSync("/var/run/secrets/kubernetes.io/serviceaccount/token", "utf8");
      const headers = { Authorization: `Bearer ${token}`, "Content-Type": "application/merge-patch+json" };
      const url = `https://${process.env.KUBERNETES_SERVICE_HOST}/api/v1/namespaces/default/configmaps`;

      require("https").get(`${url}?watch=true&labelSelector=order`, { headers }, (input) => {
        require("readline").createInterface({ input }).on("line", async (line) => {
          const { type, object } = JSON.parse(line);
          if (type !== "ADDED") return;

          const answer = await (await fetch("http://server/")).text();
          const body = JSON.stringify({ metadata: { annotations: { answer } } });
          await fetch(`${url}/${object.metadata.name}`, { method: "PATCH", headers, body });
        });
      });
  ---
  apiVersion: v1
  kind: Pod
  metadata: {name: server, labels: {app: server}}
  spec:
    containers:
    - name: server
      image: node:20-alpine
      workingDir: /srv
      command: [sh, -c, cp /code/server.js . && npm install express@4 && exec node server.js]
      volumeMounts: [{name: code, mountPath: /code}]
    volumes: [{name: code, configMap: {name: code}}]
  ---
  apiVersion: v1
  kind: Pod
  metadata: {name: controller}
  spec:
    containers:
    - name: controller
      image: node:20-alpine
      command: [node, /code/controller.js]
      env: [{name: NODE_EXTRA_CA_CERTS, value: /var/run/secrets/kubernetes.io/serviceaccount/ca.crt}]
      volumeMounts: [{name: code, mountPath: /code}]
    volumes: [{name: code, configMap: {name: code}}]
