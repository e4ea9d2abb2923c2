//! Renders a program's output as text, with its colors and links.

mod colors;

use std::rc::Rc;

use protocol::Value;
use protocol::output::{self, Piece, Style};
use yew::prelude::*;

use crate::page::terminal::entry::Block;
use crate::page::{Action, Bus};
use crate::widgets::buttons::value_button;
use colors::css;

/// A run of lines with more pieces is shown as plain text, because each piece is an element.
const PIECES_MAX: usize = 10_000;

/// Renders complete output outside the terminal, such as a log, as the terminal would show it.
pub fn program_output(text: &str) -> Html {
    render(&output::pieces(text), None)
}

/// Properties of [`Rows`].
#[derive(Clone, PartialEq, Properties)]
pub struct RowsProps {
    pub block: Rc<Block>,
    /// Whether each of its lines belongs to a table.
    pub in_table: Vec<bool>,
}

/// Renders one block of output. It renders again only if the block changes.
#[component]
pub fn Rows(props: &RowsProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");

    let text: String = props.block.pieces.iter().map(Piece::text).collect();
    let lines = text.lines().zip(&props.in_table);
    let classes: Vec<_> = lines.map(|(line, in_table)| line_class(line, *in_table)).collect();

    let mut sections: Vec<(Option<&'static str>, Vec<Piece>)> = Vec::new();
    let mut line = 0;
    for piece in &props.block.pieces {
        for text in piece.text.split_inclusive('\n') {
            let class = classes[line];
            if sections.last().is_none_or(|(last, _)| *last != class) {
                sections.push((class, Vec::new()));
            }
            let (_, pieces) = sections.last_mut().expect("one was pushed");
            piece.append_like(text, pieces);
            line += usize::from(text.ends_with('\n'));
        }
    }

    let section = |(class, pieces): &(Option<&'static str>, Vec<Piece>)| {
        let content = render(pieces, Some(&bus));
        match *class {
            Some(class) => html! { <span {class}>{ content }</span> },
            None => content,
        }
    };
    sections.iter().map(section).collect()
}

/// Returns the class of a line that is a result, even if its command fails afterward. Output doesn't
/// say which stream it came from, so only the text can tell.
fn line_class(line: &str, in_table: bool) -> Option<&'static str> {
    if in_table {
        return Some("table-rows");
    }

    let (object, verb) = line.split_once(' ')?;
    let is_applied = matches!(verb, "created" | "configured" | "unchanged" | "serverside-applied");
    (is_applied && object.contains('/')).then_some("applied")
}

/// Renders pieces. Without a bus, links are only text.
pub fn render(pieces: &[Piece], bus: Option<&Bus>) -> Html {
    if pieces.len() > PIECES_MAX {
        return pieces.iter().map(Piece::text).collect::<String>().into();
    }

    let styled = |piece: &Piece| {
        if piece.style == Style::default() {
            return linked(piece, bus);
        }
        html! { <span class="styled" style={css(piece.style)}>{ linked(piece, bus) }</span> }
    };
    pieces.iter().map(styled).collect()
}

fn linked(piece: &Piece, bus: Option<&Bus>) -> Html {
    let (Some(link), Some(bus)) = (&piece.link, bus) else { return piece.text().into() };
    if !link.field.is_empty() {
        return value_button(&piece.text, &link.key, Value::Field(link.field.clone()), false, bus);
    }

    let key = link.key.clone();
    let onclick = bus.act.reform(move |_: MouseEvent| Action::Select(Some(key.clone())));
    html! { <button type="button" class="link" tabindex="-1" {onclick}>{ &piece.text }</button> }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_applied_object_is_told_from_a_rejected_one() {
        assert_eq!(line_class("deployment.apps/web configured", false), Some("applied"));
        assert_eq!(line_class("error: service/web can't be created", false), None);
    }
}
