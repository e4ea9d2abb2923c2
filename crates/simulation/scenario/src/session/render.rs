//! Prepares lesson text and quizzes for the page: marks glossary terms, links YAML blocks to starter
//! files, and shuffles quiz options.

use base::Rng;
use protocol::{TextElement, TextNode, YamlToken};

use crate::file::{Quiz, Scenario};
use crate::markdown;

/// The number of lines that a YAML block needs to count as an excerpt of a starter file.
const EXCERPT_LINES_MIN: usize = 4;

/// Parses Markdown from `lesson` into blocks.
pub(super) fn blocks(lesson: &Scenario, text: &str) -> Vec<TextNode> {
    let mut blocks = markdown::blocks(text);
    annotate(lesson, &mut blocks);
    blocks
}

/// Parses Markdown from `lesson` into a single run of inline spans.
pub(super) fn spans(lesson: &Scenario, text: &str) -> Vec<TextNode> {
    let mut spans = markdown::spans(text);
    annotate(lesson, &mut spans);
    spans
}

/// Returns a quiz with its options shuffled. The order depends only on the question, so it is the
/// same after a reload.
pub(super) fn quiz(lesson: &Scenario, quiz: &Quiz, answered: Option<usize>) -> protocol::Quiz {
    let mut options: Vec<_> = (0..).zip(quiz.options.iter().map(|text| with_code(text))).collect();
    let mut rng = Rng::stream(0, &quiz.ask);
    for last in (1..options.len()).rev() {
        options.swap(last, rng.below(last as u64 + 1) as usize);
    }
    let explanation = answered.and_then(|option| quiz.explain.get(option));
    protocol::Quiz {
        ask: with_code(&quiz.ask),
        options,
        answered: answered.map(|option| (option as u32, option == quiz.answer)),
        explanation: explanation.map(|text| spans(lesson, text)).unwrap_or_default(),
    }
}

/// Parses plain text in which only backticks have a meaning. A quiz option can be `* * * * *`, and it
/// is shown in a button, which can't contain links or other buttons.
fn with_code(mut text: &str) -> Vec<TextNode> {
    let mut spans = Vec::new();
    while let Some((before, rest)) = text.split_once('`')
        && let Some((code, after)) = rest.split_once('`')
    {
        spans.extend([TextNode::Text(before.into()), TextNode::Code(code.into())]);
        text = after;
    }
    spans.push(TextNode::Text(text.into()));
    spans
}

/// Adds its definition to each glossary term in bold, and its starter file to each YAML block.
fn annotate(lesson: &Scenario, nodes: &mut [TextNode]) {
    for node in nodes {
        match node {
            TextNode::Element(TextElement::Strong, children) => {
                let text = TextNode::plain_text(children);
                if let Some(definition) = definition_of(lesson, &text) {
                    *node = TextNode::Term { text, definition };
                }
            }
            TextNode::Element(_, children) | TextNode::Numbered(_, children) => {
                annotate(lesson, children);
            }
            TextNode::Yaml { tokens, file_name, .. } => *file_name = starter_file(lesson, tokens),
            _ => {}
        }
    }
}

/// Looks up a glossary term or its plural, ignoring case.
fn definition_of(lesson: &Scenario, text: &str) -> Option<String> {
    let forms = [Some(text), text.strip_suffix('s'), text.strip_suffix("es")];
    let (_, definition) = forms.into_iter().flatten().find_map(|form| {
        lesson.glossary.iter().find(|(term, _)| term.eq_ignore_ascii_case(form))
    })?;
    Some(definition.trim().replace('`', ""))
}

/// Returns the name of the starter file that a YAML block shows in full or in part. If several match,
/// returns the shortest.
fn starter_file(lesson: &Scenario, tokens: &[(YamlToken, String)]) -> Option<String> {
    let shown = significant_lines(tokens);
    let matching = lesson.files.iter().filter_map(|(name, text)| {
        let lines = significant_lines(&markdown::yaml::highlight(text));
        let mut rest = lines.iter();
        let is_excerpt = shown.len() >= EXCERPT_LINES_MIN
            && shown.iter().all(|line| rest.any(|candidate| candidate == line));
        (is_excerpt || shown == lines).then_some((lines.len(), name))
    });
    matching.min_by_key(|(lines, _)| *lines).map(|(_, name)| name.to_string())
}

/// Returns the non-empty lines of YAML, without indentation and comments.
fn significant_lines(tokens: &[(YamlToken, String)]) -> Vec<String> {
    let code =
        tokens.iter().filter(|(token, _)| matches!(token, YamlToken::Plain | YamlToken::Key));
    let text: String = code.map(|(_, text)| text.as_str()).collect();
    text.lines().map(str::trim).filter(|line| !line.is_empty()).map(str::to_owned).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn lesson() -> Scenario {
        let text = "\
apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: x}
glossary: {cluster IP: A virtual `IP` address.}
files:
  long.yaml: \"a: 1\\nb: 2\\nc: 3\\nd: 4\\ne: 5\\nf: 6\\n\"
  short.yaml: \"# A note.\\na: 1\\n\"
";
        Scenario::parse(text).expect("a valid file")
    }

    fn question(ask: &str) -> Quiz {
        Quiz {
            ask: ask.into(),
            options: ["a", "* * * * *", "`c` or `"].map(Into::into).to_vec(),
            answer: 1,
            explain: ["No.", "Yes.", "Never."].map(Into::into).to_vec(),
        }
    }

    #[test]
    fn defines_glossary_terms_in_bold() {
        let check = |text: &str, expected: TextNode| {
            let item = TextNode::Element(TextElement::Item, vec![expected]);
            let list = TextNode::Element(TextElement::List, vec![item]);
            assert_eq!(blocks(&lesson(), &format!("- {text}")), [list]);
        };
        let term = |text: &str| TextNode::Term {
            text: text.into(),
            definition: "A virtual IP address.".into(),
        };
        check("**cluster IP**", term("cluster IP"));
        check("**Cluster IPs**", term("Cluster IPs"));
        check("**cluster**", TextNode::with_text(TextElement::Strong, "cluster".into()));
        check("cluster IP", TextNode::Text("cluster IP".into()));
    }

    #[test]
    fn links_a_yaml_block_to_the_starter_file_that_it_shows() {
        let check = |yaml: &str, expected: Option<&str>| {
            let blocks = blocks(&lesson(), &format!("```yaml\n{yaml}\n```"));
            let [TextNode::Yaml { file_name: file, .. }] = &blocks[..] else {
                panic!("{blocks:?}")
            };
            assert_eq!(file.as_deref(), expected, "{yaml}");
        };
        check("a: 1  # (1)", Some("short.yaml"));
        check("a: 1\nc: 3 # (1)\nd: 4\nf: 6", Some("long.yaml"));
        check("a: 1\nc: 3\nd: 4\nf: 7", None);
        check("b: 2", None);
    }

    #[test]
    fn shuffles_options_by_question_and_keeps_their_indexes() {
        let order = |ask: &str, answered| {
            let options = quiz(&lesson(), &question(ask), answered).options;
            options.into_iter().map(|(index, _)| index).collect::<Vec<_>>()
        };
        assert_eq!(order("Why?", None), order("Why?", Some(2)));
        let orders: base::BTreeSet<_> =
            (0..60).map(|n| order(&format!("Why {n}?"), None)).collect();
        assert_eq!(orders.iter().count(), 6);
        let options = quiz(&lesson(), &question("Why?"), None).options;
        let text = |text: &str| TextNode::Text(text.into());
        assert!(options.contains(&(1, vec![text("* * * * *")])));
        assert!(options.contains(&(2, vec![text(""), TextNode::Code("c".into()), text(" or `")])));
    }

    #[test]
    fn explains_only_the_chosen_option() {
        let answer = |option| quiz(&lesson(), &question("Why?"), option);
        assert_eq!(answer(None).explanation, []);
        assert_eq!(answer(Some(2)).explanation, [TextNode::Text("Never.".into())]);
        assert_eq!(answer(Some(1)).answered, Some((1, true)));
        assert_eq!(answer(Some(9)).explanation, []);
    }
}
