//! Matches the workers' reviews with the exports that wait for them.

use std::cell::{Cell, RefCell};

use protocol::{Command, Export, LinkChoices, LinkCommand, Review};
use yew::Callback;

thread_local! {
    static LAST_ID: Cell<u32> = const { Cell::new(0) };
    static WAITING: RefCell<Vec<(u32, Callback<Review>)>> = const { RefCell::new(Vec::new()) };
}

/// Asks a worker to review an export.
pub fn request(
    send: &Callback<Command>,
    export: Export,
    choices: LinkChoices,
    onreview: Callback<Review>,
) {
    let id = LAST_ID.get() + 1;
    LAST_ID.set(id);
    WAITING.with_borrow_mut(|waiting| waiting.push((id, onreview)));
    send.emit(Command::Link(LinkCommand::Review { id, export, choices }));
}

/// Delivers a review from any worker.
pub fn receive(review: Review) {
    let request = WAITING.with_borrow_mut(|waiting| {
        let index = waiting.iter().position(|(id, _)| *id == review.id)?;
        Some(waiting.remove(index))
    });
    if let Some((_, onreview)) = request {
        onreview.emit(review);
    }
}

/// Reports the waiting exports as unchecked, because a worker has failed. The user then decides.
pub fn fail_all() {
    for (_, onreview) in WAITING.take() {
        onreview.emit(Review::default());
    }
}
