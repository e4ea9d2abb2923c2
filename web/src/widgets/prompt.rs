//! Connects a text field to the [line editor](crate::kit::readline). The terminal's prompt, its password
//! field and the command line of Present mode all use [`use_prompt`].

mod close_guard;
mod field;
mod key_row;
mod type_ahead;

use std::cell::{Cell, RefCell};
use std::collections::VecDeque;
use std::rc::Rc;

use protocol::{Command, TerminalCommand};
use yew::prelude::*;

use crate::kit::readline::{
    Editor, ExpansionError, History, KeyPress, Line, Search, expand, needs_history,
};
use crate::page::terminal::screen::{Choices, TerminalAction};
use crate::page::{Action, Bus};
pub use close_guard::use_close_guard;
pub use field::{Field, forward, key_press};
pub use key_row::KeyRow;
pub use type_ahead::use_type_ahead;

const CTRL_D: &str = "\u{4}";

thread_local! {
    /// All prompts see the worker's answers, so they number their requests together.
    static LATEST_REQUEST: Cell<u32> = const { Cell::new(0) };
}

/// Who gets the next line. A number is the ID of a running command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reader {
    /// The shell of the user's machine.
    Workstation,
    /// A program that takes commands, such as a shell in a Pod.
    Program(u32),
    /// A program that takes an answer or other data.
    Question(u32),
}

impl Reader {
    fn command(self) -> Option<u32> {
        match self {
            Reader::Workstation => None,
            Reader::Program(id) | Reader::Question(id) => Some(id),
        }
    }
}

/// What a prompt is connected to.
pub struct PromptOptions {
    /// Who gets the next line.
    pub reader: Reader,
    /// Whether the line is a password.
    pub is_hidden: bool,
    /// What the history keys recall.
    pub history: Rc<RefCell<History>>,
    /// The worker's latest answer to a prompt.
    pub choices: Rc<Choices>,
    /// The IDs of the commands that Ctrl-C interrupts.
    pub running: Rc<[u32]>,
    /// Called with each line, after history expansion and just before it's sent.
    pub on_line: Callback<String>,
}

/// A prompt as of one render.
pub struct Prompt {
    /// The reference to put on the `input` or `textarea`.
    pub node: NodeRef,
    options: PromptOptions,
    bus: Bus,
    editor: Rc<RefCell<Editor>>,
    outbox: Rc<RefCell<Outbox>>,
    note: UseStateHandle<Option<Note>>,
}

/// Entered lines, of which the first waits for the shell's history.
#[derive(Default)]
struct Outbox {
    lines: VecDeque<String>,
    request: Option<u32>,
}

#[derive(PartialEq)]
enum Note {
    Search(Search),
    Error(ExpansionError),
}

/// Keeps the state of a prompt.
#[hook]
pub fn use_prompt(options: PromptOptions) -> Rc<Prompt> {
    let node = use_node_ref();
    let bus = use_context::<Bus>().expect("the app provides the bus");
    // No part of a password may stay in the kill ring.
    let editor = use_memo(options.is_hidden, |_| RefCell::<Editor>::default());
    let outbox = use_mut_ref(Outbox::default);
    let note = use_state_eq(|| None);
    let prompt = Rc::new(Prompt { node, options, bus, editor, outbox, note });

    {
        let prompt = prompt.clone();
        use_effect_with(prompt.options.choices.id, move |_| prompt.receive_history());
    }

    {
        // Another reader has another history. The text in the field stays.
        let prompt = prompt.clone();
        use_effect_with(prompt.options.reader, move |_| {
            prompt.editor.borrow_mut().start_line();
            prompt.note.set(None);
        });
    }
    prompt
}

impl Prompt {
    /// Returns the text field, which must be mounted.
    pub fn field(&self) -> Field {
        Field::new(self.node.get().expect("the field is mounted").into())
    }

    /// Tells the editor what the field holds. Call it for each `input` event.
    pub fn observe(&self) {
        let mut editor = self.editor.borrow_mut();
        editor.observe(self.field().line(), self.options.history.borrow().lines());
        self.note.set(editor.search().cloned().map(Note::Search));
    }

    /// Handles an editing key, Ctrl-C, Ctrl-D or Ctrl-L. Returns whether the key is used up.
    pub fn press(&self, key: &KeyPress) -> bool {
        // A password field has no history, and a search would display its text.
        let is_search = key.is_control("r") || key.is_control("s");
        if (self.options.is_hidden && is_search) || self.edit(key) {
            return true;
        }

        // With a selection, Ctrl-C copies instead.
        if key.is_control("c") && !self.field().has_selection() {
            self.interrupt();
        } else if key.is_control("d") {
            if let Some(id) = self.options.reader.command() {
                self.send_command(TerminalCommand::Input { id, text: CTRL_D.into() });
            }
        } else if key.is_control("l") {
            self.bus.act.emit(Action::Terminal(TerminalAction::Clear));
        } else {
            return false;
        }
        true
    }

    /// Sends the line.
    pub fn enter(&self) {
        self.submit(self.take_text());
    }

    /// Sends a line as if it had been entered, and leaves the field as it is.
    pub fn submit(&self, line: String) {
        self.outbox.borrow_mut().lines.push_back(line);
        self.flush();
    }

    /// Asks for completions of the text before the cursor, and returns the request's ID.
    pub fn request_completions(&self) -> Option<u32> {
        // The page keeps only the latest answer.
        if self.outbox.borrow().request.is_some() {
            return None;
        }

        let id = next_request();
        let line = self.field().line().before().to_owned();
        self.send_command(match self.options.reader {
            Reader::Workstation => TerminalCommand::Complete { id, line },
            Reader::Program(command) => TerminalCommand::CompleteInput { id, command, line },
            Reader::Question(_) => return None,
        });
        Some(id)
    }

    /// Renders the search in progress, or why the line wasn't sent.
    pub fn note(&self) -> Html {
        let text = match &*self.note {
            Some(Note::Search(search)) => Some(search.prompt() + &search.found.text),
            Some(Note::Error(error)) => Some(error.to_string()),
            None => None,
        };
        html! { <div class="prompt-note" aria-live="polite">{ for text }</div> }
    }

    fn edit(&self, key: &KeyPress) -> bool {
        let field = self.field();
        let line = field.line();
        let history = self.options.history.borrow();
        let mut editor = self.editor.borrow_mut();

        editor.observe(line.clone(), history.lines());
        let is_used = editor.press(key, history.lines());
        if is_used || *editor.field() != line {
            field.set_line(editor.field());
        }
        self.note.set(editor.search().cloned().map(Note::Search));
        is_used
    }

    fn take_text(&self) -> String {
        let field = self.field();
        let text = field.line().text;
        field.set_line(&Line::default());
        self.editor.borrow_mut().start_line();
        self.note.set(None);
        text
    }

    fn interrupt(&self) {
        let had_text = !self.take_text().is_empty();
        self.outbox.take();

        match self.options.reader {
            Reader::Workstation | Reader::Program(_) if had_text => {}
            // An interrupt would end the session.
            Reader::Program(id) => self.send_command(TerminalCommand::CancelLine { id }),
            Reader::Question(id) => self.send_command(TerminalCommand::Interrupt { id }),
            Reader::Workstation => {
                for &id in self.options.running.iter() {
                    self.send_command(TerminalCommand::Interrupt { id });
                }
            }
        }
    }

    /// Sends lines until one refers to the history. That's the list that `history` prints, and not
    /// the saved one, so a command from another run can't get into this one unseen.
    fn flush(&self) {
        let reader = self.options.reader;
        let mut outbox = self.outbox.borrow_mut();
        while outbox.request.is_none()
            && let Some(line) = outbox.lines.pop_front()
        {
            if matches!(reader, Reader::Question(_)) || !needs_history(&line) {
                self.send(line);
                continue;
            }

            let id = next_request();
            outbox.lines.push_front(line);
            outbox.request = Some(id);
            self.send_command(TerminalCommand::History { id, command: reader.command() });
        }
    }

    fn receive_history(&self) {
        let PromptOptions { choices, reader, .. } = &self.options;
        if self.outbox.borrow_mut().request.take_if(|id| *id == choices.id).is_none() {
            return;
        }
        let Some(line) = self.outbox.borrow_mut().lines.pop_front() else { return };

        let history: Vec<String> = choices.all.iter().map(|choice| choice.text.clone()).collect();
        match expand(&line, &history, choices.from) {
            Ok(expanded) => self.send(expanded),
            // For most shells in images, and for every other program, `!` is plain text.
            Err(ExpansionError::Event(_)) if *reader != Reader::Workstation => self.send(line),
            Err(error) => {
                self.options.history.borrow_mut().push(&line);
                self.note.set(Some(Note::Error(error)));
            }
        }
        self.flush();
    }

    fn send(&self, line: String) {
        self.options.on_line.emit(line.clone());
        match (self.options.reader.command(), line.trim()) {
            (Some(id), _) => self.send_command(TerminalCommand::Input { id, text: line + "\n" }),
            (None, "") => {}
            (None, "clear") => self.bus.act.emit(Action::Terminal(TerminalAction::Clear)),
            // The space keeps the command out of `history`.
            (None, command) if line.starts_with(' ') => self.bus.run.emit(format!(" {command}")),
            (None, command) => self.bus.run.emit(command.into()),
        }
    }

    fn send_command(&self, command: TerminalCommand) {
        self.bus.send.emit(Command::Terminal(command));
    }
}

fn next_request() -> u32 {
    LATEST_REQUEST.set(LATEST_REQUEST.get() + 1);
    LATEST_REQUEST.get()
}
