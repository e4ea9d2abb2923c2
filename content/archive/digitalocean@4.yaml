apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: digitalocean
  title: "Changing cloud providers: from AWS to DigitalOcean"
  minutes: 12
  concepts: [Cloud provider, LoadBalancer, Annotation, CSI]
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
glossary:
  annotation: A key-value pair in an object's metadata that tools and controllers read, and that selectors ignore.
  CSI: The Container Storage Interface, through which storage drivers provide volumes to Kubernetes.
  cluster IP: The virtual IP address of a Service, reachable only inside the cluster.
files:
  web-service.yaml: |
    apiVersion: v1
    kind: Service
    metadata:
      name: web
      annotations:
        service.beta.kubernetes.io/aws-load-balancer-internal: "true"
    spec:
      type: LoadBalancer
      selector:
        app: web
      ports:
      - port: 80
  uploads.yaml: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: uploads
    spec:
      storageClassName: gp3
      accessModes: [ReadWriteOnce]
      resources:
        requests:
          storage: 5Gi
steps:
- name: balancer
  text: |
    # Same manifest, different provider

    Your team is moving from AWS to DigitalOcean. The Kubernetes API is the same on every cloud provider, so most
    manifests need no change. This lesson is about the lines that do. Here's the Service that you used on AWS:

    ```yaml
    apiVersion: v1
    kind: Service
    metadata:
      name: web
      annotations:
        service.beta.kubernetes.io/aws-load-balancer-internal: "true" # (1)
    spec:
      type: LoadBalancer # (2)
      selector:
        app: web
      ports:
      - port: 80
    ```

    1. An **annotation** for one provider. On AWS, this one keeps the load balancer off the internet.
    2. A standard field, which each provider implements with its own load balancer.

    Apply it unchanged:

    - `kubectl apply -f web-service.yaml`{run}
    - `kubectl get service web --watch`{run}

    Provisioning takes a minute or two, so speed up the clock. AWS reported a hostname, but here you get an IP address.
    Try it with `curl`, which connects from outside the cluster.
  predict: {ask: "Which component is different software here than on AWS?", pick: part, answer: cloud-controller-manager}
  checks:
  - expect: {apiVersion: v1, kind: Service, metadata: {name: web}, status: {loadBalancer: {ingress: [{}]}}}
    text: web has an external IP address
    why: No external IP address has been assigned yet.
  hints:
  - when: {expect: {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {type: LoadBalancer}}}
    text: "SyncLoadBalancerFailed warnings are normal while DigitalOcean is provisioning: `kubectl events --for service/web`{run}"
  - {after: 60s, text: "Apply the file as it is, including the AWS annotation."}
  solution: [kubectl apply -f web-service.yaml]
  quiz:
    ask: What did DigitalOcean's cloud controller manager do with the AWS annotation?
    options:
    - It ignored it, so the load balancer is public.
    - It translated it, so the load balancer is private.
    - It reported it as an error in the Service's events.
    answer: 0
    explain:
    - Each controller reads only its own annotations, so a migration can silently expose a private Service.
    - Annotations aren't standardized, and no component translates them.
    - An unknown annotation is just metadata and causes no warning.
- name: annotation
  view: {diagram: inside-cloud}
  text: |
    # Your turn: use this provider's annotation

    DigitalOcean's cloud controller manager has annotations of its own. With
    `service.beta.kubernetes.io/do-loadbalancer-hostname`, it reports a hostname of your choice instead of the IP address.
    In the diagram, that's the fourth message: the controller writes the address to the Service's status.

    Change the Service so that its EXTERNAL-IP column shows `shop.example`, and remove the AWS annotation. You can open the
    manifest with `nano web-service.yaml`{run}.

    The annotation doesn't create a DNS record. On a real cluster, you'd point the name at the IP address yourself.
  checks:
  - expect: {apiVersion: v1, kind: Service, metadata: {name: web}, status: {loadBalancer: {ingress: [{hostname: shop.example}]}}}
    text: The external address is shop.example
    why: The Service doesn't report that hostname yet.
  - expect:
      apiVersion: v1
      kind: Service
      metadata: {name: web, annotations: {service.beta.kubernetes.io/aws-load-balancer-internal: null}}
    text: The AWS annotation is gone
    why: The Service still has it.
  - expect: {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
    keep: true
    text: The Service keeps its selector and port
  hints:
  - {after: 60s, text: "Where in the manifest is the AWS option? The new one belongs in the same place."}
  - {after: 120s, text: "Under `metadata.annotations`, replace the AWS line with the new key and the value `shop.example`."}
  - when: {expect: {apiVersion: v1, kind: Service, metadata: {name: web, labels: {service.beta.kubernetes.io/do-loadbalancer-hostname: shop.example}}}}
    text: You set a label. The controller reads only annotations.
  solution:
  - apply: |
      apiVersion: v1
      kind: Service
      metadata:
        name: web
        annotations:
          service.beta.kubernetes.io/do-loadbalancer-hostname: shop.example
      spec:
        type: LoadBalancer
        selector:
          app: web
        ports:
        - port: 80
  alternatives:
  - [kubectl annotate service web service.beta.kubernetes.io/do-loadbalancer-hostname=shop.example service.beta.kubernetes.io/aws-load-balancer-internal-]
  wrong:
  - {run: kubectl label service web service.beta.kubernetes.io/do-loadbalancer-hostname=shop.example, hint: You set a label}
- name: diagnose
  hideDiagnosis: true
  text: |
    # Diagnose: the volume that never arrives

    Volumes don't come from the cloud controller manager. Each provider ships a driver for **CSI**, the Container Storage
    Interface. This PersistentVolumeClaim worked on AWS, but here it stays Pending:

    - `kubectl apply -f uploads.yaml`{run}
    - `kubectl get pvc`{run}

    Find the cause, and get a 5Gi claim named `uploads` to the status Bound.
  checks:
  - expect:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: uploads}
      spec: {resources: {requests: {storage: 5Gi}}}
      status: {phase: Bound}
    text: The uploads claim is Bound
    why: There is no bound 5Gi claim named uploads.
  hints:
  - {after: 60s, text: "What do the claim's events say? `kubectl describe pvc uploads`{run}"}
  - {after: 120s, text: "Compare the manifest with what this cluster offers: `kubectl get storageclasses`{run}"}
  - when: {expect: {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: uploads}, spec: {storageClassName: gp3}, status: {phase: Pending}}}
    after: 150s
    text: "You can't change `storageClassName` on an existing claim. Delete the claim, fix or remove the field, and apply again."
  solution:
  - kubectl delete pvc uploads --ignore-not-found
  - apply: |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: uploads
      spec:
        storageClassName: do-block-storage
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 5Gi
  alternatives:
  - [kubectl apply -f uploads.yaml, kubectl delete pvc uploads, "sed /storageClassName/d uploads.yaml | kubectl apply -f -"]
  wrong:
  - {run: "kubectl apply -f uploads.yaml; sed s/gp3/do-block-storage/ uploads.yaml | kubectl apply -f -", hint: You can't change}
  quiz:
    ask: How do you write a claim that works on both providers?
    options:
    - Set storageClassName to an empty string.
    - Leave out the storageClassName field entirely.
    - List both classes in storageClassName.
    answer: 1
    explain:
    - An empty string turns off dynamic provisioning for the claim.
    - The claim then gets the cluster's default StorageClass, if there is one.
    - The field takes exactly one name.
- name: inside
  view: {diagram: inside-cloud}
  text: |
    # Your turn: take web off the internet

    `web` was never meant to be public, and only other Pods use it. Release the load balancer, but keep the Service, so
    that its DNS name and **cluster IP** stay the same.
  checks:
  - expect: {apiVersion: v1, kind: Service, metadata: {name: web, finalizers: null}, spec: {type: ClusterIP}}
    text: web is internal and has no load balancer
    why: The Service is still exposed outside the cluster.
  - expect:
      apiVersion: v1
      kind: Service
      metadata: {name: web, $original: true}
      spec: {selector: {app: web}, ports: [{port: 80}]}
    keep: true
    text: The same Service still routes to the web Pods
    why: The Service was recreated, or its selector or port has changed.
  hints:
  - {after: 60s, text: "Which field made the controller create the load balancer?"}
  - {after: 120s, text: "Set `spec.type` to the default type. The events then show the load balancer being deleted."}
  - when: {expect: {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {type: NodePort}}}
    text: A NodePort Service has no load balancer, but it's still open on every node's IP address.
  solution:
  - apply: |
      apiVersion: v1
      kind: Service
      metadata:
        name: web
      spec:
        type: ClusterIP
        selector:
          app: web
        ports:
        - port: 80
  alternatives:
  - ["kubectl patch service web -p '{\"spec\":{\"type\":\"ClusterIP\"}}'"]
  failed:
    when: {history: {event: Deleted, kind: Service, name: web}}
    text: The Service was deleted, so its clients lost its DNS name and cluster IP. Change the Service instead.
  wrong:
  - {run: kubectl delete service web --wait=false, failed: true}
  - {run: "kubectl patch service web -p '{\"spec\":{\"type\":\"NodePort\"}}'", hint: A NodePort Service}
  - {run: kubectl delete service web; kubectl expose deployment web --port=80, rejected: true}
next: |
  # Recap

  Kinds and standard fields are portable. Each cloud provider supplies its own cloud controller manager and **CSI** driver.
  Before a migration, search your manifests for:

  1. Load balancer annotations, which other providers silently ignore.
  2. StorageClass names. The data in your volumes has to be copied separately, too.
  3. Node selectors that name an instance type, region or zone.
  4. DNS records, which may need an IP address instead of a hostname.

  In the Kubernetes documentation:

  - [Service type LoadBalancer](https://kubernetes.io/docs/concepts/services-networking/service/#loadbalancer)
  - [Annotations](https://kubernetes.io/docs/concepts/overview/working-with-objects/annotations/)
  - [Storage Classes](https://kubernetes.io/docs/concepts/storage/storage-classes/)
