apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: digitalocean
  title: The same at DigitalOcean
  minutes: 6
  concepts: [Cloud provider, LoadBalancer, Annotation]
cluster: {nodes: 2, provider: digitalocean, addons: [dns]}
seed: 8
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: web
  spec:
    replicas: 2
    selector:
      matchLabels: {app: web}
    template:
      metadata:
        labels: {app: web}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: nginx
          image: nginx:1.27
view: {diagram: cluster}
steps:
- name: balancer
  text: |
    # The same wish, another provider

    Web has moved from AWS to DigitalOcean. The nodes say what machines they are:

    - `kubectl get nodes -L node.kubernetes.io/instance-type,topology.kubernetes.io/region`{run}

    Ask for a load balancer, with the very line that you used at AWS:

    - `kubectl expose deployment web --port=80 --type=LoadBalancer`{run}
    - `kubectl get service web`{run}

    It takes a minute or two. AWS gave you a name. Here you get a number.
  predict: {ask: "One part of Kubernetes is another program here than at AWS. Select it.", pick: part, answer: cloud-controller-manager}
  checks:
  - expect: {apiVersion: v1, kind: Service, metadata: {name: web}, status: {loadBalancer: {ingress: [{}]}}}
    text: The Service web has an address outside
    why: There is no address yet.
  hints:
  - when: {expect: {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {type: LoadBalancer}}}
    text: "The provider is at work, and says so: `kubectl events --for service/web`{run}"
  - {after: 60s, text: "`kubectl expose deployment web --port=80 --type=LoadBalancer`{run}"}
  solution: [kubectl expose deployment web --port=80 --type=LoadBalancer]
- name: annotation
  text: |
    # Say what only this provider understands

    A Service has fields for what all providers can do. Everything else is said in **annotations**, and each provider
    reads its own. This one makes DigitalOcean's controller report a name of yours in place of the number:

    - `kubectl annotate service web service.beta.kubernetes.io/do-loadbalancer-hostname=shop.example`{run}
    - `kubectl get service web`{run}

    That the name leads to the number is for you to set up, in DNS.
  checks:
  - expect: {apiVersion: v1, kind: Service, metadata: {name: web}, status: {loadBalancer: {ingress: [{hostname: shop.example}]}}}
    text: The address is shop.example
    why: It is still a number.
  hints:
  - {after: 60s, text: "`kubectl annotate service web service.beta.kubernetes.io/do-loadbalancer-hostname=shop.example`{run}"}
  solution: [kubectl annotate service web service.beta.kubernetes.io/do-loadbalancer-hostname=shop.example]
  quiz:
    ask: A Service from AWS has an annotation that keeps its load balancer private. What happens with it here?
    options:
    - The API server refuses the Service.
    - Nobody reads the annotation, and the load balancer is public.
    - It is translated for DigitalOcean.
    answer: 1
- name: inside
  text: |
    # Keep the Service, give back the balancer

    A load balancer costs money here, too. Another type is enough to have it deleted:

    - `kubectl patch service web -p '{"spec":{"type":"ClusterIP"}}'`{run}
    - `kubectl events --for service/web`{run}
  checks:
  - expect: {apiVersion: v1, kind: Service, metadata: {name: web, finalizers: null}, spec: {type: ClusterIP}}
    text: The Service web has no load balancer any more
    why: It is not yet a Service for the inside only.
  hints:
  - when: {expect: {apiVersion: v1, kind: Service, metadata: {name: web}}, atLeast: 0, atMost: 0}
    text: "Now other pods cannot find web either. Make the Service anew: `kubectl expose deployment web --port=80`{run}"
  - {after: 60s, text: "Run the first line above."}
  solution: ["kubectl patch service web -p '{\"spec\":{\"type\":\"ClusterIP\"}}'"]
  wrong:
  - {run: kubectl delete service web --wait=false, hint: Now other pods}
next: "Disks come from the provider, too. See what they are called here: `kubectl get storageclasses`{run}"
