//! The Service's card: its name, then a row for each address, its selector and each port.

use std::rc::Rc;

use i18n::t;
use protocol::model::service::{Port, Service};
use protocol::{HandleKind, Item};

use crate::area::Area;
use crate::board::Board;
use crate::diagrams::selection::selector_chip;
use crate::diagrams::subject::{SubjectCard, first_fitting};
use crate::painter::Painter;
use crate::scene::Scene;
use crate::shapes::{CONTROL_H, ChipFill, Control, Look};
use crate::style::{T12, T13, T15, T18, T20, TextStyle};
use crate::text::width_of;

const PADDING: f64 = 12.0;
/// The range of the card's width in a wide pane.
const W_MIN: f64 = 264.0;
const W_MAX: f64 = 284.0;
/// The width of the title apart from its text.
const TITLE_FRAME_W: f64 = 74.0;
const LARGE_TITLE_FROM_H: f64 = 62.0;
/// The least heights of the title and of rows. They grow by up to `STRETCH_MAX` in a high pane.
const TITLE_H: f64 = 46.0;
const TEXT_H: f64 = 22.0;
const CONTROL_ROW_H: f64 = CONTROL_H + 4.0;
const BOTTOM_H: f64 = 5.0;
const STRETCH_MAX: f64 = 1.5;
/// The gaps between a label and its value, and between two rows that share a line.
const LABEL_GAP: f64 = 6.0;
const PAIR_GAP: f64 = 16.0;
const LABEL: TextStyle = T13.quiet();
const PORTS_MAX: usize = 4;
/// A selector keeps its label only if this share of its width then fits.
const SELECTOR_SHARE_MIN: f64 = 0.9;
/// How far beyond a row the pointer still counts as on its field.
const HIT_MARGIN: f64 = 4.0;

/// The contents of the card.
pub struct Card<'a> {
    item: &'a Rc<Item>,
    model: &'a Service,
}

/// A label and its value.
struct Row<'a> {
    /// The label, from the longest form to the shortest.
    labels: Vec<String>,
    value: Value<'a>,
    /// The path of the field that has the value.
    path: String,
    /// The path of the field that the label shows, if it does.
    label_path: Option<String>,
}

enum Value<'a> {
    /// The address that clients use. It's drawn large.
    Address(String),
    Text(String),
    Control(Control<'a>),
}

/// One row, or two that share a line.
type Line<'a> = Vec<Row<'a>>;

impl<'a> Card<'a> {
    pub fn new(item: &'a Rc<Item>, model: &'a Service) -> Card<'a> {
        Card { item, model }
    }

    /// Returns the width in a pane with space to spare.
    pub fn preferred_w(&self) -> f64 {
        let rows = self.rows(f64::MAX, 1);
        let widest = rows.iter().map(|row| row.width(row.labels.first())).fold(0.0, f64::max);
        (widest + 2.0 * PADDING).clamp(W_MIN, W_MAX)
    }

    /// Returns the height that the card takes of the available space, or more if it has to.
    pub fn height(&self, space: Area, can_pair: bool) -> f64 {
        let least = least_h(&self.lines(space, can_pair));
        space.h.clamp(least, least * STRETCH_MAX)
    }

    pub fn draw(&self, scene: &mut Scene, board: &Board, area: Area, can_pair: bool) {
        let lines = self.lines(area, can_pair);
        let stretch = area.h / least_h(&lines);
        let (title, body) = area.local().inset(PADDING).split_top(TITLE_H * stretch, 0.0);

        let kind = format!("Service · {}", self.model.type_);
        let is_wrong = self.model.ports.iter().any(|port| port.is_wrong);
        let card = SubjectCard {
            item: self.item,
            caption: first_fitting(&[&kind, &self.model.type_], title.w - TITLE_FRAME_W, T13),
            look: if is_wrong { Look::Failed } else { Look::Normal },
            title: title.centered(title.w, if title.h >= LARGE_TITLE_FROM_H { 52.0 } else { 38.0 }),
            delete: self.item.delete_handle(),
        };

        card.draw(scene, board, area, &|painter| {
            if !lines.is_empty() {
                painter.across(0.0, area.w, body.y, "divider");
            }

            let mut rest = body.moved(0.0, 2.0);
            for line in &lines {
                let line_area;
                (line_area, rest) = rest.split_top(line[0].height() * stretch, 0.0);

                let widths: Vec<f64> = line.iter().map(Row::least_w).collect();
                for (row, area) in line.iter().zip(line_area.columns(&widths, PAIR_GAP)) {
                    row.draw(painter, area);
                }
            }
        });
    }

    /// Returns the lines with as many ports as fit, and at least one.
    fn lines(&self, space: Area, can_pair: bool) -> Vec<Line<'a>> {
        let width = space.w - 2.0 * PADDING;
        let with_ports = |ports: usize| {
            let mut lines: Vec<Line<'a>> = Vec::new();
            for row in self.rows(width, ports) {
                let has_space = |line: &&mut Line<'a>| {
                    matches!(line.as_slice(), [first] if first.is_control() == row.is_control()
                        && first.least_w() + PAIR_GAP + row.least_w() <= width)
                };
                match lines.last_mut().filter(|line| can_pair && has_space(line)) {
                    Some(line) => line.push(row),
                    None => lines.push(vec![row]),
                }
            }
            lines
        };

        let fitting =
            (2..=PORTS_MAX).rev().map(with_ports).find(|lines| least_h(lines) <= space.h + 0.01);
        fitting.unwrap_or_else(|| with_ports(1))
    }

    fn rows(&self, width: f64, ports_max: usize) -> Vec<Row<'a>> {
        let model = self.model;
        let row = |label: &str, path: &str, value| Row {
            labels: vec![label.into()],
            value,
            path: path.into(),
            label_path: None,
        };
        if !model.has_endpoints {
            return vec![row(
                t!("service-label-cluster-ip"),
                "spec.clusterIP",
                Value::Text("None".into()),
            )];
        }

        let address = match model.address.as_str() {
            "None" => Value::Text(t!("service-label-headless").into()),
            ip => Value::Address(ip.into()),
        };
        let mut rows = vec![row(t!("service-label-cluster-ip"), "spec.clusterIP", address)];

        let external_path =
            if model.type_ == "LoadBalancer" { "spec.type" } else { "spec.externalIPs" };
        let pending = (model.type_ == "LoadBalancer").then(|| "<pending>".to_owned());
        let external = first_and_count(&model.external_addresses).or(pending);
        if let Some(text) = external {
            rows.push(row(t!("service-label-external"), external_path, Value::Text(text)));
        }

        let node_ports = model.ports.iter().filter(|port| port.node_port != 0);
        let node_ports: Vec<String> = node_ports.map(|port| port.node_port.to_string()).collect();
        if let Some(text) = first_and_count(&node_ports) {
            rows.push(row("nodePort", "spec.ports[*].nodePort", Value::Text(text)));
        }

        let selector = selector_chip(self.item, &model.selector, width);
        rows.push(row(t!("labels-label-selector"), "spec.selector", Value::Control(selector)));

        // A port with a fault is never one of those that are left out.
        let mut shown: Vec<(usize, &Port)> = model.ports.iter().enumerate().collect();
        if shown.len() > ports_max {
            base::sort::by_key(&mut shown, |(_, port)| !port.is_wrong);
        }
        rows.extend(shown.iter().take(ports_max).map(|(index, port)| self.port_row(*index, port)));
        if shown.len() > ports_max {
            let more = t!("service-label-more-ports", count = shown.len() - ports_max);
            rows.push(row(&more, "spec.ports", Value::Text(String::new())));
        }
        rows
    }

    fn port_row(&self, index: usize, port: &Port) -> Row<'a> {
        let number = match port.protocol.as_str() {
            "" | "TCP" => port.port.to_string(),
            protocol => format!("{}/{protocol}", port.port),
        };
        let chip = Control::Chip {
            text: port.target.clone(),
            fill: if port.is_wrong { ChipFill::Failed } else { ChipFill::Plain },
            handle: self.item.handle_on(HandleKind::TargetPort, &index.to_string()),
        };

        let labels = vec![
            format!("port {number} → targetPort"),
            format!("{number} → targetPort"),
            format!("port {number} →"),
            format!("{number} →"),
        ];
        Row {
            labels,
            value: Value::Control(chip),
            path: format!("spec.ports[{index}].targetPort"),
            label_path: Some(format!("spec.ports[{index}].port")),
        }
    }
}

/// Formats a list as `30080 +2`. The tooltip has all of it.
fn first_and_count(values: &[String]) -> Option<String> {
    match values {
        [] => None,
        [only] => Some(only.clone()),
        [first, others @ ..] => Some(format!("{first} +{}", others.len())),
    }
}

fn least_h(lines: &[Line<'_>]) -> f64 {
    TITLE_H + lines.iter().map(|line| line[0].height()).sum::<f64>() + BOTTOM_H
}

impl Row<'_> {
    fn is_control(&self) -> bool {
        matches!(self.value, Value::Control(_))
    }

    fn height(&self) -> f64 {
        match self.value {
            Value::Address(_) => TEXT_H + 4.0,
            Value::Text(_) => TEXT_H,
            Value::Control(_) => CONTROL_ROW_H,
        }
    }

    fn width(&self, label: Option<&String>) -> f64 {
        let value_w = match &self.value {
            Value::Address(text) => width_of(text, T15.bold().mono()),
            Value::Text(text) => width_of(text, T13.mono()),
            Value::Control(control) => control.width(),
        };
        label.map_or(0.0, |label| width_of(label, LABEL)) + LABEL_GAP + value_w
    }

    fn least_w(&self) -> f64 {
        self.width(self.labels.last())
    }

    fn draw(&self, painter: &mut Painter, area: Area) {
        let at = area.left_center();
        let labels: Vec<&str> = self.labels.iter().map(String::as_str).collect();
        let label = first_fitting(&labels, area.w - self.width(None), LABEL);
        let value_w = area.w - width_of(label, LABEL) - LABEL_GAP;

        let (text, styles): (&str, &[TextStyle]) = match &self.value {
            Value::Address(text) => (text, &[T20.bold(), T18.bold(), T15.bold(), T13.bold()]),
            Value::Text(text) => (text, &[T13, T12]),
            Value::Control(control) => {
                // A long selector takes its label's place. A port number always stays.
                let has_label =
                    self.labels.len() > 1 || control.width() * SELECTOR_SHARE_MIN <= value_w;
                let control_w = control.width().min(if has_label { value_w } else { area.w });
                if has_label {
                    painter.label(at, area.w, label, LABEL);
                }
                let (chip, before) =
                    area.centered(area.w, CONTROL_H).split_right(control_w, LABEL_GAP);
                painter.shows(chip, &self.path);
                if let Some(path) = &self.label_path {
                    painter.shows(before.moved(-HIT_MARGIN, 0.0), path);
                }
                return painter.control(chip, control);
            }
        };

        let fitting = styles.iter().find(|style| width_of(text, style.mono()) <= value_w);
        let style = fitting.copied().unwrap_or(T12).mono().right();
        painter.label(at, area.w, label, LABEL);
        painter.shows(area.inset(-HIT_MARGIN), &self.path);
        if !text.is_empty() {
            painter.name((area.right(), at.1), value_w, text, style);
        }
    }
}
