//! Tests of contexts, users, permissions and example URLs.

use crate::world::check;

#[test]
fn contexts_hold_namespaces_and_users() {
    check(
        r#"
$ kubectl config get-contexts
CURRENT   NAME     CLUSTER   AUTHINFO           NAMESPACE
*         orrery   orrery    kubernetes-admin
$ kubectl config set-context --current --namespace=shop
Context "orrery" modified.
$ kubectl config set-context dev --cluster=orrery --user=ann --namespace=dev
Context "dev" created.
$ kubectl config use-context dev
Switched to context "dev".
$ kubectl config get-contexts
CURRENT   NAME     CLUSTER   AUTHINFO           NAMESPACE
          orrery   orrery    kubernetes-admin   shop
*         dev      orrery    ann                dev
$ kubectl get pods --user=kubernetes-admin
No resources found in dev namespace.
$ kubectl get pods --context=orrery
No resources found in shop namespace.
$ kubectl config rename-context dev test
Context "dev" renamed to "test".
$ kubectl config current-context
test
$ kubectl config use-context nope
error: no context exists with the name: "nope"
(exit 1)
$ kubectl config view --minify -o jsonpath={..namespace}
dev"#,
    );
}

#[test]
fn impersonation_uses_the_target_permissions() {
    check(
        r#"
$ kubectl create serviceaccount robot
serviceaccount/robot created
$ kubectl create role look --verb=get,list --resource=pods
role.rbac.authorization.k8s.io/look created
$ kubectl create rolebinding look --role=look --serviceaccount=default:robot
rolebinding.rbac.authorization.k8s.io/look created
$ kubectl auth can-i get pods --as=system:serviceaccount:default:robot
yes
$ kubectl auth can-i delete pods --as=system:serviceaccount:default:robot
no
(exit 1)
$ kubectl auth whoami --as=ann --as-group=team
ATTRIBUTE   VALUE
Username    ann
Groups      [team system:authenticated]
$ kubectl get pods --as-group=team
error: requesting uid, groups or user-extra for kubernetes-admin without impersonating a user
(exit 1)
$ kubectl set subject rolebinding look --user=kim
rolebinding.rbac.authorization.k8s.io/look subjects updated
$ kubectl get rolebinding look -o jsonpath={.subjects[*].name}
robot kim"#,
    );
}

#[test]
fn records_last_applied_and_change_cause() {
    check(
        r#"
$ kubectl apply -f - <<EOF
apiVersion: v1
kind: ConfigMapList
items:
- metadata: {name: east}
- metadata: {name: west}
EOF
configmap/east created
configmap/west created
$ kubectl apply view-last-applied configmap east
apiVersion: v1
kind: ConfigMap
metadata:
  annotations: {}
  name: east
  namespace: default
$ kubectl create deployment web --image=nginx:1.27
deployment.apps/web created
$ kubectl set image deployment/web nginx=nginx:1.28 --record
Flag --record has been deprecated, --record will be removed in the future
deployment.apps/web image updated
$ kubectl get deploy web -o jsonpath={.metadata.annotations}
{"kubernetes.io/change-cause":"kubectl set image deployment/web nginx=nginx:1.28 --record=true"}
$ kubectl apply -f https://k8s.io/examples/pods/simple-pod.yaml
pod/nginx created
$ kubectl apply -f https://example.com/pod.yaml
error: unable to read URL "https://example.com/pod.yaml": there is no internet access here
(exit 1)"#,
    );
}

#[test]
fn missing_or_invalid_credentials_never_grant_admin() {
    check(
        r#"
$ kubectl get pods --token=
Error from server (Forbidden): pods is forbidden: User "system:anonymous" cannot list resource "pods" in API group "" in the namespace "default"
(exit 1)
$ kubectl get pods --user=ann
error: auth info "ann" does not exist
(exit 1)
$ kubectl config set-credentials ann
User "ann" set.
$ kubectl get pods --user=ann
Error from server (Forbidden): pods is forbidden: User "system:anonymous" cannot list resource "pods" in API group "" in the namespace "default"
(exit 1)
$ kubectl get pods --token=garbage
error: You must be logged in to the server (Unauthorized)
(exit 1)"#,
    );
}
