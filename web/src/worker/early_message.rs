//! Reads the worker's messages before the page's `scene` module has loaded.
//!
//! The code that deserializes every [`Message`] is large, so the first module has only that for
//! the messages that the first screen needs. The others wait. So does a frame of any diagram but
//! Cluster, and the worker sends no further frame until the page has acknowledged that one.

use protocol::{
    Download, Frame, LearningPath, LessonCard, Message, ProblemList, SceneAddress, Subscription,
    TimeMessage,
};
use serde::Deserialize;
use wasm_bindgen::JsValue;

/// A subset of [`Message`], with the same names and fields.
#[derive(Deserialize)]
enum EarlyMessage {
    Loaded {
        build: String,
    },
    Ready {
        version: String,
        seed: String,
        lessons: Vec<LessonCard>,
        path: LearningPath,
        show: Option<Subscription>,
        scene: Option<SceneAddress>,
    },
    Refused {
        reason: String,
    },
    Download(Download),
    Frame(Box<Frame>),
    Problems(ProblemList),
    Time(TimeMessage),
    Crashed {
        message: String,
        seed: String,
        log: String,
    },
}

/// Returns `None` if the message has to wait for that module.
pub fn read(value: JsValue) -> Option<Message> {
    Some(match serde_wasm_bindgen::from_value(value).ok()? {
        EarlyMessage::Loaded { build } => Message::Loaded { build },
        EarlyMessage::Ready { version, seed, lessons, path, show, scene } => {
            Message::Ready { version, seed, lessons, path, show, scene }
        }
        EarlyMessage::Refused { reason } => Message::Refused { reason },
        EarlyMessage::Download(download) => Message::Download(download),
        EarlyMessage::Frame(frame) => Message::Frame(frame),
        EarlyMessage::Problems(problems) => Message::Problems(problems),
        EarlyMessage::Time(message) => Message::Time(message),
        EarlyMessage::Crashed { message, seed, log } => Message::Crashed { message, seed, log },
    })
}
