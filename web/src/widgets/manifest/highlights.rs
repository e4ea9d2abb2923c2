//! Finds the lines and shapes that belong to the field that the user points at.

use std::collections::BTreeSet;

use diagram::Area;
use protocol::{Field, Fit, LineChange, Manifest, ManifestLine};

/// The field that an object's whole figure stands for.
pub const NAME: &str = "metadata.name";

/// Where the user points at a field.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Origin {
    Pane,
    Editor,
    Diagram,
}

/// A place in the diagram that shows a field, in pixels of the canvas.
#[derive(Clone, Debug, PartialEq)]
pub struct FieldShape {
    pub field: Field,
    pub area: Area,
    pub radius: f64,
}

impl FieldShape {
    /// Returns whether the shape stands for a whole object.
    pub fn is_whole(&self) -> bool {
        self.field.path == NAME
    }
}

/// What is highlighted.
#[derive(Default)]
pub struct Highlights<'a> {
    /// The fields of the lines that the user points at, and of those that they have to match.
    lines: Vec<Field>,
    /// The shapes of those lines.
    pub shapes: Vec<&'a FieldShape>,
    /// The fields of the lines that don't match, wherever the user points.
    mismatched_lines: Vec<Field>,
    /// The shapes at both ends of those pairs.
    pub mismatched_shapes: Vec<&'a FieldShape>,
    /// The line whose sentence is shown.
    pub described: Option<&'a ManifestLine>,
    /// The path of the subject's field that a shape shows, if the manifest has no line for it.
    pub unwritten: Option<&'a str>,
}

/// A line with its field.
struct FieldLine<'a> {
    field: Field,
    source: &'a ManifestLine,
}

impl FieldLine<'_> {
    /// Returns the line's field, in its own object and in those that were made from it.
    fn fields(&self) -> impl Iterator<Item = &Field> {
        std::iter::once(&self.field).chain(&self.source.copies)
    }
}

impl<'a> Highlights<'a> {
    /// Computes the highlights.
    pub fn of(
        manifest: &'a Manifest,
        shapes: &'a [FieldShape],
        pointed: Option<&'a (Origin, Field)>,
    ) -> Highlights<'a> {
        let lines = lines_of(manifest);
        let mut highlights = Highlights::default();

        for line in lines.iter().filter(|line| line.source.fit == Fit::Differs) {
            highlights.mismatched_lines.push(line.field.clone());
            // A `spec` stands in for a field that it lacks, and its other fields aren't at fault.
            let ends = line.fields().chain(&line.source.partners);
            for field in ends.filter(|field| Field::steps(&field.path).last() != Some("spec")) {
                add_shapes(&mut highlights.mismatched_shapes, shapes, field);
            }
        }

        if let Some((origin, field)) = pointed {
            highlights.link(&lines, shapes, *origin, field);

            let subject = manifest.documents.first().map(|document| Field::new(&document.key, ""));
            if *origin == Origin::Diagram && highlights.lines.is_empty() {
                match subject {
                    Some(subject) if subject.contains(field) => {
                        highlights.unwritten = Some(&field.path)
                    }
                    _ => highlights.shapes.clear(),
                }
            }
        }
        highlights
    }

    fn link(
        &mut self,
        lines: &[FieldLine<'a>],
        shapes: &'a [FieldShape],
        origin: Origin,
        field: &Field,
    ) {
        let mut own = lines_showing(lines, field);
        if own.is_empty() {
            // An object without lines, such as a selected Pod, leads to the lines that refer to it.
            let scope =
                Field::new(&field.object, if field.path == NAME { "" } else { &field.path });
            let refers = |other: &Field| other.contains(&scope) || scope.contains(other);
            own.extend(lines.iter().filter(|line| line.source.partners.iter().any(refers)));
        }
        let partners: Vec<&Field> = own.iter().flat_map(|line| &line.source.partners).collect();
        self.described = own.first().map(|line| line.source).filter(|line| !line.about.is_empty());

        // A line that opens a block stands for all of it, but lighting the block would hide the partners.
        if origin != Origin::Diagram {
            own.truncate(1);
            self.lines.push(field.clone());
        }
        let others = partners.iter().flat_map(|partner| lines_showing(lines, partner));
        self.lines.extend(own.iter().copied().chain(others).map(|line| line.field.clone()));

        add_shapes(&mut self.shapes, shapes, field);
        let related = own.iter().take(1).flat_map(|line| line.fields()).chain(partners);
        for other in related.collect::<BTreeSet<_>>() {
            self.add_related_shapes(other, &own, shapes);
        }
    }

    /// Highlights the shapes of a field that the lines `own` are related to. If another object's
    /// field isn't drawn, that object's whole figure stands for it.
    fn add_related_shapes(
        &mut self,
        field: &Field,
        own: &[&FieldLine<'a>],
        shapes: &'a [FieldShape],
    ) {
        let is_drawn = add_shapes(&mut self.shapes, shapes, field);
        let object = Field::new(&field.object, "");
        if is_drawn || own.iter().any(|line| object.contains(&line.field)) {
            return;
        }

        let whole = Field::new(&field.object, NAME);
        add_shapes(&mut self.shapes, shapes, &whole);

        let mut mismatched = own.iter().filter(|line| line.source.fit == Fit::Differs);
        if mismatched.any(|line| line.source.partners.contains(field)) {
            add_shapes(&mut self.mismatched_shapes, shapes, &whole);
        }
    }

    /// Returns the paths of an object's highlighted lines.
    pub fn paths_in(&self, object: &str) -> Vec<String> {
        let fields = self.lines.iter().filter(|field| field.object == object);
        fields.map(|field| field.path.clone()).collect()
    }

    /// Returns the classes of the editor's lines, separated by commas.
    pub fn editor_marks(&self, manifest: &Manifest) -> String {
        let mut marks = String::new();
        for field in &manifest.editor_fields {
            if let Some(field) = field {
                if self.lines.contains(field) {
                    marks.push_str("linked ");
                }
                if self.mismatched_lines.contains(field) {
                    marks.push_str("mismatched");
                }
            }
            marks.push(',');
        }
        marks
    }
}

/// Returns the lines that have a field. A removed line describes the object no longer.
fn lines_of(manifest: &Manifest) -> Vec<FieldLine<'_>> {
    let mut lines = Vec::new();
    for document in &manifest.documents {
        for source in document.lines.iter().chain(&document.defaults) {
            if !source.path.is_empty() && source.change != Some(LineChange::Removed) {
                lines.push(FieldLine { field: Field::new(&document.key, &source.path), source });
            }
        }
    }
    lines
}

/// Returns the lines of a field, or else the line that has it in flow style.
fn lines_showing<'a, 'b>(lines: &'b [FieldLine<'a>], field: &Field) -> Vec<&'b FieldLine<'a>> {
    let is_inside = |line: &&FieldLine<'_>| line.fields().any(|other| field.contains(other));
    let mut found: Vec<_> = lines.iter().filter(is_inside).collect();
    if found.is_empty() {
        let around = lines.iter().filter(|line| line.fields().any(|other| other.contains(field)));
        found.extend(around.filter(|line| line.source.text().contains(['{', '['])));
    }
    found
}

/// Adds the shapes of a field, or else the closest ones that include it. Returns whether there are any.
fn add_shapes<'a>(
    found: &mut Vec<&'a FieldShape>,
    shapes: &'a [FieldShape],
    field: &Field,
) -> bool {
    let mut showing: Vec<_> = shapes.iter().filter(|shape| field.contains(&shape.field)).collect();
    if showing.is_empty() {
        let depth = |shape: &&FieldShape| Field::steps(&shape.field.path).count();
        showing.extend(shapes.iter().filter(|shape| shape.field.contains(field)));
        let deepest = showing.iter().map(depth).max();
        showing.retain(|shape| Some(depth(shape)) == deepest);
    }

    for shape in &showing {
        if found.iter().all(|other| other.area != shape.area) {
            found.push(shape);
        }
    }
    !showing.is_empty()
}

#[cfg(test)]
mod tests {
    use protocol::{Kind, ManifestDocument, YamlToken};

    use super::*;

    const SELECTOR: &str = "service spec.selector[app]";
    const TEMPLATE: &str = "deployment spec.template.metadata.labels";
    const LABEL: &str = "pod-a metadata.labels[app]";
    const SHAPES: [&str; 5] = [
        "service spec.selector",
        "service spec.clusterIP",
        LABEL,
        "pod-a metadata.name",
        "pod-b metadata.name",
    ];

    fn field(text: &str) -> Field {
        let (object, path) = text.split_once(' ').unwrap();
        Field::new(object, path)
    }

    fn document(own: &str, text: &str, line: ManifestLine) -> ManifestDocument {
        let Field { object, path } = field(own);
        ManifestDocument {
            key: object,
            kind: Kind::Object,
            title: String::new(),
            file: None,
            lines: vec![ManifestLine {
                path,
                tokens: vec![(YamlToken::Plain, text.into())],
                ..line
            }],
            defaults: Vec::new(),
            text: None,
            has_hidden_values: false,
            workload: None,
        }
    }

    /// Returns a Service and its Deployment, and a diagram in which only one of two Pods has a chip.
    fn example(fit: Fit) -> (Manifest, Vec<FieldShape>) {
        let labels = [&format!("{TEMPLATE}[app]"), LABEL, "pod-b metadata.labels[app]"];
        let selector =
            ManifestLine { partners: labels.map(field).into(), fit, ..Default::default() };
        let template = ManifestLine {
            copies: vec![field("pod-a metadata.labels")],
            partners: vec![field(SELECTOR)],
            fit,
            ..Default::default()
        };
        let manifest = Manifest {
            documents: vec![
                document(SELECTOR, "app: web", selector),
                document(TEMPLATE, "labels: {app: web}", template),
            ],
            editor_fields: vec![None, Some(field(SELECTOR))],
            ..Manifest::default()
        };

        let shape = |(text, x)| FieldShape {
            field: field(text),
            area: Area { x: f64::from(x), ..Area::default() },
            radius: 0.0,
        };
        (manifest, SHAPES.into_iter().zip(0..).map(shape).collect())
    }

    fn indexes(shapes: &[&FieldShape]) -> Vec<usize> {
        shapes.iter().map(|shape| shape.area.x as usize).collect()
    }

    fn check(origin: Origin, pointed: &str, has_lines: bool, want_shapes: &[usize]) {
        let (manifest, shapes) = example(Fit::Fits);
        let pointed = (origin, field(pointed));
        let highlights = Highlights::of(&manifest, &shapes, Some(&pointed));

        for line in [SELECTOR, TEMPLATE] {
            assert_eq!(highlights.lines.contains(&field(line)), has_lines, "{line}");
        }
        assert_eq!(indexes(&highlights.shapes), want_shapes);
        assert!(highlights.mismatched_shapes.is_empty());
    }

    #[test]
    fn a_selector_leads_to_labels_or_to_pods_without_a_chip() {
        check(Origin::Pane, SELECTOR, true, &[0, 2, 4]);
        check(Origin::Diagram, SHAPES[0], true, &[0, 2, 4]);
    }

    #[test]
    fn a_label_leads_to_its_template_and_the_selector() {
        check(Origin::Diagram, LABEL, true, &[2, 0]);
    }

    #[test]
    fn a_shape_without_a_line_is_highlighted_only_for_the_subject() {
        check(Origin::Diagram, SHAPES[1], false, &[1]);
        check(Origin::Diagram, "node metadata.name", false, &[]);
    }

    #[test]
    fn a_mismatch_is_marked_at_both_ends() {
        let (manifest, shapes) = example(Fit::Differs);
        let highlights = Highlights::of(&manifest, &shapes, None);
        assert_eq!(indexes(&highlights.mismatched_shapes), [0, 2]);
        assert_eq!(highlights.editor_marks(&manifest), ",mismatched,");

        let pointed = (Origin::Pane, field(SELECTOR));
        let highlights = Highlights::of(&manifest, &shapes, Some(&pointed));
        assert_eq!(indexes(&highlights.mismatched_shapes), [0, 2, 4]);
    }
}
