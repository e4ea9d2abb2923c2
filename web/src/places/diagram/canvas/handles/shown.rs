//! Which handle shows its preview or its field.

use std::rc::Rc;

use yew::prelude::*;

/// The handle whose preview is shown.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ShownHandle {
    /// The handle's ID.
    pub id: Option<AttrValue>,
    /// Whether its field is open.
    pub is_editing: bool,
    /// The handle whose field just closed. Its preview would cover the command's effect, so it stays
    /// hidden until the pointer or the focus has left.
    closed: Option<AttrValue>,
}

/// What the user did with a handle.
pub enum Change {
    /// Pointed at it, focused it or tapped it.
    Enter(AttrValue),
    /// Moved the pointer or the focus away from it.
    Leave(AttrValue),
    /// Opened its field.
    Edit(AttrValue),
    /// Submitted or canceled.
    Close,
}

impl Reducible for ShownHandle {
    type Action = Change;

    fn reduce(self: Rc<Self>, change: Change) -> Rc<Self> {
        match change {
            Change::Edit(id) => {
                Rc::new(ShownHandle { id: Some(id), is_editing: true, closed: None })
            }
            Change::Close => {
                let closed = if self.is_editing { self.id.clone() } else { None };
                Rc::new(ShownHandle { closed, ..ShownHandle::default() })
            }
            // An open field stays, although it takes the focus from its own button.
            _ if self.is_editing => self,
            Change::Enter(id) if self.closed.as_ref() == Some(&id) => self,
            Change::Enter(id) => Rc::new(ShownHandle { id: Some(id), ..ShownHandle::default() }),
            Change::Leave(id) if self.id.as_ref().or(self.closed.as_ref()) == Some(&id) => {
                Rc::default()
            }
            Change::Leave(_) => self,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(changes: impl IntoIterator<Item = Change>, want: Option<&'static str>) {
        let shown = changes.into_iter().fold(Rc::default(), ShownHandle::reduce);
        assert_eq!(shown.id, want.map(AttrValue::from));
    }

    #[test]
    fn leaving_one_handle_keeps_the_preview_of_another() {
        check([Change::Enter("a".into()), Change::Leave("a".into())], None);
        check([Change::Enter("b".into()), Change::Leave("a".into())], Some("b"));
    }

    #[test]
    fn a_field_stays_until_it_is_closed() {
        let edit = || Change::Edit("a".into());
        check([edit(), Change::Leave("a".into()), Change::Enter("b".into())], Some("a"));
        check([edit(), Change::Close], None);
    }

    #[test]
    fn a_closed_field_leaves_no_preview_under_the_pointer() {
        let (edit, enter) = (|| Change::Edit("a".into()), || Change::Enter("a".into()));
        check([edit(), Change::Close, enter()], None);
        check([edit(), Change::Close, Change::Leave("a".into()), enter()], Some("a"));
    }
}
