//! The parsers to fuzz. Each also runs or prints what it has parsed.

use std::sync::{Arc, LazyLock};

use api::Json;
use base::{Duration, Instant};
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use grading::Submission;
use scenario::{Fragment, Scenario};
use shell::{Ask, Files, Handle, Host, Processes, ProgramAction, Start, World};

use crate::corpus::{self, lines, texts};

/// A fuzz target.
pub struct Parser {
    pub name: &'static str,
    pub corpus: fn() -> Vec<Vec<u8>>,
    pub run: fn(&[u8]),
}

pub const PARSERS: &[Parser] = &[
    Parser {
        name: "shell",
        corpus: || lines("crates/languages/shell/tests/recorded"),
        run: run_shell,
    },
    Parser { name: "manifest", corpus: manifests, run: run_manifest },
    Parser { name: "link", corpus: unpacked_links, run: run_link },
    Parser { name: "submission", corpus: submissions, run: run_submission },
    Parser {
        name: "jsonpath",
        corpus: || lines("crates/languages/manifest/tests/jsonpath.txt"),
        run: run_jsonpath,
    },
    Parser {
        name: "template",
        corpus: || lines("crates/dev/fuzz/corpus/template.txt"),
        run: run_template,
    },
    Parser { name: "cel", corpus: || lines("crates/dev/fuzz/corpus/cel.txt"), run: run_cel },
    Parser { name: "jq", corpus: || lines("crates/dev/fuzz/corpus/jq.txt"), run: run_jq },
];

/// The document that expressions and templates are evaluated on.
const DOCUMENT: &str = include_str!("../../../languages/manifest/tests/jsonpath.json");
static JSON: LazyLock<Json> =
    LazyLock::new(|| Json::parse(DOCUMENT.as_bytes()).expect("valid JSON"));

fn text(input: &[u8]) -> String {
    String::from_utf8_lossy(input).into_owned()
}

/// A terminal without commands of its own, which discards its output.
struct Silent;

impl Host for Silent {
    fn ends_when_full(&self) -> bool {
        false
    }

    fn command(&mut self, _: &Ask<'_>, _: &mut Files<'_>) -> Option<ProgramAction> {
        None
    }

    fn print(&mut self, _: u32, _: u8, _: &str) {}
}

fn run_shell(input: &[u8]) {
    let Ok(script) = shell::compile(&text(input)) else { return };
    let (mut processes, mut tree) = (Processes::default(), shell::files::Tree::new());
    for name in ["pods", "pod.yaml", "list", "d/a.txt", "d/e/b.yaml"] {
        tree.insert(
            name.into(),
            shell::files::Node::file("NAME  1/1\nweb:2:é\n\n  - image: nginx:1.27"),
        );
    }
    let start = Start {
        script: Some((script, Vec::new())),
        name: "bash".into(),
        env: Arc::default(),
        cwd: "/".into(),
        streams: [0, 1, 2].map(|stream| Handle::Terminal(0, stream)),
        prompt: "$ ".into(),
        hostname: "fuzz".into(),
        state: None,
        root: None,
    };
    processes.start(start, Instant::START);
    // An endless script is fine as long as it keeps yielding.
    for second in 0..4 {
        let now = Instant::START + Duration::secs(second);
        let files = Files { free: 32 << 20, ..Files::of(&mut tree, now) };
        processes.run(&mut World {
            now,
            files,
            host: &mut Silent,
            hostname: "fuzz",
            memory: 64 << 20,
        });
    }
}

fn manifests() -> Vec<Vec<u8>> {
    let scripts = texts("tests/scenarios");
    let blocks = scripts
        .iter()
        .flat_map(|script| corpus::yaml_blocks(script))
        .map(|(_, yaml)| yaml.to_string());
    let files = [texts("content/examples"), texts("content/lessons")].concat();
    blocks.chain(files).chain([DOCUMENT.into()]).map(String::into_bytes).collect()
}

fn run_manifest(input: &[u8]) {
    let text = manifest::decode(input);
    for document in manifest::parse(&text).unwrap_or_default() {
        document.locate("spec.containers[0].image");
        manifest::to_yaml(&document.value);
    }
    let _ = Json::parse(input);
    let _ = Scenario::parse(&text);
}

fn checksum(body: &str) -> String {
    URL_SAFE_NO_PAD.encode(crc32fast::hash(body.as_bytes()).to_be_bytes())
}

fn links() -> Vec<String> {
    let texts = [texts("tests/compat/links.txt"), texts("tests/compat/talks.txt")].concat();
    let lines = texts.iter().flat_map(|text| text.lines());
    lines.filter(|line| line.starts_with("#1")).map(String::from).collect()
}

/// Returns the fields of real links before compression, so that changes get past the checksum.
fn unpacked_links() -> Vec<Vec<u8>> {
    const DICTIONARY: &[u8] =
        include_bytes!("../../../simulation/scenario/src/link/dictionary.txt");
    let unpack = |link: &String| {
        let packed = URL_SAFE_NO_PAD.decode(link.split('.').nth(1)?).ok()?;
        // A stored block in front provides the preset dictionary.
        let length = DICTIONARY.len() as u16;
        let stream =
            [&[0][..], &length.to_le_bytes(), &(!length).to_le_bytes(), DICTIONARY, &packed]
                .concat();
        Some(miniz_oxide::inflate::decompress_to_vec(&stream).ok()?.split_off(DICTIONARY.len()))
    };
    let links = links();
    let unpacked = links.iter().map(|link| unpack(link).expect("the fixture is a valid link"));
    let plain = links.iter().cloned().chain(["#lesson/service/2".into()]).map(String::into_bytes);
    unpacked.chain(plain).collect()
}

fn run_link(input: &[u8]) {
    let payload = URL_SAFE_NO_PAD.encode(miniz_oxide::deflate::compress_to_vec(input, 0));
    let body = format!("1{}.{payload}", payload.len());
    for link in [text(input), format!("#{body}.{}", checksum(&body))] {
        if let Ok(Fragment::Share(share)) = scenario::parse_fragment(&link) {
            let _ = (share.run(), share.scenario(), share.short());
        }
    }
}

fn submissions() -> Vec<Vec<u8>> {
    let samples = |link: String| {
        let name = "Zoë Müller".into();
        let code = Submission {
            name,
            build: "dev".into(),
            answer: Some(1),
            link,
            ..Submission::default()
        }
        .to_code();
        let lines: Vec<String> = code.as_bytes().chunks(72).map(text).collect();
        let quoted = format!("On Monday, Zoë wrote:\n> {}\nBye", lines.join("\n> "));
        let printable =
            format!("Content-Transfer-Encoding: quoted-printable\n\n{}", lines.join("=\r\n"));
        [code, quoted, printable, "Zoë\nhints\ndev\n1".into()]
    };
    links().into_iter().flat_map(samples).map(String::into_bytes).collect()
}

fn run_submission(input: &[u8]) {
    // The input is both a pasted text and the fields of a code with a valid checksum.
    let body = format!("{}.lesson/service", URL_SAFE_NO_PAD.encode(&input[..input.len().min(200)]));
    let pasted = format!("handin:{}.{body}.{}\n{}", body.len(), checksum(&body), text(input));
    for submission in Submission::read_all(&pasted).into_iter().flatten() {
        let _ = scenario::parse_fragment(&submission.link);
    }
}

fn run_jsonpath(input: &[u8]) {
    use manifest::jsonpath::Template;
    let text = text(input);
    let _ = Template::parse(&text).and_then(|template| template.print(&JSON));
    let _ = Template::relaxed(&text).and_then(|template| template.find(&JSON));
}

fn run_template(input: &[u8]) {
    let template = text(input);
    let files = [
        ("Chart.yaml", "apiVersion: v2\nname: app\nversion: 1.0.0\n"),
        ("values.yaml", DOCUMENT),
        ("templates/a.yaml", template.as_str()),
    ];
    let files: helm::Files =
        files.into_iter().map(|(name, text)| (name.into(), text.into())).collect();
    let chart = helm::Chart::load(&files).expect("the chart's own files are valid");
    let _ = helm::render(&chart, &helm::Values::default(), &helm::Options::new("web"));
}

fn run_cel(input: &[u8]) {
    let env = cel::Env { variables: vec![("self", cel::Type::Dyn)], mutations: true };
    let Ok(program) = env.compile(&text(input)) else { return };
    program.estimated_cost(&|_| Some(1_000));
    let _ = cel::Evaluator::new(vec![("self", cel::Value::from_json(&JSON))]).run(&program);
}

fn run_jq(input: &[u8]) {
    shell::tools::run("jq", &["--", &text(input)], &|_| Some(DOCUMENT.into()));
}
