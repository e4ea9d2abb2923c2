//! Reports on a story: its transcript, the handles of each stage, and its figures in both panes.

use diagram::still::{self, Fitting, STORY_NARROW, STORY_WIDE, Still};
use scenario::Scene;

use crate::stages::{Screen, layout_errors};
use crate::{figure, parts_of, task};

const SCREENS: [Screen; 2] = [
    Screen { name: "wide", size: STORY_WIDE, fitting: Fitting::Chapter },
    Screen { name: "narrow", size: STORY_NARROW, fitting: Fitting::Chapter },
];

/// The smallest text that a figure may have after it has shrunk to fit, in pixels.
const TEXT_SIZE_MIN: f64 = 10.0;

/// Prints each stage, and adds its figures to `html`. Returns the number of problems.
pub fn report(scene: &Scene, lists_parts: bool, html: &mut String) -> Result<usize, String> {
    let reports = scene.verify()?;
    let stills = session::still::stages(scene)?;

    let mut problem_count = 0;
    for (index, (address, stage)) in scene.stages(0).enumerate() {
        let number = format!("{}/{}", address.step + 1, address.stage + 1);
        let report = &reports[index];
        let mut pictures = vec![&stills.stages[index]];
        pictures.extend(&stills.goal_ends[index]);

        println!("## {number} {}", stage.text());
        if let Some(goal) = &scene.steps[index].goal {
            println!("Goal: {}", goal.text.trim_end());
        }
        println!("{}", report.transcript.trim_end());
        if lists_parts {
            for part in parts_of(&pictures[0].layout(STORY_WIDE, Fitting::Chapter).plain) {
                println!("  {part}");
            }
        }
        print_handles(&pictures);

        for problem in report.problems.iter().chain(&report.guesses).chain(&errors(&pictures)) {
            println!("PROBLEM in {number}: {problem}");
            problem_count += 1;
        }

        let captions = [still::sentence_html(stage), "after its goal".into()];
        for (picture, caption) in pictures.iter().zip(captions) {
            *html += "<div style='clear: both'></div>";
            for screen in SCREENS {
                *html += &figure(picture, screen, &format!("{number} {caption}"));
            }
        }
    }
    Ok(problem_count)
}

/// Lists the handles that a stage offers, and says where one isn't drawn.
fn print_handles(pictures: &[&Still]) {
    let mut printed = Vec::new();
    for picture in pictures {
        let knobs = SCREENS.map(|it| picture.layout(it.size, it.fitting).emphasized.scene.knobs());
        for (item, handle) in picture.shown_board().handles() {
            let (kind, effect) = (handle.kind.name(), task::describe(&handle));
            let mut line = format!("  handle {kind} {}: {effect}", item.key);
            for (screen, knobs) in SCREENS.iter().zip(&knobs) {
                if !knobs.iter().any(|placed| *placed.knob.handle == handle) {
                    line += &format!(" (NOT DRAWN in the {} pane)", screen.name);
                }
            }

            if !printed.contains(&line) {
                println!("{line}");
                printed.push(line);
            }
        }
    }
}

/// Describes what is wrong with a stage's figures. A named part has to be in only one of them.
fn errors(pictures: &[&Still]) -> Vec<String> {
    let mut errors = Vec::new();
    for screen in SCREENS {
        let mut layouts =
            Vec::from_iter(pictures.iter().map(|it| it.layout(screen.size, screen.fitting)));
        let missing = Vec::from_iter(layouts.iter().map(|it| it.emphasized.missing.clone()));

        for layout in &mut layouts {
            layout.emphasized.missing.retain(|part| missing.iter().all(|it| it.contains(part)));
            let mut found = layout_errors(layout, screen);
            let smallest = layout.emphasized.scene.smallest_text() * layout.scale;
            if smallest < TEXT_SIZE_MIN {
                found.push(format!("has text of {smallest:.1} px"));
            }

            for error in found.iter().map(|it| format!("in the {} pane: {it}", screen.name)) {
                if !errors.contains(&error) {
                    errors.push(error);
                }
            }
        }
    }
    errors
}
