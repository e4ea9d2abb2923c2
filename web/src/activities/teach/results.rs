//! The teacher's results: where the class got stuck, students by steps, and transcripts.

use std::rc::Rc;

use i18n::t;
use protocol::{ClassReport, Graded, StepResult, Stopped};
use yew::prelude::*;

use crate::gate::Cleared;
use crate::gate::save::save_text;
use crate::kit::display::{exam_verdict, minutes, points};
use crate::page::terminal::screen::TerminalAction;
use crate::page::{Action, Bus, Guest};
use crate::platform::focus::focus;
use crate::widgets::program_output::program_output;

/// The byte order mark that makes spreadsheets read a CSV file as UTF-8.
const BYTE_ORDER_MARK: char = '\u{feff}';
/// How many of the steps at which students got stuck are listed without opening the rest.
const STOPS_MAX: usize = 5;

/// Properties of [`ClassResults`].
#[derive(Clone, PartialEq, Properties)]
pub struct ClassResultsProps {
    /// The graded submissions.
    pub report: Rc<ClassReport>,
}

/// Renders the report, with one table per lesson.
#[component]
pub fn ClassResults(props: &ClassResultsProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let open_row = use_state(|| None::<usize>);
    use_effect_with((), |()| focus(".class-results"));

    let report = &props.report;
    if report.all.is_empty() {
        return Html::default();
    }
    let save = {
        let report = report.clone();
        Callback::from(move |_: MouseEvent| {
            let table = Cleared::on_screen(format!("{BYTE_ORDER_MARK}{}", report.csv));
            // The browser reports a blocked download itself.
            let _ = save_text("class.csv", "text/csv", &table);
        })
    };
    let tables = Tables { report, open_row, bus };
    let (first_stops, other_stops) = report.stopped.split_at(report.stopped.len().min(STOPS_MAX));

    html! {
        <div class="class-results" tabindex="-1">
            if !report.stopped.is_empty() {
                <h3>{ t!("web-teach-stuck") }</h3>
                { stops(report, first_stops) }
            }
            if !other_stops.is_empty() {
                <details>
                    <summary>{ t!("web-teach-more-stops", count = other_stops.len()) }</summary>
                    { stops(report, other_stops) }
                </details>
            }
            { totals(report) }
            { for report.by_lesson().iter().map(|rows| tables.lesson(rows)) }
            { rejected(report) }
            <p class="row quiet">
                for result in StepResult::ALL {
                    <span><i class={classes!("check-mark", result.as_str())}></i>{ " " }{ describe(result) }</span>
                }
                <span><i class="check-mark done helped"></i>{ " " }{ t!("web-teach-helped") }</span>
            </p>
            <p class="quiet">{ t!("web-teach-limits") }</p>
            <p><button type="button" class="button soft" onclick={save}>{ t!("web-teach-save") }</button></p>
        </div>
    }
}

fn stops(report: &ClassReport, places: &[Stopped]) -> Html {
    html! { <ul class="stopped">{ for places.iter().map(|place| stop(report, place)) }</ul> }
}

fn stop(report: &ClassReport, place: &Stopped) -> Html {
    let count = place.names.len();
    let has_steps =
        report.all.iter().any(|graded| graded.lesson == place.lesson && graded.steps > 1);
    let heading = if has_steps {
        t!("web-teach-stopped", count, step = place.step, lesson = place.lesson)
    } else {
        t!("web-teach-unsolved", count, lesson = place.lesson)
    };

    html! {
        <li><strong>{ heading }</strong>
            { format!(": {}. ", place.names.join(", ")) }<span class="quiet">{ &place.missing }</span></li>
    }
}

fn table(title: &str, columns: &[&str], rows: Html, footer: Html) -> Html {
    html! {
        <div class="astable" tabindex="0" role="group" aria-label={title.to_owned()}>
            <table>
                <caption>{ title }</caption>
                <thead><tr>{ for columns.iter().map(|column| html! { <th scope="col">{ *column }</th> }) }</tr></thead>
                <tbody>{ rows }</tbody>
                { footer }
            </table>
        </div>
    }
}

fn totals(report: &ClassReport) -> Html {
    if report.totals.is_empty() {
        return Html::default();
    }
    let rows = report.totals.iter().map(|total| {
        html! {
            <tr>
                <th scope="row">{ &total.name }</th>
                <td>
                    { format!("{}%", total.percent) }
                    if total.is_exam { { format!(" · {}", exam_verdict(total.percent)) } }
                </td>
                <td>{ t!("web-teach-steps-done", done = total.solved, steps = total.count) }</td>
            </tr>
        }
    });
    let columns = [t!("web-name"), t!("web-teach-score"), t!("web-teach-completed")];
    table(t!("web-teach-totals"), &columns, rows.collect(), Html::default())
}

fn rejected(report: &ClassReport) -> Html {
    let row = |graded: &Graded| html! { <tr><th scope="row">{ name(graded) }</th>{ remarks(graded) }</tr> };
    let mut rows = report.all.iter().filter(|graded| graded.steps == 0).map(row).peekable();
    if rows.peek().is_none() {
        return Html::default();
    }
    table(
        t!("web-teach-rejected"),
        &[t!("web-name"), t!("web-teach-reason")],
        rows.collect(),
        Html::default(),
    )
}

/// The state that the lessons' tables share.
struct Tables<'a> {
    report: &'a Rc<ClassReport>,
    /// The index of the result whose transcript is open.
    open_row: UseStateHandle<Option<usize>>,
    bus: Bus,
}

impl Tables<'_> {
    fn lesson(&self, rows: &[&Graded]) -> Html {
        let Graded { lesson, lesson_id, steps, points_max, .. } = rows[0];
        let numbers: Vec<String> = (1..=*steps).map(|number| number.to_string()).collect();
        let score = if *points_max > 0 { t!("web-teach-points") } else { t!("web-teach-steps") };
        let mut columns = vec![t!("web-name"), score];
        columns.extend(numbers.iter().map(String::as_str));
        columns.extend([
            t!("web-teach-hints"),
            t!("web-teach-solutions"),
            t!("web-teach-quiz"),
            t!("web-time"),
        ]);
        columns.extend([t!("web-teach-commands"), t!("web-teach-missing"), t!("web-teach-work")]);

        let completed = |step: usize| {
            rows.iter().filter(|graded| graded.results.get(step) == Some(&StepResult::Done)).count()
        };
        let footer = html! {
            <tfoot><tr>
                <th scope="row" colspan="2">{ t!("web-teach-completed") }</th>
                { for (0..numbers.len()).map(|step| html! { <td>{ completed(step) }</td> }) }
            </tr></tfoot>
        };

        let indexes = (0..self.report.all.len())
            .filter(|index| self.report.all[*index].lesson_id == *lesson_id);
        let body = indexes.map(|index| self.row(index, columns.len())).collect();
        table(&format!("{lesson} ({lesson_id})"), &columns, body, footer)
    }

    fn row(&self, index: usize, columns: usize) -> Html {
        let graded = &self.report.all[index];
        let is_open = *self.open_row == Some(index);
        let open_row = self.open_row.setter();
        let toggle = Callback::from(move |_: MouseEvent| open_row.set((!is_open).then_some(index)));

        let report = self.report.clone();
        let bus = self.bus.clone();
        let view = Callback::from(move |_: MouseEvent| {
            let graded = &report.all[index];
            bus.visit.emit(Some((Guest::Student(name(graded).to_owned()), graded.link.clone())));
            bus.act.emit(Action::Terminal(TerminalAction::Transcript(graded.transcript.clone())));
        });

        let name = name(graded);
        let score = match graded.points_max {
            0 => t!("web-teach-steps-done", done = graded.done, steps = graded.steps),
            weight => points(weight, graded.percent),
        };

        html! {
            <>
                <tr>
                    <th scope="row">{ name }</th>
                    <td>{ score }</td>
                    { for (0..graded.results.len()).map(|step| step_cell(graded, step)) }
                    for count in graded.help_cells() {
                        <td>{ if count.is_empty() { "?" } else { &count } }</td>
                    }
                    <td>{ minutes(graded.took) }</td>
                    <td>{ graded.deeds }</td>
                    { remarks(graded) }
                    <td>
                        if !graded.link.is_empty() {
                            <button type="button" class="button" onclick={toggle} aria-expanded={is_open.to_string()}
                                aria-label={t!("web-teach-transcript-of", name)}>{ t!("web-teach-transcript") }</button>
                            <button type="button" class="button" onclick={view} title={t!("web-teach-view-hint")}
                                aria-label={t!("web-teach-view", name)}>{ t!("web-view") }</button>
                        }
                    </td>
                </tr>
                if is_open {
                    <tr><td colspan={columns.to_string()}>{ transcript(graded) }</td></tr>
                }
            </>
        }
    }
}

fn step_cell(graded: &Graded, step: usize) -> Html {
    let result = graded.results[step];
    let help = graded.help.get(step).copied().unwrap_or_default();
    let label = format!("{}. {}", describe(result), help.describe());
    let class = classes!(
        "check-mark",
        result.as_str(),
        (help.hints > 0 || help.solution).then_some("helped")
    );
    html! { <td><i {class} role="img" title={label}></i></td> }
}

fn remarks(graded: &Graded) -> Html {
    let stopped_between_steps =
        graded.missing.is_empty() && graded.results.contains(&StepResult::Stuck);
    html! {
        <td class="remarks">
            { if stopped_between_steps { t!("web-teach-not-opened") } else { graded.missing.as_str() } }
            { for graded.notes.iter().map(|note| html! { <p class="problem">{ note }</p> }) }
        </td>
    }
}

fn transcript(graded: &Graded) -> Html {
    let helped = (1u32..).zip(&graded.help).filter(|(_, help)| **help != Default::default());
    html! {
        <pre class="class-transcript" tabindex="0">
            for (number, help) in helped {
                <span class="quiet">{ t!("web-teach-step-help", number, help = help.describe()) }{ "\n" }</span>
            }
            if graded.transcript.is_empty() {
                { t!("web-teach-no-commands") }
            }
            for entry in &graded.transcript {
                <b class={classes!((entry.status != 0).then_some("problem"))}>{ format!("{} {}$ {}", minutes(entry.at), entry.source.mark(), entry.command) }</b>
                { program_output(&entry.output) }
            }
        </pre>
    }
}

fn name(graded: &Graded) -> &str {
    if graded.name.is_empty() { "?" } else { &graded.name }
}

fn describe(result: StepResult) -> &'static str {
    match result {
        StepResult::Done => t!("web-teach-completed"),
        StepResult::Stuck => t!("web-teach-step-stuck"),
        StepResult::Skipped => t!("web-teach-step-skipped"),
        StepResult::Inherited => t!("web-teach-step-inherited"),
        StepResult::Unreached => t!("web-teach-step-unreached"),
    }
}
