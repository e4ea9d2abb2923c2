//! Plays a scene file, prints each stage's output and problems, and draws the stages as an HTML file.
//! It also solves the task, and lists the handles of its diagram. Of a story, it lists each stage's
//! handles, and draws the stage before and after its goal in both of a story's panes.
//!
//! `cargo run --package session --example stages -- OUT.html FILE [parts] [SCREEN]`
//!
//! `parts` lists the keys, fields and texts that each stage can select. `SCREEN` is the window size
//! to draw and list, such as `360x600`, or `wide-chapter` or `narrow-chapter`.

// The tests use more of these modules.
#![allow(dead_code)]

#[path = "../tests/it/page.rs"]
mod page;
#[path = "../tests/it/panes.rs"]
mod panes;
#[path = "shared/sheet.rs"]
mod sheet;
#[path = "../tests/it/stages.rs"]
mod stages;
#[path = "shared/story.rs"]
mod story;
#[path = "../tests/it/task.rs"]
mod task;

use std::error::Error;

use diagram::Scene;
use diagram::still::{self, Fitting, Still};
use stages::{SCREENS, Screen};

const USAGE: &str = "usage: stages OUT.html FILE [parts] [SCREEN]";

fn main() -> Result<(), Box<dyn Error>> {
    let args: Vec<String> = std::env::args().skip(1).collect();
    let [out, file, options @ ..] = &args[..] else { return Err(USAGE.into()) };
    let has_option = |name: &str| options.iter().any(|option| option == name);
    let screen = SCREENS.into_iter().find(|it| has_option(it.name)).unwrap_or(SCREENS[0]);

    let text = std::fs::read_to_string(file)?;
    let scene = scenario::Scene::parse(&text).map_err(|invalid| invalid.to_string())?;
    let mut html = sheet::head() + &format!("<style>{}</style>", still::style());
    let problem_count = if scene.outline.is_story {
        story::report(&scene, has_option("parts"), &mut html)?
    } else {
        report(&scene, screen, has_option("parts"), &mut html)?
    };

    std::fs::write(out, html)?;
    if problem_count > 0 { Err(format!("{problem_count} problems").into()) } else { Ok(()) }
}

/// Prints each stage and the task, and adds their figures to `html`. Returns the number of problems.
fn report(
    scene: &scenario::Scene,
    screen: Screen,
    lists_parts: bool,
    html: &mut String,
) -> Result<usize, String> {
    let reports = scene.verify()?;
    let results = reports.iter().zip(stages::play(scene, protocol::FIRST_OWN_SCENE));

    let mut listed = Vec::new();
    let mut problem_count = 0;
    for ((address, stage), (report, (picture, errors))) in scene.stages(0).zip(results) {
        let number = format!("{}/{}", address.step + 1, address.stage + 1);
        println!("## {number} {}\n{}", stage.text(), report.transcript.trim_end());
        for problem in report.problems.iter().chain(&report.guesses).chain(&errors) {
            println!("PROBLEM in {number}: {problem}");
            problem_count += 1;
        }

        if lists_parts {
            let parts = parts_of(&picture.layout(screen.size, screen.fitting).plain);
            let new = parts.iter().filter(|part| !listed.contains(*part));
            new.for_each(|part| println!("  {part}"));
            listed = parts;
        }
        *html += &figure(&picture, screen, &format!("{number} {}", still::sentence_html(stage)));
    }

    if let (Some(task), Some(report)) = (&scene.chapter.task, reports.last()) {
        let solved = task::solve(scene, task);
        println!("## Task: {}\n{}", task.goal.text, report.transcript.trim_end());
        for handle in &solved.handles {
            println!("  handle {handle}");
        }
        for problem in report.problems.iter().chain(&report.guesses).chain(&solved.errors) {
            println!("PROBLEM in the task: {problem}");
            problem_count += 1;
        }

        *html += &figure(&solved.picture, screen, "Task");
    }
    Ok(problem_count)
}

/// Lists each item with its own texts, then the other texts and the fields.
fn parts_of(scene: &Scene) -> Vec<String> {
    let mut texts = scene.texts();
    let mut parts = Vec::new();
    for figure in Vec::from_iter(scene.figures()).into_iter().rev() {
        let own = texts.extract_if(.., |(_, area)| figure.area().contains(*area));
        let own: Vec<_> = own.map(|(text, _)| text).collect();
        parts.push(format!("{} {own:?}", figure.key().unwrap_or("(button)")));
    }
    parts.reverse();

    parts.push(format!("{:?}", Vec::from_iter(texts.iter().map(|(text, _)| text))));
    let fields = scene.fields().iter().filter(|shown| !shown.field.path.is_empty());
    parts.extend(fields.map(|shown| format!("{}@{}", shown.field.object, shown.field.path)));
    parts
}

/// Returns a still below the HTML `caption`.
fn figure(picture: &Still, screen: Screen, caption: &str) -> String {
    let drawing = match screen.fitting {
        Fitting::Lecture => picture.lecture_html(screen.size),
        Fitting::Chapter | Fitting::Whole => picture.html(screen.size),
    };
    format!(
        "<figure style='width: {}px'><p>{caption}</p><div style='height: {}px'>{drawing}</div>{}</figure>",
        screen.size.w,
        screen.size.h,
        still::symbols(&drawing),
    )
}
