//! Tests of share link encoding and decoding.

use super::*;
use crate::file::Addon;
use base::lit;
use proptest::prelude::*;

fn bare(manifests: &str) -> Share {
    let manifests = Str::from(manifests);
    Share::new(Origin::Bare { cluster: ClusterSpec::default(), seed: 7, manifests })
}

fn group() -> cluster::NodeGroup {
    let text = br#"{"name": "big", "type": "m5.8xlarge", "max": 2, "labels": {"disk": "ssd"}}"#;
    let json = api::Json::parse(text).expect("it is JSON");
    cluster::NodeGroup::from_json(&json, cluster::Provider::Aws).expect("it is a group")
}

/// Returns a lesson that never changes.
fn web() -> String {
    lessons::lesson("self-heal@4").expect("an archived edition")
}

fn check_round_trip(share: Share) -> usize {
    let link = share.to_fragment();
    assert_eq!(parse_fragment(&link), Ok(Fragment::Share(Box::new(share.clone()))), "{link}");
    assert_eq!(parse_fragment(&link[1..]), Ok(Fragment::Share(Box::new(share))));
    link.len()
}

#[test]
fn a_link_carries_the_descriptions_of_images() {
    let file = "apiVersion: orrery.dev/v1\nkind: Scenario\nmetadata: {name: shop}\n\
                images: [{name: shop/web, tags: [v1], routes: [{path: /, body: '{{tag}}'}]}]\n";
    let link = Share::new(Origin::File(file.into())).to_fragment();

    let Ok(Fragment::Share(share)) = parse_fragment(&link) else { panic!("{link}") };
    let images = crate::Scenario::parse(&share.origin.file()).unwrap().config().images;
    assert_eq!(images[0].description.main.routes[0].response.1, "{{tag}}");
}

#[test]
fn shares_round_trip() {
    check_round_trip(bare(""));
    check_round_trip(bare("a:  1 # kept\r\n\n---\n\tb"));

    check_round_trip(Share {
        origin: Origin::Bare {
            cluster: ClusterSpec {
                platform: cluster::Preset::named("aws"),
                wildcard_domain: Some("apps.example.com".into()),
                nodes: 5_000,
                addons: vec![],
                cpu_milli: Some(2_500),
                memory: Some(1 << 34),
                pods: Some(30),
                zones: vec![lit!("a"), lit!("b")],
                scheduler: api::Json::parse(br#"{"podMaxBackoffSeconds":5}"#).ok(),
                provider: cluster::Provider::Aws,
                autoscale: Some((1, 9)),
                groups: vec![group()],
                control_plane_replicas: 2,
                etcd: 3,
                proxy_delay: Duration::millis(700),
                control_plane_node: true,
            },
            seed: u64::MAX,
            manifests: lit!("x"),
        },
        log: lit!("1500000 terminal \"kubectl get pods\"\n"),
        moment: Some(Duration::secs(90)),
        view: Some(ViewSpec { diagram: lit!("pod"), focus: Some(lit!("pod/web")) }),
        step: Some(2),
        opened: Some(Duration::secs(30)),
        trace: Some(u64::MAX),
        places: vec![3, 0, 1],
        outcomes: vec![cluster::CommandOutcome { status: Some(1), objects: 2 }],
        by: lit!("Ada"),
        talk: Some(Question {
            asks: lit!("Why?"),
            about: Some(lit!("pod/default/web")),
            asked: Some((Duration::secs(30), 4)),
            says: Some(lit!("")),
        }),
        standing: Some(LessonProgress {
            answer: Some(2),
            checked: true,
            ..LessonProgress::default()
        }),
        recording: "{}".into(),
    });

    check_round_trip(Share { origin: Origin::Lesson(lit!("self-heal")), ..bare("") });
    check_round_trip(Share { origin: Origin::File(web().into()), ..bare("") });
}

#[test]
fn a_start_can_be_written_as_a_file() {
    let manifests = Str::from("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n# kept: |\n");
    let cluster = ClusterSpec {
        platform: cluster::Preset::named("kind"),
        wildcard_domain: Some("apps.example.com".into()),
        nodes: 12,
        addons: vec![],
        cpu_milli: Some(2_500),
        memory: Some(1 << 34),
        pods: Some(30),
        zones: vec![lit!("a"), lit!("b")],
        scheduler: api::Json::parse(br#"{"podMaxBackoffSeconds":5}"#).ok(),
        provider: cluster::Provider::Aws,
        autoscale: Some((1, 9)),
        groups: vec![group()],
        control_plane_replicas: 3,
        etcd: 5,
        proxy_delay: Duration::secs(2),
        control_plane_node: false,
    };
    let seen = ClusterSpec { control_plane_node: true, ..ClusterSpec::default() };
    for cluster in [ClusterSpec::default(), cluster, seen] {
        let origin =
            Origin::Bare { cluster: cluster.clone(), seed: 7, manifests: manifests.clone() };
        let file =
            Scenario::parse(&origin.file()).unwrap_or_else(|e| panic!("{e}\n{}", origin.file()));
        assert_eq!((file.cluster, file.seed, file.manifests), (cluster, 7, manifests.clone()));
    }
    assert_eq!(Origin::Lesson(lit!("self-heal@4")).file(), web());
}

#[test]
fn a_deployment_and_a_command_make_a_short_link() {
    let lesson = web();
    let start = lesson.find("  apiVersion").unwrap();
    let end = lesson.find("view:").unwrap();
    let manifests = lesson[start..end].replace("\n  ", "\n");
    let mut share = bare(manifests.trim_start());
    share.log = lit!("12345678 terminal \"kubectl delete pod -l app=web --wait=false\"\n");
    share.moment = Some(Duration::secs(20));
    share.view = Some(ViewSpec { diagram: lit!("deployment"), focus: None });
    let chars = check_round_trip(share);
    assert_eq!(LinkSize::of(chars), LinkSize::Green, "{chars} characters");
}

#[test]
fn rates_link_lengths() {
    let expected = [
        (300, LinkSize::Green),
        (301, LinkSize::Amber),
        (1_900, LinkSize::Amber),
        (8_000, LinkSize::Red),
        (8_001, LinkSize::Long),
        (30_000, LinkSize::Long),
        (30_001, LinkSize::File),
    ];
    for (chars, meter) in expected {
        assert_eq!(LinkSize::of(chars), meter, "{chars}");
    }
}

fn check_error(text: &str, expected: &str) {
    assert_eq!(parse_fragment(text).unwrap_err().to_string(), expected, "{text:?}");
}

#[test]
fn a_truncated_link_reports_its_length() {
    let link = bare("kind: Pod\n").to_fragment();
    let body = &link[1..];
    for arrived in [body.len() - 1, body.len() - 7, body.len() / 2, 5] {
        let text = &body[..arrived];
        let error = parse_fragment(text).unwrap_err();
        let LinkError::Cut { arrived: reported, expected } = error else {
            panic!("{text}: {error}")
        };
        assert!(reported <= arrived && expected == body.len(), "{text}: {reported} of {expected}");
    }
    check_error(
        &link[..20],
        &format!("the link is truncated (19 of {} characters); copy the whole link", body.len()),
    );
}

#[test]
fn ignores_trailing_characters() {
    let link = bare("kind: Pod\n").to_fragment();
    for tail in [".", ")", ">,", " ", "\"!"] {
        assert!(parse_fragment(&format!("{link}{tail}")).is_ok(), "{tail}");
    }
}

#[test]
fn any_changed_character_is_noticed() {
    let link = bare("kind: Pod\nmetadata: {name: x}\n").to_fragment();
    for at in 1..link.len() {
        let old = link.as_bytes()[at];
        for new in *b"A5_.z" {
            if new == old {
                continue;
            }
            let mut bytes = link.clone().into_bytes();
            bytes[at] = new;
            let text = String::from_utf8(bytes).unwrap();
            assert!(parse_fragment(&text).is_err(), "{text}");
        }
    }
}

#[test]
fn other_texts_are_refused_with_a_reason() {
    check_error("#hello", "this isn't an Orrery link");
    check_error("#1", "this isn't an Orrery link");
    check_error("#1x.abc", "this isn't an Orrery link");
    check_error(
        "#9340.abc",
        "the link uses format version 9, which this page doesn't support; reload the page to update it",
    );
    check_error(
        &"1".repeat(LINK_CHARS_MAX + 1),
        "the link is invalid: it is longer than 200000 characters",
    );
    check_error("#14.AAAA.AAAAAA", "the link is corrupted (checksum mismatch); copy it again");
    assert_eq!(parse_fragment(""), Ok(Fragment::Nothing));
    assert_eq!(parse_fragment("#"), Ok(Fragment::Nothing));
}

/// Wraps an arbitrary payload in a valid header and checksum.
fn framed(payload: &[u8]) -> String {
    let payload = URL_SAFE_NO_PAD.encode(compress::deflate(payload));
    let body = format!("1{}.{payload}", payload.len());
    format!("{body}.{}", checksum(&body))
}

#[test]
fn hostile_payloads_are_refused() {
    check_error(&framed(b""), "the link is invalid: it contains no scenario");
    check_error(&framed(&[4, 200]), "the link is invalid: a number is truncated");
    check_error(&framed(&[4, 9, b'x']), "the link is invalid: a string is truncated");
    check_error(&framed(&[3, 1, 4, 1, 0xff]), "the link is invalid: a string isn't valid UTF-8");
    check_error(
        &framed(&[3, 1, 4, 0, 5, 0xff, 0xff, 3]),
        "the link is invalid: 65535 exceeds the limit of 5000",
    );
    check_error(&framed(&[3, 1, 3, 1]), "the link is invalid: its fields are out of order");
    check_error(
        &framed(&[77]),
        "the link is invalid: it has a field that this version doesn't support",
    );
    check_error(&framed(&[1, 2, b'.', b'.']), "the link is invalid: the lesson name is malformed");
    let mut big = vec![3, 1, 4];
    big.extend_from_slice(&[0x80, 0x80, 0x80, 0x01]);
    big.resize(4_000_000, b'x');
    check_error(&framed(&big), "the link is invalid: the decompressed data is too large");
}

#[test]
fn lessons_have_a_short_form() {
    let lesson = |name: &'static str, step| Ok(Fragment::Lesson { address: name.into(), step });
    assert_eq!(parse_fragment("#lesson/self-heal/2"), lesson("self-heal", 2));
    assert_eq!(parse_fragment("lesson/self-heal"), lesson("self-heal", 1));
    assert_eq!(parse_fragment("#lesson/self-heal/"), lesson("self-heal", 1));
    check_error("#lesson/self-heal/99", "the link is invalid: self-heal has steps 1 to 6");
    check_error("#lesson/self-heal/x", "the link is invalid: self-heal has steps 1 to 6");
    check_error("#lesson/selfheal/1", "there is no lesson \"selfheal\"; did you mean self-heal?");
    check_error("#lesson/quantum", "there is no lesson \"quantum\"");
}

#[test]
fn a_lesson_that_is_shared_from_a_step_has_the_short_form() {
    let lesson = |step| Share { step, ..Share::new(Origin::Lesson(lit!("self-heal"))) };
    assert_eq!(lesson(None).short().as_deref(), Some("#lesson/self-heal"));
    assert_eq!(lesson(Some(1)).short().as_deref(), Some("#lesson/self-heal"));
    assert_eq!(lesson(Some(3)).short().as_deref(), Some("#lesson/self-heal/3"));
    assert_eq!(Share { log: lit!("x"), ..lesson(None) }.short(), None);
    assert_eq!(bare("").short(), None);
}

#[test]
fn what_was_done_since_a_question_is_the_answer() {
    let log = cluster::read_log("1 terminal \"a\"\n2 terminal \"b\"\n3 terminal \"c\"\n");
    let log = log.expect("it is a log");
    let done = |question| Share { talk: question, ..bare("") }.done_since(&log).len();
    assert_eq!((done(None), done(Some(Question::default()))), (3, 0));
    let asked =
        |count| Some(Question { asked: Some((Duration::ZERO, count)), ..Question::default() });
    assert_eq!((done(asked(1)), done(asked(9))), (2, 0));
}

#[test]
fn a_link_leads_to_a_scenario() {
    let scenario = |origin| Share { origin, ..bare("") }.scenario();
    assert_eq!(scenario(Origin::Lesson(lit!("self-heal"))).unwrap().seed, 7);
    assert_eq!(scenario(Origin::File(web().into())).unwrap().steps.len(), 3);
    assert_eq!(bare("a: 1\n").scenario().unwrap().manifests, "a: 1\n");
    let wrong = scenario(Origin::File(lit!("kind: x\n"))).unwrap_err().to_string();
    assert!(wrong.starts_with("the scenario in the link is invalid: 1:1: "), "{wrong}");
}

fn any_share() -> impl Strategy<Value = Share> {
    let text = || "[ -~é\n]{0,80}".prop_map(Str::from);
    let cluster = (
        0..5_000u32,
        any::<bool>(),
        prop::option::of(0..1i64 << 40),
        prop::collection::vec(text(), 0..3),
        1..=7u32,
    )
        .prop_map(|(nodes, dns, size, zones, control_plane_replicas)| ClusterSpec {
            nodes,
            addons: if dns { vec![Addon::Dns] } else { vec![] },
            cpu_milli: size,
            memory: size.map(|n| n / 2),
            pods: size.map(|n| n % 10_000),
            zones,
            control_plane_replicas,
            ..ClusterSpec::default()
        });

    let origin = prop_oneof![
        "[a-z0-9-]{1,20}".prop_map(|name| Origin::Lesson(Str::from(name))),
        text().prop_map(Origin::File),
        (cluster, any::<u64>(), text()).prop_map(|(cluster, seed, manifests)| Origin::Bare {
            cluster,
            seed,
            manifests
        }),
    ];

    let view =
        (text(), prop::option::of(text())).prop_map(|(diagram, focus)| ViewSpec { diagram, focus });
    let moment = prop::option::of((0..1i64 << 40).prop_map(Duration));
    let step = prop::option::of(0..1_000u32);

    (origin, text(), moment, prop::option::of(view), step, prop::option::of(any::<u64>())).prop_map(
        |(origin, log, moment, view, step, trace)| {
            let opened = moment.filter(|_| step.is_some());
            let question = moment.map(|at| Question {
                asks: log.clone(),
                about: view.as_ref().and_then(|view: &ViewSpec| view.focus.clone()),
                asked: step.map(|done| (at, done)),
                says: trace.map(|_| log.clone()),
            });
            let places = step.into_iter().chain([0, 7]).collect();
            let by = log.clone();

            Share {
                origin,
                log,
                moment,
                view,
                step,
                opened,
                trace,
                places,
                outcomes: Vec::new(),
                talk: question,
                by,
                standing: None,
                recording: Str::default(),
            }
        },
    )
}

proptest! {
    #[test]
    fn every_share_survives_its_link(share in any_share()) {
        check_round_trip(share);
    }

    #[test]
    fn no_payload_makes_it_panic(bytes in prop::collection::vec(any::<u8>(), 0..120)) {
        let _ = parse_fragment(&framed(&bytes));
        let raw = URL_SAFE_NO_PAD.encode(&bytes);
        let body = format!("1{}.{raw}", raw.len());
        let _ = parse_fragment(&format!("{body}.{}", checksum(&body)));
    }

    #[test]
    fn no_text_makes_it_panic(text in "#?(1|lesson/)?[0-9]{0,7}[.A-Za-z0-9é_/-]{0,60}") {
        let _ = parse_fragment(&text);
    }
}

#[test]
fn strips_trailing_punctuation() {
    let shared = Share::new(Origin::Lesson("labels".into())).to_fragment();
    for link in ["#lesson/self-heal", "#lesson/self-heal/2", "#lesson/self-heal.de", &shared] {
        let plain = parse_fragment(link).unwrap();
        for behind in [".", ").", ",", "!", "%3E", "%E2%80%9C.", "“", "/."] {
            assert_eq!(parse_fragment(&format!("{link}{behind}")).as_ref(), Ok(&plain), "{behind}");
        }
    }
}
