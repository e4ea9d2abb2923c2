//! The first lines of the playground's terminal. The build puts the same markup into `index.html`, in
//! English, so that it's on screen before the page starts.

use i18n::t;
use protocol::GUIDE_FOLDER;
use web_sys::Element;
use yew::prelude::*;

use super::input::remember;
use crate::kit::roving_tabindex::move_focus;
use crate::page::{Bus, WindowSize, window_size};
use crate::platform::focus::{PROMPT, focus};
use crate::widgets::guide_links;

/// Has `{id}` for each message. The style sheet shows only the first of its links.
const TEMPLATE: &str = include_str!("../../../loader/welcome.html");

/// Renders the welcome, whose buttons run their commands.
#[component]
pub fn Welcome() -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let content = use_memo(bus.language.clone(), |_| {
        Html::from_html_unchecked(markup(guide_links::is_available()).into())
    });

    let onclick = Callback::from(move |event: MouseEvent| {
        let button =
            event.target_dyn_into::<Element>().filter(|target| target.tag_name() == "BUTTON");
        let Some(command) = button.and_then(|button| button.text_content()) else { return };

        remember(&command);
        bus.run.emit(command);
        // On a phone, the keyboard would cover the output.
        if window_size() != WindowSize::Phone {
            focus(PROMPT);
        }
    });
    html! { <div data-roving="" {onclick} onkeydown={move_focus}>{ (*content).clone() }</div> }
}

fn markup(has_guide: bool) -> String {
    let messages = [
        ("{web-terminal-welcome}", t!("web-terminal-welcome")),
        ("{web-terminal-welcome-input}", t!("web-terminal-welcome-input")),
        ("{web-terminal-welcome-new}", t!("web-terminal-welcome-new")),
        ("{web-terminal-welcome-guide}", t!("web-terminal-welcome-guide")),
        ("{web-terminal-welcome-lessons}", t!("web-terminal-welcome-lessons")),
        ("{web-terminal-offer-get}", t!("web-terminal-offer-get")),
        ("{web-terminal-offer-scale}", t!("web-terminal-offer-scale")),
        ("{web-terminal-offer-drain}", t!("web-terminal-offer-drain")),
    ];

    let lines = TEMPLATE.split_inclusive('\n');
    let mut markup: String =
        lines.filter(|line| has_guide || !line.contains(GUIDE_FOLDER)).collect();
    for (placeholder, text) in messages {
        markup = markup.replace(placeholder, &text.replace('&', "&amp;").replace('<', "&lt;"));
    }
    markup
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_message_is_filled_in() {
        assert!(!markup(true).contains('{'), "{}", markup(true));
    }

    #[test]
    fn a_page_without_the_guide_offers_the_lessons() {
        let first_link = |has_guide| {
            let markup = markup(has_guide);
            markup.split("href=\"").nth(1).and_then(|rest| rest.split('"').next().map(String::from))
        };
        let lessons = protocol::Address::default().with_mode(Some(protocol::Mode::Lessons));

        assert_eq!(
            first_link(true).as_deref(),
            Some(&*format!("{GUIDE_FOLDER}{}/", protocol::STORY))
        );
        assert_eq!(first_link(false), Some(lessons.to_string()));
    }
}
