//! The browser's APIs in the form that the page needs. Nothing here knows the page's state.

pub mod deferred;
pub mod dom;
pub mod focus;
pub mod js;
pub mod keys;
pub mod language;
pub mod menus;
pub mod query;
pub mod storage;
pub mod theme;
pub mod window_events;
