//! Checks the layout of every stage of the lectures and their chapters, on every screen.

use diagram::still::{Fitting, Still};
use diagram::{Card, FigureAreas, Folding};
use protocol::{
    CardSpace, Clock, Command, LECTURES, SceneAddress, SceneCommand, StageCard, StatusIcon,
};
use scenario::Scene;

use crate::page::Page;
use crate::stages::{SCREENS, Screen, layout_errors, play, take_still};

fn check(lecture: usize) {
    let scenes = Scene::lecture().unwrap();
    let mut all = Vec::new();
    for index in sweep::sample(LECTURES[lecture].clone()) {
        let scene = &scenes[index];
        let mut first_boxes = Vec::new();

        for ((address, _), (still, mut errors)) in scene.stages(index).zip(play(scene, index)) {
            let boxes = SCREENS.map(|it| still.layout(it.size, it.fitting).areas.diagram);
            if address.stage == 0 {
                first_boxes = boxes.into();
            } else if first_boxes != boxes {
                errors.push("the diagram's box differs from the first stage's".into());
            }
            errors.extend(SCREENS.into_iter().filter_map(|it| long_output_error(&still, it)));
            all.extend(errors.iter().map(|error| format!("{address} {error}")));
        }
    }
    assert!(all.is_empty(), "{}", all.join("\n"));
}

/// Returns the areas of a stage once the lecturer has printed long output.
fn improvised_areas(still: &Still, screen: Screen) -> FigureAreas {
    let reserved = still.emphasis.as_ref().and_then(|emphasis| emphasis.stage.card_space);
    FigureAreas::new(screen.size, reserved.or(Some(CardSpace::IMPROVISED)))
}

/// Checks that output which is too wide and too long for any screen stays clear of the diagram.
fn long_output_error(still: &Still, screen: Screen) -> Option<String> {
    let areas = improvised_areas(still, screen);
    let output = format!("{}\n", "evicting pod default/web ".repeat(8)).repeat(60);
    let card = Card::of_output(&output)?.layout(areas.card);

    let is_clear = areas.card.contains(card.area) && !card.area.overlaps(areas.diagram);
    (!is_clear).then(|| format!("at {}: long output covers the diagram", screen.name))
}

#[test]
fn how_kubernetes_works() {
    check(0);
}

#[test]
fn running_an_application() {
    check(1);
}

#[test]
fn the_output_of_a_drain_is_whole_beside_a_readable_diagram() {
    let mut page = Page::default();
    let command = SceneCommand::Restore(SceneAddress::parse("#scene/cluster/3/2").unwrap());
    let mut still = take_still(&mut page, command, &Default::default());

    page.send(Command::Clock(Clock::Play));
    let (_, output) = page.run("kubectl drain node-1 --ignore-daemonsets --force");
    assert!(output.ends_with("node/node-1 drained\n"), "{output}");
    page.pass(10_000);
    still.board = page.boards[&still.view].clone();

    let emphasis = still.emphasis.as_mut().unwrap();
    emphasis.output = output;
    emphasis.stage.card = Some(StageCard::Output);
    emphasis.stage.card_space = Some(CardSpace::IMPROVISED);

    for screen in SCREENS.into_iter().filter(|screen| screen.fitting == Fitting::Lecture) {
        let mut layout = still.layout(screen.size, screen.fitting);
        // On a phone, the output may scroll.
        if screen.size.w < 1000.0 {
            layout.card = None;
        } else {
            assert_eq!(layout.plain.folding, Folding::None, "at {}", screen.name);
            assert_eq!(layout.areas.diagram.h, screen.size.h, "at {}", screen.name);
        }
        assert_eq!(layout_errors(&layout, screen), [""; 0], "at {}", screen.name);
    }
}

#[test]
fn a_container_that_lost_its_readiness_was_ready_before() {
    let command = SceneCommand::Restore(SceneAddress::parse("#scene/probes/3").unwrap());
    let picture = take_still(&mut Page::default(), command, &Default::default());

    let container = picture.board.item("container/default/web-a/web").unwrap();
    let marks = Vec::from_iter(container.spans.iter().map(|span| span.mark));
    assert_eq!(marks, [StatusIcon::Ready, StatusIcon::NotReady]);
}
