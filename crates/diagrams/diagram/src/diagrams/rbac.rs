//! Lays out the RBAC diagram: an example request above a row for each subject of a binding, with a
//! column for each namespace where it may apply.

use std::rc::Rc;

use i18n::t;
use protocol::model::rbac::{Access, AccessTable, Grant};
use protocol::{Handle, HandleKind, Item, Kind, Model, Overflow};

use super::area::{children, model};
use super::fitting::{Slots, cut};
use super::header::{Field, Header};
use super::overflow::{count_of, hide, more_rows};
use super::severity;
use crate::area::{Area, count_fitting};
use crate::board::Board;
use crate::painter::Painter;
use crate::scene::{Scene, Size};
use crate::shapes::{Card, Control, Look, PANEL_RADIUS, REGION_RADIUS};
use crate::style::{Ink, T12, T13, T14, TextStyle};
use crate::text::{fitting_style, width_of};

const GAP: f64 = 6.0;
const TITLE_H: f64 = 28.0;
const ROW_H_MIN: f64 = 34.0;
const ROW_H_MAX: f64 = 96.0;
const CELL_H_MAX: f64 = 48.0;
/// The minimum and maximum width of a namespace's column.
const COLUMN_W_MIN: f64 = 58.0;
const COLUMN_W_MAX: f64 = 130.0;
/// The share of the width that the bindings take at least.
const BINDINGS_SHARE: f64 = 0.41;
/// The same in a wide pane with at most this many columns.
const WIDE_BINDINGS_SHARE: f64 = 0.5;
const FEW_COLUMNS: usize = 6;
/// From this width of a binding, its role is beside its subject, and from the second its name too.
const ROLE_BESIDE_FROM_W: f64 = 330.0;
const NAME_FROM_W: f64 = 430.0;
const KNOB_RADIUS: f64 = 12.0;
/// From this width, a column has a larger title.
const LARGE_TITLE_FROM_W: f64 = 76.0;
/// From this width, a binding's subject and role can share a line, beside its icon and its knob.
const ONE_LINE_FROM_W: f64 = 200.0;
const ICON_AND_KNOB_W: f64 = 56.0;
/// The width of a binding apart from its subject, arrow and role.
const CHAIN_FRAME_W: f64 = 46.0;
/// From this width, a denial has its cross beside its knob.
const CROSS_BESIDE_FROM_W: f64 = 62.0;
/// The shares of a binding's subject, of its role, and of an arrow that has no name.
const SUBJECT_WEIGHT: f64 = 1.1;
const ROLE_WEIGHT: f64 = 1.25;
const SHORT_ARROW_WEIGHT: f64 = 0.25;
/// How far a binding's name and its arrow are from the middle of the row.
const ARROW_NAME_RISE: f64 = 6.0;
const NAMED_ARROW_DROP: f64 = 7.0;
/// The same for the two lines of an access level.
const UPPER_LINE_RISE: f64 = 8.0;
const LOWER_LINE_DROP: f64 = 6.5;

const HEADER_GAP: f64 = 10.0;
const TITLE_INDENT: f64 = 12.0;
const BINDING_PADDING: f64 = 9.0;
const CELL_MARGIN: f64 = 4.0;
/// The gap between the bindings and the first column.
const BINDINGS_GAP: f64 = GAP + 2.0;
/// The gap between a binding's role and its knob.
const KNOB_GAP: f64 = 4.0;
/// How far a column's title is below the middle of the title row.
const TITLE_DROP: f64 = 1.0;
/// The end of an arrow, which the binding's name leaves free.
const ARROW_TIP_W: f64 = 8.0;

/// The space on each side of a column's title, and of an access level that lists its resources.
const TEXT_PADDING: f64 = 3.0;
/// The space that an access level's lower line needs on each side for the larger font, and at least.
const LARGE_LEVEL_PADDING: f64 = 5.0;
const LEVEL_PADDING_MIN: f64 = 1.0;

/// How far a denial's cross is to the left of the cell's center, and its knob to the right.
const CROSS_SHIFT: f64 = 16.0;
const KNOB_SHIFT: f64 = 14.0;
/// In a narrow cell, the cross is in the top left corner, and the knob is closer to the center.
const CORNER_CROSS_INSET: f64 = 7.0;
const NARROW_KNOB_SHIFT: f64 = 4.0;

/// The columns of the table.
struct Columns<'a> {
    bindings: Area,
    namespaces: Vec<(&'a str, Area)>,
    /// The column of cluster-scoped resources.
    cluster: Area,
}

/// Lays out the RBAC diagram.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let mut items = board.items();
    let Some(subject) = items.find(|item| matches!(item.model, Model::AccessTable(_))) else {
        return scene;
    };
    let table = model!(subject, AccessTable);
    let area = Area::of(board, size);

    let card = header(subject, &table).draw(&mut scene, board, area);
    let body = area.below(card.bottom() + HEADER_GAP);
    let mut hidden = table.omitted.clone();
    let names = shown_namespaces(&table, body);
    count_of(&mut hidden, "Namespace", "").hidden += (table.namespaces.len() - names.len()) as u32;

    let (rows, body, hidden) = fit_rows(board, &table, body, hidden);
    let columns = Columns::of(&names, body);
    columns.draw(scene.painter(), &table);

    for (row, Area { y, h, .. }) in rows.iter().zip(row_areas(body, rows.len())) {
        draw_access(scene.painter(), row, &table, &columns, Area { y, h, ..body });
        draw_binding(&mut scene, row, Area { y, h, ..columns.bindings });
    }

    let bottom = more_rows(&mut scene, hidden, [area.x, area.right()], body.bottom());
    area.finish(scene, board, bottom)
}

fn header<'a>(subject: &'a Rc<Item>, table: &'a AccessTable) -> Header<'a> {
    let request = Field {
        label: t!("rbac-label-request"),
        control: Control::chip(&table.request, None),
        path: "",
    };
    let status = if table.allowed { t!("rbac-label-allowed") } else { "403 Forbidden" };
    Header {
        fields: vec![request],
        status: status.into(),
        ..Header::new(subject, &table.subject_kind)
    }
}

/// Returns the first namespaces that fit, but always the one in which the example request fails.
fn shown_namespaces(table: &AccessTable, body: Area) -> Vec<&str> {
    // One column is for cluster-scoped resources, and even the narrowest pane shows one namespace.
    let column_count = count_fitting(body.w * (1.0 - BINDINGS_SHARE), COLUMN_W_MIN, GAP);
    let most = column_count.max(2) - 1;

    let mut names: Vec<&str> = table.namespaces.iter().take(most).map(String::as_str).collect();
    if let Some((_, denied)) = &table.denied
        && !names.contains(&denied.as_str())
    {
        names.pop();
        names.push(denied);
    }
    names
}

/// Returns the rows that fit, the space of the table, and the counts of what is left out.
fn fit_rows<'a>(
    board: &'a Board,
    table: &AccessTable,
    body: Area,
    hidden: Vec<Overflow>,
) -> (Vec<&'a Rc<Item>>, Area, Vec<Overflow>) {
    let is_denied = |row: &Item| table.denied.as_ref().is_some_and(|(key, _)| *key == row.key);
    let priority = |row: &Item| severity(row) + u8::from(is_denied(row));

    // The buttons take height from the rows, which can hide more rows and need more buttons.
    let mut buttons_h = 0.0;
    loop {
        let area =
            Area { h: body.h - buttons_h, ..body }.at_least(TITLE_H + 2.0 * (ROW_H_MIN + GAP));
        let mut rows: Slots<'a> = children(board, None, Kind::Binding).map(Some).collect();
        let mut hidden = hidden.clone();
        for row in cut(&mut rows, count_fitting(area.h - TITLE_H - GAP, ROW_H_MIN, GAP), &priority)
        {
            hide(count_of(&mut hidden, binding_kind(row), ""), row);
        }

        let needed_h =
            more_rows(&mut Scene::default(), hidden.clone(), [area.x, area.right()], 0.0);
        if needed_h <= buttons_h {
            return (rows.into_iter().flatten().collect(), area, hidden);
        }
        buttons_h = needed_h;
    }
}

/// Divides the space below the column titles into `count` rows of equal, limited height.
fn row_areas(body: Area, count: usize) -> Vec<Area> {
    let below_titles = body.below(body.y + TITLE_H);
    let h = (below_titles.h - GAP).min(count as f64 * (ROW_H_MAX + GAP));
    Area { h, ..below_titles }.rows(&vec![1.0; count], GAP)
}

fn binding_kind(row: &Item) -> &'static str {
    if row.namespace.is_empty() { "ClusterRoleBinding" } else { "RoleBinding" }
}

impl<'a> Columns<'a> {
    fn of(names: &[&'a str], body: Area) -> Columns<'a> {
        let count = names.len() + 1;
        let share = if body.is_wide() && count <= FEW_COLUMNS {
            1.0 - WIDE_BINDINGS_SHARE
        } else {
            1.0 - BINDINGS_SHARE
        };
        let (all, bindings) =
            body.split_right((body.w * share).min(count as f64 * COLUMN_W_MAX), BINDINGS_GAP);

        let areas = all.columns(&vec![1.0; count], GAP);
        Columns {
            bindings,
            cluster: areas[count - 1],
            namespaces: names.iter().copied().zip(areas).collect(),
        }
    }

    fn draw(&self, painter: &mut Painter, table: &AccessTable) {
        let title = |painter: &mut Painter, area: Area, text: &str, style: TextStyle| {
            let size = if area.w >= LARGE_TITLE_FROM_W { T14 } else { T12 };
            let at = (area.center_x(), area.y + TITLE_H / 2.0 + TITLE_DROP);
            painter.name(at, area.w - 2.0 * TEXT_PADDING, text, style.sized(size).centered());
        };

        for (name, area) in &self.namespaces {
            let is_denied = table.denied.as_ref().is_some_and(|(_, denied)| denied == name);
            painter.region(*area, Look::Normal);
            let ink = if is_denied { Ink::Failed } else { Ink::Normal };
            title(painter, *area, name, T13.bold().ink(ink));
        }
        painter.rounded(self.cluster, REGION_RADIUS, "divider");
        title(painter, self.cluster, t!("rbac-label-cluster"), T13.quiet());

        let at = (self.bindings.x + TITLE_INDENT, self.bindings.y + TITLE_H / 2.0 + TITLE_DROP);
        painter.label_if_fits(
            at,
            self.bindings.w - TITLE_INDENT,
            t!("rbac-label-bindings"),
            T13.quiet(),
        );
    }
}

/// Draws a subject and the role that a binding gives it.
fn draw_binding(scene: &mut Scene, row: &Rc<Item>, area: Area) {
    let grant = model!(row, Grant);
    let look = Look::of_problem(row.state.mark);
    let glyph = if grant.subject_kind == "ServiceAccount" { "k-account" } else { "k-client" };
    let subject = Card { glyph, name: &grant.subject, ..Card::default() };
    let handle = row.handle(HandleKind::RemoveBinding);

    scene.object(row, area, PANEL_RADIUS, &mut |painter, area| {
        painter.panel(area, look);

        painter.shows(area, "metadata.name");
        let inner = area.inset(BINDING_PADDING);
        if area.w >= ROLE_BESIDE_FROM_W {
            let (knob, inner) = inner.split_right(2.0 * KNOB_RADIUS, KNOB_GAP);
            painter.knob(knob.center(), KNOB_RADIUS, handle);
            return draw_chain(painter, row, &grant, subject, inner);
        }

        // The role goes after the subject if it fits there, and otherwise above it.
        painter.shows(area, &subject_path(row));
        painter.shows(area, "roleRef");
        let both = format!("{} → {}", grant.subject, grant.role);
        let has_both =
            area.w >= ONE_LINE_FROM_W && width_of(&both, T13.bold()) + ICON_AND_KNOB_W <= inner.w;
        let name = if has_both { &both } else { &grant.subject };
        let caption = if severity(row) > 0 {
            &grant.verbs
        } else if has_both {
            &row.label
        } else {
            &grant.role
        };
        painter.card_contents(inner, Card { name, captions: &[caption], look, handle, ..subject });
    });
}

/// Draws the subject on the left and the role on the right, with the binding as an arrow.
fn draw_chain(painter: &mut Painter, row: &Item, grant: &Grant, subject: Card<'_>, area: Area) {
    let look = Look::of_problem(row.state.mark);
    let arrow_weight = if area.w + CHAIN_FRAME_W >= NAME_FROM_W { 1.0 } else { SHORT_ARROW_WEIGHT };
    let parts = area.columns(&[SUBJECT_WEIGHT, arrow_weight, ROLE_WEIGHT], GAP);
    painter.card_contents(parts[0], Card { captions: &[&grant.subject_kind], ..subject });

    let arrow = parts[1];
    let y = area.center_y();
    let at = (arrow.center_x() - ARROW_TIP_W / 2.0, y - ARROW_NAME_RISE);
    let has_name =
        painter.label_if_fits(at, arrow.w - ARROW_TIP_W, &row.label, T12.quiet().centered());
    let y = if has_name { y + NAMED_ARROW_DROP } else { y };
    painter.arrow(&[(arrow.x, y), (arrow.right(), y)], look);

    let captions = [if severity(row) > 0 { grant.verbs.as_str() } else { &grant.role_kind }];
    let role = Card { glyph: "k-role", name: &grant.role, captions: &captions, look, handle: None };
    painter.card_contents(parts[2], role);

    painter.shows(parts[0].padded(-CELL_MARGIN, CELL_MARGIN), &subject_path(row));
    painter.shows(parts[2].padded(-CELL_MARGIN, CELL_MARGIN), "roleRef");
}

/// Returns the path of a row's subject in its binding. The row's key ends in the index.
fn subject_path(row: &Item) -> String {
    format!("subjects[{}]", row.key.rsplit('#').next().unwrap_or_default())
}

/// Draws a row's access in each column, and the handles that grant it where it has none.
fn draw_access(
    painter: &mut Painter,
    row: &Item,
    table: &AccessTable,
    columns: &Columns<'_>,
    line: Area,
) {
    let grant = model!(row, Grant);
    let cell = |column: Area| {
        Area { x: column.x, w: column.w, ..line }.inset(CELL_MARGIN).centered(column.w, CELL_H_MAX)
    };
    let role = match grant.role_kind.as_str() {
        "Role" => format!("role/{}/{}", row.namespace, grant.role),
        _ => format!("clusterrole/{}", grant.role),
    };
    draw_level(painter, &role, grant.cluster_access, cell(columns.cluster), "");

    // A ClusterRoleBinding applies in every namespace.
    if row.namespace.is_empty() {
        let all = columns.namespaces.iter().map(|(_, column)| *column).reduce(Area::union);
        if let Some(all) = all {
            draw_level(painter, &role, grant.access, cell(all), &grant.resources);
        }
        return;
    }

    for (name, column) in &columns.namespaces {
        let add = row.handle_on(HandleKind::AddBinding, name);
        let area = cell(*column);
        let is_denied =
            table.denied.as_ref().is_some_and(|(key, denied)| *key == row.key && denied == name);
        if row.namespace == *name {
            draw_level(painter, &role, grant.access, area, &grant.resources);
        } else if is_denied {
            draw_denial(painter, area, add);
        } else {
            painter.knob(area.center(), KNOB_RADIUS, add);
        }
    }
}

/// Draws an access level with its resources, if they fit. Those that can change objects are green.
fn draw_level(
    painter: &mut Painter,
    role: &str,
    access: Option<Access>,
    area: Area,
    resources: &str,
) {
    let Some(access) = access else { return };
    painter.shows_of(area, role, "rules");
    painter.inner_box(area, if access >= Access::Write { Look::Ready } else { Look::Normal });

    let level = t!("rbac-label-access", level = access.name());
    let may = t!("rbac-label-may");
    let (x, y) = area.center();
    let width = area.w - 2.0 * TEXT_PADDING;

    // Without "may", the box would look like a button that deletes.
    let permission = format!("{may} {level}");
    let has_resources = !resources.is_empty()
        && width_of(&permission, T12) <= width
        && width_of(resources, T12.bold()) <= width;
    let (above, below) = if has_resources { (&*permission, resources) } else { (may, &*level) };
    let style = fitting_style(below, area.w - 2.0 * LARGE_LEVEL_PADDING, &[T14.bold(), T12.bold()]);
    painter.label((x, y - UPPER_LINE_RISE), area.w, above, T12.quiet().centered());
    painter.label(
        (x, y + LOWER_LINE_DROP),
        area.w - 2.0 * LEVEL_PADDING_MIN,
        below,
        style.centered(),
    );
}

/// Marks where the example request is forbidden, beside the handle that allows it.
fn draw_denial(painter: &mut Painter, area: Area, add: Option<&Handle>) {
    painter.inner_box(area, Look::Failed);

    let (x, y) = area.center();
    match add {
        Some(_) if area.w >= CROSS_BESIDE_FROM_W => {
            painter.failure((x - CROSS_SHIFT, y));
            painter.knob((x + KNOB_SHIFT, y), KNOB_RADIUS, add);
        }
        Some(_) => {
            painter.failure((area.x + CORNER_CROSS_INSET, area.y + CORNER_CROSS_INSET));
            painter.knob((x + NARROW_KNOB_SHIFT, y), KNOB_RADIUS, add);
        }
        None => painter.failure((x, y)),
    }
}
