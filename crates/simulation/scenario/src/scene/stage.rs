//! Reads what a stage says and shows: its sentence, its parts and its role in the scene's question.

use protocol::{
    CardLine, CardSpace, Field, HandleKind, HandleSelector, PartSelector, Phrase, PredictionRole,
    SceneChoice, SceneOutline, StageCard, StageOutline,
};

use super::{Scene, excerpt};
use crate::read::Fields;

const ROLES: &[(&str, PredictionRole)] =
    &[("ask", PredictionRole::Ask), ("answer", PredictionRole::Answer)];
const PART_EXAMPLES: &str = "such as pod/default/web or 'Pending'";
/// The longest sentence with its parts, and the longest list of parts.
const MARKUP_BYTES_MAX: usize = 4_000;

/// The fewest lines that are reserved for output, whose length isn't known until its command runs.
const OUTPUT_LINES_MIN: usize = 5;
/// The lines that are reserved for each named text of an output: its own, and its key or its gaps.
const LINES_PER_NAMED_TEXT: usize = 2;

/// Reads a stage of a scene. `step` has the defaults for its sentence and for what it leaves out.
pub(super) fn read(fields: &Fields<'_>, scene: &SceneOutline, step: &StageOutline) -> StageOutline {
    let prediction = fields.word("prediction", ROLES);
    let right = scene.choices.iter().find(|choice| choice.is_right);
    if prediction.is_some() && right.is_none() {
        fields.report_error("prediction", "a prediction needs the scene's \"choices\"");
    }

    let text = match (fields.text("text"), prediction, right) {
        (Some(text), ..) => text.to_string(),
        (None, Some(PredictionRole::Ask), _) => scene.question.replace('`', ""),
        (None, Some(PredictionRole::Answer), Some(right)) if right.why.is_empty() => {
            right.text.clone()
        }
        (None, Some(PredictionRole::Answer), Some(right)) => right.why.clone(),
        _ => String::new(),
    };
    let inherits = text.is_empty() && !fields.has("text");
    let sentence = if inherits { step.sentence.clone() } else { read_sentence(fields, &text) };
    if inherits && sentence.is_empty() {
        fields.report_error("", "\"text\" is missing: write the sentence that the audience sees");
    }

    let manifest = fields.object("manifest").and_then(excerpt::read);
    let output = fields.flag("output").then_some(StageCard::Output);
    if manifest.is_some() && output.is_some() {
        fields.report_error("output", "a stage shows either a manifest or an output");
    }

    let has_actions = fields.has("run") || fields.has("timeline");
    let changes_topic = manifest.is_some() || prediction == Some(PredictionRole::Ask);
    let hides_command = changes_topic && !has_actions && output.is_none() && !step.is_in_story;

    let point = fields.typed("point", "a text in single quotes, such as \"'Pending'\"", |value| {
        let parts = parse_parts(value.as_str()?)?;
        parts.iter().all(|part| matches!(part, PartSelector::Text { .. })).then_some(parts)
    });
    StageOutline {
        sentence,
        show: read_parts(fields, "show"),
        point: point.unwrap_or_default(),
        decision: fields.integer("decision", 0, 9).map(|step| step as u8),
        card: manifest.or(output),
        prediction,
        hides_command,
        ..read_inherited(fields, step)
    }
}

/// Reads what a stage or a step leaves out of its diagram. A missing field comes from `defaults`.
pub(super) fn read_inherited(fields: &Fields<'_>, defaults: &StageOutline) -> StageOutline {
    let mut outline = defaults.clone();
    if fields.any("hide").is_some() {
        outline.hide = read_parts(fields, "hide");
    }
    if fields.any("omit").is_some() {
        let wanted = "a list of keys such as pod/default/web-*";
        outline.omit = read_list(fields, "omit", wanted, |text| match parse_part(text.trim())? {
            PartSelector::Item(key) if !key.contains('|') => Some(key),
            _ => None,
        });
    }
    if fields.any("handles").is_some() {
        let kinds = HandleKind::NAMES.join(", ");
        let wanted = format!("a list of entries such as \"power node/*\", with a kind ({kinds})");
        outline.handles = Some(read_list(fields, "handles", &wanted, HandleSelector::parse));
    }
    outline
}

/// Gives all stages of a step the same space for their cards, and lets a manifest stay in it.
pub(super) fn share_card_space(stages: &mut [StageOutline]) {
    let has_output = stages.iter().any(|stage| stage.card == Some(StageCard::Output));
    let names_nothing = stages.iter().all(|stage| stage.named_parts().next().is_none());
    let space = if has_output && names_nothing {
        Some(CardSpace::Half)
    } else {
        stages.iter().filter_map(card_lines).max().map(CardSpace::Lines)
    };

    let mut manifest = None;
    for stage in stages {
        stage.card_space = space;
        match &stage.card {
            Some(StageCard::Manifest { .. }) => manifest = stage.card.clone(),
            Some(StageCard::Output) => manifest = None,
            None => stage.earlier_card = manifest.clone(),
        }
    }
}

/// Returns how many lines high a stage's card is expected to be.
fn card_lines(stage: &StageOutline) -> Option<usize> {
    let StageCard::Manifest { lines, .. } = stage.card.as_ref()? else {
        return Some(OUTPUT_LINES_MIN.max(LINES_PER_NAMED_TEXT * stage.named_words().len()));
    };

    let height = |line: &CardLine| match line {
        CardLine::Text { .. } => 1.0,
        CardLine::Gap { .. } => CardLine::GAP_HEIGHT,
    };
    Some(lines.iter().map(height).sum::<f64>().ceil() as usize)
}

/// Parses a sentence, and reports its errors at the field `text`.
pub(super) fn read_sentence(fields: &Fields<'_>, text: &str) -> Vec<Phrase> {
    let most = Scene::TEXT_CHARS_MAX;
    let length =
        |sentence: &[Phrase]| sentence.iter().flat_map(|phrase| phrase.text.chars()).count();

    let parsed = (text.len() <= MARKUP_BYTES_MAX).then(|| parse_sentence(text.trim()));
    let message = match parsed {
        Some(Some(sentence)) if length(&sentence) <= most => return sentence,
        Some(None) => format!("in [words](PART), use a part {PART_EXAMPLES}"),
        _ => format!(
            "a sentence can have at most {most} characters, and {MARKUP_BYTES_MAX} bytes with its parts"
        ),
    };
    fields.report_error("text", message);
    Vec::new()
}

/// Reads the choices of a scene's question.
pub(super) fn read_choices(scene: &Fields<'_>) -> Vec<SceneChoice> {
    let read_choice = |fields: Fields<'_>| {
        let text = fields.required_text("text");
        let why = fields.text("why").unwrap_or_default();
        let is_right = fields.flag("right");
        fields.finish();
        Some(SceneChoice { text: text?.trim().into(), why: why.trim().into(), is_right })
    };
    let choices: Vec<_> = scene.objects("choices").into_iter().filter_map(read_choice).collect();

    let right_count = choices.iter().filter(|choice| choice.is_right).count();
    if scene.has("choices") && (right_count != 1 || !(2..=4).contains(&choices.len())) {
        scene.report_error("choices", "give two to four choices, and \"right: true\" to one");
    }
    choices
}

/// Reads a list of parts.
fn read_parts(fields: &Fields<'_>, key: &'static str) -> Vec<PartSelector> {
    let wanted = format!("a list of parts {PART_EXAMPLES}");
    read_list(fields, key, &wanted, parse_parts).concat()
}

/// Reads a list of texts that are matched against every frame, so that their length has a limit.
fn read_list<T>(
    fields: &Fields<'_>,
    key: &'static str,
    wanted: &str,
    parse: fn(&str) -> Option<T>,
) -> Vec<T> {
    let entries = fields.each(key, wanted, |value| {
        let text = value.as_str()?;
        Some((text.len(), parse(text)?))
    });

    if entries.iter().map(|(length, _)| length).sum::<usize>() > MARKUP_BYTES_MAX {
        fields.report_error(
            key,
            format!("{key:?} can have at most {MARKUP_BYTES_MAX} bytes; use * in a key"),
        );
        return Vec::new();
    }
    entries.into_iter().map(|(_, entry)| entry).collect()
}

/// Returns any text as a scene's sentence that names no part of the diagram.
pub fn plain_sentence(text: &str) -> String {
    text.replace("](", "] (")
}

/// Splits a sentence at each `[words](PART)`. Any other bracket is ordinary text.
pub(super) fn parse_sentence(mut rest: &str) -> Option<Vec<Phrase>> {
    let plain = |text: &str| Phrase { text: text.into(), parts: Vec::new() };
    let mut phrases = Vec::new();

    while let Some((before, after)) = rest.split_once("](") {
        let (before, words) = before.rsplit_once('[')?;
        let (parts, after) = after.split_once(outside_quotes(')'))?;
        phrases.extend([plain(before), Phrase { text: words.into(), parts: parse_parts(parts)? }]);
        rest = after;
    }
    phrases.push(plain(rest));
    phrases.retain(|phrase| !phrase.text.is_empty());
    Some(phrases)
}

/// Returns a pattern that matches a character unless it's in single quotes.
pub(super) fn outside_quotes(wanted: char) -> impl FnMut(char) -> bool {
    let mut is_quoted = false;
    move |next| {
        is_quoted ^= next == '\'';
        next == wanted && !is_quoted
    }
}

pub(super) fn parse_parts(text: &str) -> Option<Vec<PartSelector>> {
    text.split(outside_quotes('|')).map(|part| parse_part(part.trim())).collect()
}

fn parse_part(text: &str) -> Option<PartSelector> {
    if let Some((before, quoted)) = text.split_once('\'') {
        let words = quoted.strip_suffix('\'')?.to_owned();
        return Some(match before.trim() {
            "box" => PartSelector::BoxAround(words),
            within => PartSelector::Text { within: within.into(), words },
        });
    }

    match (text, text.split_once('@')) {
        ("", _) => None,
        ("all", _) => Some(PartSelector::All),
        (_, Some((object, path))) => Some(PartSelector::Field(Field::new(object, path))),
        (key, None) => Some(PartSelector::Item(key.into())),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_sentence_names_parts_of_every_kind() {
        let text = "args[0] of [it](pod/* | a@ports[0] | box 'x' | b '(1|2)' | all).";
        let phrases = parse_sentence(text).unwrap();

        assert_eq!(Vec::from_iter(phrases.iter().map(|it| &it.text)), ["args[0] of ", "it", "."]);
        let parts = [
            PartSelector::Item("pod/*".into()),
            PartSelector::Field(Field::new("a", "ports[0]")),
            PartSelector::BoxAround("x".into()),
            PartSelector::Text { within: "b".into(), words: "(1|2)".into() },
            PartSelector::All,
        ];
        assert_eq!(phrases[1].parts, parts);
    }

    #[test]
    fn an_unfinished_part_is_refused() {
        for text in ["[a]()", "[a](b", "[a]('b)", "[a](b | )", "a](b)"] {
            assert_eq!(parse_sentence(text), None, "{text}");
        }
    }
}
