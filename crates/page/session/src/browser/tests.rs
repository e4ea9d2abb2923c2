//! Tests the Browser tab through the page's protocol, mostly with the demo application.

use base::BTreeSet;
use protocol::{
    BrowserCommand, Clock, Command, EXTERNAL_CLIENT, LinkCommand, Message, Speed, Start,
    TimeCommand, UserAction, WebPage,
};

use crate::tests::page::{Page, running};

impl Page {
    fn browse(&mut self, command: BrowserCommand) -> Option<WebPage> {
        self.host.handle(protocol::Command::Browser(command), &|| 0.0, &|| 0.0);
        self.host.take().into_iter().find_map(|message| match message {
            Message::WebPage(page) => Some(*page),
            _ => None,
        })
    }

    fn visit(&mut self, url: &str) -> WebPage {
        self.browse(BrowserCommand::Open(url.into())).expect("a URL always gives a page")
    }

    /// Auto-reloads until the status, cause and body contain every text in `want`.
    #[track_caller]
    fn assert_shows(&mut self, want: &[&str]) {
        let mut text = String::new();
        for _ in 0..300 {
            self.pass(50.0);
            let Some(page) = self.browse(BrowserCommand::Refresh) else { continue };
            text = format!("{} {} {}", page.status, page.cause, page.body.unwrap_or_default());
            if want.iter().all(|want| text.contains(want)) {
                return;
            }
        }
        panic!("{want:?} never appeared in:\n{text}");
    }

    fn log_len(&self) -> usize {
        self.host.run().unwrap().cluster().log().len()
    }
}

fn fast() -> Page {
    let mut page = running();
    page.send(Command::Clock(Clock::Speed(Speed::Times(16.0))));
    page
}

fn cafe() -> Page {
    let mut page = fast();
    page.finish("kubectl apply -f https://orrery.example/orbit-cafe.yaml");
    page.visit("cafe.example");
    page.assert_shows(&["200 OK", "Orders: <b>0</b>"]);
    page
}

/// Runs `line` on the default cluster, and checks what the Browser tab then shows for `url`.
#[track_caller]
fn check(line: &str, url: &str, want: &[&str]) {
    let mut page = fast();
    page.finish(line);
    page.visit(url);
    page.assert_shows(want);
}

#[test]
fn a_proxy_that_hasnt_read_its_corrected_configuration_is_named_as_such() {
    let configure = |address: &str| {
        format!(
            "kubectl create configmap edge --dry-run=client -o yaml --from-literal=default.conf=\
             'server {{ location / {{ proxy_pass http://{address}; }} }}' | kubectl apply -f -"
        )
    };
    let pod = "{apiVersion: v1, kind: Pod, metadata: {name: edge, labels: {app: edge}}, spec: \
        {volumes: [{name: site, configMap: {name: edge}}], containers: [{name: nginx, image: nginx, \
        volumeMounts: [{name: site, mountPath: /etc/nginx/conf.d}]}]}}";
    let lines = [
        configure("web:8080"),
        format!("echo '{pod}' | kubectl apply -f -"),
        "kubectl expose pod edge --port=80; kubectl wait --for=condition=Ready pod/edge".into(),
        configure("web"),
    ];
    check(&lines.join("; "), "edge", &["504", "ConfigMap edge has changed since the server read"]);
}

#[test]
fn a_service_name_is_requested_from_a_client_pod() {
    let shown = running().visit("web");
    assert_eq!((&*shown.url, &*shown.status, shown.is_html), ("http://web/", "200 OK", true));
    assert!(shown.client.starts_with("Pod client-"), "{shown:?}");
    assert!(shown.pod.unwrap().starts_with("pod/default/web-") && shown.detail.contains("node-"));
}

#[test]
fn the_empty_tab_suggests_a_service_that_exists() {
    let mut page = fast();
    let mut check = |line: &str, want: Option<&str>| {
        page.finish(line);
        page.host.handle(protocol::Command::Browser(BrowserCommand::Refresh), &|| 0.0, &|| 0.0);
        assert!(
            page.host.take().contains(&Message::SuggestedUrl(want.map(String::from))),
            "{line}"
        );
    };
    check("kubectl create service clusterip mongo --tcp=27017", Some("http://web"));
    check("kubectl create service nodeport shop --tcp=3000", Some("http://shop:3000"));
    check("kubectl delete service mongo shop web", None);
}

#[test]
fn errors_name_their_cause() {
    let no_pods = "kubectl scale deployment web client --replicas=0";
    check(no_pods, "web", &["refused", "Service web has no ready endpoints"]);
    check("true", "web:81", &["doesn't forward port 81"]);
    check("true", "wbe", &["Host not found", "Cluster DNS has no address for wbe"]);
    check("true", "shop.example", &["No Ingress or Gateway has the host shop.example"]);
    let wrong_port = "kubectl expose deployment web --name=other --port=80 --target-port=81";
    check(wrong_port, "other", &["isn't listening on port 81"]);
    let ingress = "kubectl create ingress shop --rule=shop.example/cart=cart:80";
    check(ingress, "shop.example", &["404", "no rule for host shop.example and path /"]);
    check(ingress, "shop.example/cart", &["503", "Service cart doesn't exist"]);
    let policy = "kubectl apply -f - <<EOF\napiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\n\
        metadata: {name: closed}\nspec: {podSelector: {matchLabels: {app: web}}}\nEOF";
    check(policy, "web", &["timed out", "NetworkPolicy default/closed"]);
}

#[test]
fn a_pod_that_answers_itself_names_the_policy_that_this_bypasses() {
    let mut page = fast();
    page.finish("kubectl delete deployment client; kubectl scale deployment web --replicas=1");
    page.finish("kubectl wait --for=delete pod -l app=client; sleep 10");
    assert_eq!(page.visit("web").cause, "");

    for (spec, is_bypassed) in [
        ("{podSelector: {}}", true),
        ("{podSelector: {matchLabels: {app: other}}}", false),
        ("{podSelector: {}, policyTypes: [Egress], egress: [{}]}", false),
    ] {
        page.finish(&format!(
            "kubectl apply -f - <<EOF\napiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\n\
             metadata: {{name: closed}}\nspec: {spec}\nEOF"
        ));
        let shown = page.visit("web");
        assert!(shown.ok, "{shown:?}");
        assert_eq!(shown.cause.contains("To test NetworkPolicy closed"), is_bypassed, "{spec}");
    }
}

/// Returns a cluster with the Service `moved`, whose nginx has these `location` blocks.
fn redirecting(locations: &str) -> Page {
    let mut page = fast();
    page.finish(&format!(
        "kubectl create configmap moved --from-literal=default.conf='server {{ listen 80; {locations} }}'"
    ));
    page.finish(
        "echo '{apiVersion: v1, kind: Pod, metadata: {name: moved, labels: {app: moved}}, spec: {\
         volumes: [{name: conf, configMap: {name: moved}}], containers: [{name: nginx, image: nginx, \
         volumeMounts: [{name: conf, mountPath: /etc/nginx/conf.d}]}]}}' | kubectl apply -f -",
    );
    page.finish("kubectl expose pod moved --port=80; kubectl wait --for=condition=Ready pod/moved");
    page.pass(500.0);
    page
}

#[test]
fn a_redirect_leads_to_its_final_address() {
    let mut page =
        redirecting("location /old { return 301 /new; } location /new { return 200 here; }");
    let first = page.visit("moved/old");
    assert_eq!((&*first.url, &*first.status), ("http://moved/new", "200 OK"));

    let second = page.visit("moved/old");
    assert_eq!((second.url, second.navigations), (first.url, first.navigations + 1));
}

#[test]
fn redirects_that_do_not_end_are_named() {
    let hop = |(from, to)| format!("location /{from} {{ return 302 /{to}; }} ");
    let hops = "ab1234567".chars().zip("ba2345678".chars());
    let mut page = redirecting(&hops.map(hop).collect::<String>());

    let looping = page.visit("moved/a");
    assert_eq!((&*looping.url, &*looping.status), ("http://moved/a", "Redirect loop"));
    assert!(looping.cause.ends_with(": http://moved/a → http://moved/b → http://moved/a"));
    assert!(!looping.ok && looping.body.is_none());

    let long = page.visit("moved/1");
    assert_eq!((&*long.url, &*long.status), ("http://moved/1", "Too many redirects"));
    assert_eq!(page.visit("moved/3").url, "http://moved/8");
}

#[test]
fn the_chosen_client_is_used_until_it_is_gone() {
    let mut page = fast();
    let client = page.visit("web").clients[0].key.clone();
    let outside = page.browse(BrowserCommand::Client(EXTERNAL_CLIENT.into())).unwrap();
    assert!(outside.cause.contains("only inside the cluster"), "{outside:?}");
    assert!(page.browse(BrowserCommand::Client(client)).unwrap().ok);
    page.finish("kubectl delete deployment client");
    page.assert_shows(&["is no longer running"]);
}

#[test]
fn a_forwarded_port_is_on_localhost() {
    let mut page = fast();
    page.run("kubectl port-forward service/web 8080:80");
    page.visit("localhost:8080");
    page.assert_shows(&["200 OK", "Welcome to nginx"]);
}

#[test]
fn the_hosts_file_and_published_ports_of_a_new_cluster_apply() {
    let mut page = fast();
    page.finish("k3d cluster create class -p 8080:30080@server:0");
    page.finish(
        "kubectl run site --image=nginx -l app=site; echo '127.0.0.1 site.lan' >> /etc/hosts; \
         kubectl create service nodeport site --tcp=80 --node-port=30080",
    );
    page.visit("site.lan:8080");
    page.assert_shows(&["200 OK", "Welcome to nginx"]);
    assert!(page.visit("k3d-class-server-0:30080").ok);
    assert!(page.visit("localhost:30080").status.contains("refused"));
}

#[test]
fn auto_reload_reaches_every_pod_and_changes_nothing() {
    let mut page = cafe();
    page.finish("kubectl rollout status deployment cafe");
    for url in ["cafe", "cafe.example"] {
        page.visit(url);
        let (logged, mut pods) = (page.log_len(), BTreeSet::new());
        for _ in 0..20 {
            page.pass(20.0);
            pods.extend(page.browse(BrowserCommand::Refresh).and_then(|shown| shown.pod));
        }
        assert_eq!((pods.len(), page.log_len()), (3, logged), "{url}");
    }
    page.visit("/order");
    page.finish("kubectl scale deployment cafe --replicas=4");
    page.assert_shows(&["Orders: <b>1</b>"]);
    page.send(Command::Share { from_start: false });
    let mut guest = Page::open(Start::Share(page.fragment.clone()));
    guest.until("the replay", |page| page.repeated.is_some());
    assert_eq!(guest.repeated.take().unwrap().1, Some(true));
    assert!(guest.visit("cafe").body.unwrap().contains("Orders: <b>1</b>"));
}

#[test]
fn a_rollout_and_a_configmap_change_are_visible() {
    let mut page = cafe();
    assert!(page.visit("/").styles.contains(".order{"));
    page.finish("kubectl set image deployment/cafe web=orbit-cafe/web:2.0");
    page.assert_shows(&["Now open all night.", "--bg:#1b2144"]);
    page.finish("kubectl rollout status deployment cafe");
    let data = r#"{"data":{"greeting":"<i>Hi</i>","theme":"mint","notice":"Closed today"}}"#;
    page.finish(&format!("kubectl patch configmap cafe -p '{data}'"));
    page.assert_shows(&["Closed today", "Now open all night."]);
    page.finish("kubectl rollout restart deployment cafe");
    page.assert_shows(&["&lt;i&gt;Hi&lt;/i&gt;", "--bg:#dcf3e6"]);
}

#[test]
fn orders_survive_the_database_pod_but_not_its_volume() {
    let mut page = cafe();
    assert_eq!(page.visit("/order").url, "http://cafe.example/");
    page.finish("kubectl scale statefulset cafe-db --replicas=0");
    page.assert_shows(&[
        "503",
        "can't take orders",
        "cafe-db:5432 failed",
        "Service cafe-db has no ready",
    ]);
    page.finish("kubectl scale statefulset cafe-db --replicas=1");
    page.assert_shows(&["Orders: <b>1</b>"]);
    page.finish(
        "kubectl scale statefulset cafe-db --replicas=0; kubectl delete pvc data-cafe-db-0",
    );
    // The kubelet caches a claim for a minute, and would mount the deleted volume again.
    page.finish("sleep 70; kubectl scale statefulset cafe-db --replicas=1");
    page.assert_shows(&["Orders: <b>0</b>"]);
    page.finish("kubectl set env deployment/cafe-api DB_PASSWORD=decaf");
    page.assert_shows(&["503", "password authentication failed"]);
}

#[test]
fn a_call_cycle_ends() {
    let mut page = cafe();
    page.finish("kubectl set env deployment/cafe 'API_URL=http://cafe/?'");
    page.finish("kubectl rollout status deployment cafe");
    page.assert_shows(&["503", "can't take orders"]);
}

#[test]
fn a_known_application_fails_with_its_dependency() {
    let mut page = fast();
    page.finish(
        "kubectl run front --image=microservices-demo/frontend --port=8080 --expose \
         --env=PRODUCT_CATALOG_SERVICE_ADDR=catalog:3550; kubectl create service clusterip catalog --tcp=3550",
    );
    page.visit("front:8080");
    page.assert_shows(&[
        "500",
        "could not retrieve products",
        "Service catalog has no ready endpoints",
    ]);
    page.finish(
        "kubectl create deployment catalog --image=microservices-demo/productcatalogservice",
    );
    page.assert_shows(&["200 OK", "Hot Products"]);
}

#[test]
fn the_inspector_opens_services_and_ingress_rules_and_curl_resolves_their_hosts() {
    let mut page = fast();
    page.finish(
        "kubectl create ingress shop --rule='*.shop.dev/=web:80' --rule=book.local/=web:80",
    );
    let mut urls = |key: &str| {
        page.send(Command::Inspect(Some(key.into())));
        page.until(key, |page| page.inspection.as_ref().is_some_and(|seen| seen.key == key));
        let actions = page.inspection.take().unwrap().actions.into_iter();
        let open = |deed| if let UserAction::Open(url) = deed { Some(url) } else { None };
        actions.filter_map(|action| open(action.deed)).collect::<Vec<_>>()
    };
    assert_eq!(urls("service/default/web"), ["http://web"]);
    assert_eq!(urls("ingress/default/shop"), ["http://www.shop.dev/", "http://book.local/"]);
    page.finish("curl -s book.local www.shop.dev | grep -c '<h1>Welcome to nginx'");
    assert_eq!(page.terminal.trim(), "2");
}

#[test]
fn a_page_from_guest_code_loads_and_reloads() {
    guest_native::install();
    let line = "kubectl run late --image=node:20-alpine --port=80 --expose -- node -e \
        'http.createServer((_, response) => setTimeout(() => response.end(`sum ${1 + 2}`), 800)).listen(80)'";
    let mut page = fast();
    page.finish(line);
    page.visit("late");
    page.assert_shows(&["200 OK", "sum 3"]);
    assert_eq!(page.visit("late").body.as_deref(), Some("sum 3"));
}

#[test]
fn an_error_from_guest_code_is_a_failed_request_until_one_succeeds() {
    guest_native::install();
    let line = "kubectl run late --image=node:20-alpine --port=80 --expose -- node -e \
        'http.createServer((request, response) => setTimeout(() => \
        response.writeHead(request.url == `/` ? 200 : 502).end(), 800)).listen(80)'";
    let mut page = fast();
    page.finish(line);
    page.visit("late");
    page.assert_shows(&["200 OK"]);

    let has_failure = |page: &Page| {
        let mut failures = page.host.run().unwrap().cluster().failed_requests();
        failures.any(|it| !it.is_over && it.trace.http().is_some_and(|it| it.status == 502))
    };
    page.visit("late/broken");
    page.until("the failure is known", has_failure);
    page.visit("http://late/");
    page.until("the failure is over", |page| !has_failure(page));
}

#[test]
fn a_link_opens_the_senders_last_page_from_the_same_client() {
    let mut sender = running();
    let first = sender.visit("http://web");
    sender.browse(BrowserCommand::Client(EXTERNAL_CLIENT.into()));
    let seen = sender.visit("http://web/menu");
    sender.send(Command::Share { from_start: false });

    let mut recipient = Page::open(Start::Share(sender.fragment.clone()));
    recipient.until("the run has opened", |page| !page.host.is_opening());
    let page = recipient.browse(BrowserCommand::Refresh).expect("the link has a page");

    assert!(!seen.ok, "only a Pod can resolve the name");
    assert_eq!((page.url, page.client, page.status), (seen.url, seen.client, seen.status));

    let notes = format!(
        "# Request to http://web/ (client: {})\n# Request to http://web/menu (client: Outside the cluster)\n",
        first.client
    );
    assert!(recipient.transcript().contains(&notes), "{}", recipient.transcript());
}

fn opened(fragment: &str) -> Page {
    let mut page = Page::open(Start::Share(fragment.into()));
    page.until("the link to replay", |page| page.repeated.is_some());
    page
}

#[test]
fn a_link_from_before_the_request_opens_the_page_that_the_sender_saw() {
    let mut sender = running();
    sender.finish("kubectl scale deployment web --replicas=0; sleep 5");
    let at = sender.at;
    sender.finish("sleep 1; kubectl scale deployment web --replicas=1; sleep 10");
    assert!(sender.visit("http://web").ok);
    let log_len = sender.log_len();

    sender.send(Command::Time(TimeCommand::Go { branch: None, at }));
    sender.until("the past", |page| page.look.is_some() && !page.is_seeking());
    let seen = sender.browse(BrowserCommand::Refresh).unwrap();
    assert!(!seen.ok);

    let ask = LinkCommand::Ask { asks: "Why?".into(), about: None };
    for command in [Command::Share { from_start: false }, Command::Link(ask)] {
        sender.send(command);
        let mut recipient = opened(&sender.fragment);
        assert_eq!(recipient.repeated, sender.moment.clone().map(|moment| (moment, Some(true))));

        let page = recipient.browse(BrowserCommand::Refresh).expect("the link has a page");
        assert_eq!((&page.url, &page.status), (&seen.url, &seen.status));
    }
    assert_eq!(sender.host.run().unwrap().live().log().len(), log_len);

    let mut helper = opened(&sender.fragment);
    helper.send(Command::Link(LinkCommand::Answer { says: "So.".into(), by: String::new() }));
    let answer = opened(&helper.fragment);
    assert!(answer.host.run().unwrap().answers(sender.host.run().unwrap()));
}

#[test]
fn a_link_lists_the_senders_requests() {
    let mut sender = running();
    sender.visit("http://web/menu");
    sender.finish("curl -s http://web/");
    sender.finish("kubectl exec deploy/client -- wget -qO- http://web/inside");
    sender.browse(BrowserCommand::Client("node/node-1".into()));
    sender.visit("http://web/last");
    sender.send(Command::Share { from_start: false });

    let mut host = crate::Host::default();
    host.handle(Command::Boot { start: Start::Share(sender.fragment) }, &|| 0.0, &|| 0.0);
    while host.is_opening() {
        host.slice(&|| 0.0);
    }

    let mut traces = Vec::new();
    for message in host.take() {
        if let Message::Trace(trace) = message {
            traces.push(trace);
        }
    }
    let urls: Vec<&str> = traces.iter().map(|trace| trace.url.as_str()).collect();
    assert_eq!(urls, ["http://web/menu", "http://web/", "http://web/inside", "http://web/last"]);
    assert!(traces[1].ok && !traces[3].ok);
    assert!(traces[2].from.starts_with("pod/default/client-"));
    assert_eq!(traces[3].from, "node/node-1");
}
